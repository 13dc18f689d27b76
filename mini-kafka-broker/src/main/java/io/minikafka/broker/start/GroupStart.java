package io.minikafka.broker.start;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.InternalTopicLogs;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.group.RecordTimes;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LogEnds;
import io.minikafka.broker.group.offsets.LeaderOffsets;
import io.minikafka.broker.handler.GroupHandlers;
import io.minikafka.broker.handler.HistoryHandler;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.metrics.GroupMetrics;
import io.minikafka.broker.metrics.Sampler;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.LostRecords;
import io.minikafka.broker.topic.OffsetTimestamps;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.GroupSettings;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.RecordNumbers;
import io.minikafka.common.api.UnreadRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.EventExecutor;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Builds the group coordinator, and what finds out the lag of groups.
 *
 * <p>Threads: the one that starts the broker.
 */
final class GroupStart {
    private final StartContext context;
    private final MetadataStore metadata;
    private final PartitionLeaders leaders;
    private final TopicRegistry registry;
    private CompletableFuture<Void> loaded; // null before the coordinator is built
    private Map<TopicPartition, Long> endsAfterLoss = Map.of();
    private GroupLag lag; // null before serve
    private Sampler sampler; // the same

    private record Ends(TopicRegistry registry, PartitionLeaders leaders, Map<TopicPartition, Long> afterLoss)
            implements LogEnds {
        @Override
        public Fetch.Offsets offsets(TopicPartition partition) {
            return registry.find(Access.BROKER, AclOperation.READ, partition.topic(), partition.partition())
                    .map(this::ofLeader)
                    .orElseGet(() -> partition.partition() < leaders.partitionCount(partition.topic())
                            ? UNKNOWN
                            : new Fetch.Offsets(0, 0, 0));
        }

        private Fetch.Offsets ofLeader(Partition partition) {
            Fetch.Offsets offsets = partition.offsets();
            boolean isCurrent = offsets.highWatermark >= partition.role().epochStartOffset();
            return isCurrent && registry.leads(partition) ? offsets : UNKNOWN; // it may have just become a follower
        }
    }

    private record Times(OffsetTimestamps logs) implements RecordTimes {
        @Override
        public OptionalLong firstFrom(TopicPartition partition, long offset) {
            return logs.timestampAt(partition, offset);
        }

        @Override
        public Optional<UnreadRecord> unreadFrom(TopicPartition partition, long offset) {
            return logs.unreadFrom(partition, offset);
        }

        @Override
        public Optional<RecordNumbers> numbers(PartitionLag lag) {
            return logs.numbers(lag);
        }
    }

    GroupStart(StartContext context, MetadataStore metadata, PartitionLeaders leaders, TopicRegistry registry) {
        this.context = context;
        this.metadata = metadata;
        this.leaders = leaders;
        this.registry = registry;
    }

    /** Returns before the groups are loaded. Until then, requests for groups fail with COORDINATOR_LOAD_IN_PROGRESS. */
    GroupCoordinator coordinator(GroupConfig config, DataFolder folder) {

        EventExecutor owner =
                context.threads.watch("group coordinator thread", context.threads.start("mini-kafka-groups"));
        context.writeLoops.add(owner);
        if (!metadata.isCluster()) {
            endsAfterLoss = LostRecords.ends(registry, folder.lostLastWrites());
        }
        GroupCoordinator groups = new GroupCoordinator(
                config.with(new MetadataGroupSettings(
                        context.config.brokerId(),
                        metadata,
                        new GroupSettings(metadata, context.config.settings()),
                        context.config.queues().maxMembers(),
                        context.config.maxStreamsMembers())),
                new InternalTopicLogs(
                        registry,
                        leaders,
                        TopicNames.CONSUMER_OFFSETS,
                        context.clock,
                        "Groups cannot be written. Their members go on reading, but new members and commits of offsets"
                                + " have to wait"),
                new Ends(registry, leaders, endsAfterLoss),
                new CoordinatorClock(context.clock, context.ageClock, owner),
                owner,
                () -> UUID.randomUUID().toString());
        context.teardown.onClose("groups", () -> groups.close().join());
        metadata.onChange((before, after) -> groups.topicsChanged(new SubscribedTopics(after)));
        loaded = groups.withKinds(context.features.groupKinds()).load(new SubscribedTopics(metadata.image()));
        return groups;
    }

    /**
     * After a loss, waits until no stored offset is past the end of its log. Once producers have written, nobody could tell any more that
     * such an offset skips their records.
     */
    void awaitAfterLoss(GroupCoordinator groups) {
        if (endsAfterLoss.keySet().stream().allMatch(partition -> TopicNames.isInternal(partition.topic()))) {
            return;
        }
        try {
            loaded.thenCompose(done -> groups.settled()).join();
        } catch (CompletionException e) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "logs may have lost their last records, so the committed offsets have to be corrected before producers write."
                            + " That needs an intact " + TopicNames.CONSUMER_OFFSETS
                            + " and free disk space. Fix the following, and start the broker again: "
                            + BrokerException.of(e).getMessage(),
                    e);
        }
    }

    /** Waits for the loading if there is nothing to read, so that a new broker does not refuse its first group. */
    void awaitIfEmpty() {
        boolean isEmpty = !metadata.isCluster()
                && registry.partitions().stream()
                        .filter(partition -> partition.id().topic().equals(TopicNames.CONSUMER_OFFSETS))
                        .allMatch(partition -> partition.log().logEndOffset() == 0);
        if (isEmpty) {
            loaded.exceptionally(logged -> null).join();
        }
    }

    /** Serves requests for groups, for their lag and for its history. */
    void serve(GroupCoordinator groups, LeaderLag otherLeaders, LeaderOffsets otherOffsets) {
        groups.setLeaders(otherLeaders);
        lag = new GroupLag(
                groups,
                new Times(new OffsetTimestamps(registry)),
                context.clock::millis,
                context.threads.start("mini-kafka-lag"),
                otherLeaders);
        sampler = new Sampler(lag::observe, registry::partitions, context.clock.clients(), context.view);
        context.onWatch(sampler::runAlways);
        context.dispatcher
                .with(new GroupHandlers(
                        groups, lag, registry, otherOffsets, () -> groups.isReady() && allGroupsHaveLeaders()))
                .with(new HistoryHandler(sampler::history));
        context.metrics.with(new GroupMetrics(sampler, lag::unobserved));
    }

    private boolean allGroupsHaveLeaders() {
        return leaders.ofTopic(TopicNames.CONSUMER_OFFSETS).allMatch(OptionalInt::isPresent);
    }

    GroupLag lag() {
        return lag;
    }

    Sampler sampler() {
        return sampler;
    }
}
