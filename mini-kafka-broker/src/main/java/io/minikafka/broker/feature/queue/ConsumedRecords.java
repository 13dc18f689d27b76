package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.group.QueueStore;
import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.TopicIdPartition;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the records that all share groups in {@code retention.consumed.by} have finished. It asks the coordinators, which answer
 * with settled state alone. Without an answer the records stay. Followers learn the log's start from their leader.
 *
 * <p>Threads: {@code cleaner}, the only one that deletes segments.
 */
final class ConsumedRecords {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumedRecords.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final MetadataStore metadata;
    private final TopicRegistry registry;
    private final QueueStore store;
    private final EventExecutor cleaner;
    private final Set<TopicPartition> failing = new HashSet<>(); // already logged
    private final Map<Partition, CompletableFuture<?>> underWay = new HashMap<>();

    ConsumedRecords(MetadataStore metadata, TopicRegistry registry, QueueStore store, EventExecutor cleaner) {
        this.metadata = metadata;
        this.registry = registry;
        this.store = store;
        this.cleaner = cleaner;
    }

    /** Runs until the cleaner's thread ends. May be called on any thread. */
    public void start(PeriodicTasks periodic) {
        periodic.schedule("deletion of consumed records", this::checkUnlessBusy, cleaner, INTERVAL, INTERVAL);
    }

    /** Deletes what is finished by now, for a test that moves the clock. May be called on any thread. */
    public CompletableFuture<Void> deleteNow() {
        return CompletableFuture.supplyAsync(() -> check(Set.of()), cleaner).thenCompose(done -> done);
    }

    /** A coordinator that does not answer holds up only the partitions that wait for it. */
    @SuppressWarnings("FutureReturnValueIgnored") // it never fails
    private void checkUnlessBusy() {
        underWay.values().removeIf(CompletableFuture::isDone);
        check(Set.copyOf(underWay.keySet()));
    }

    private CompletableFuture<Void> check(Set<Partition> skipped) {
        assert cleaner.inEventLoop();
        for (TopicImage topic : metadata.image().topics().values()) {
            List<String> groups = QueueTopics.consumedBy(topic);
            for (int i = 0; i < topic.partitionCount() && !groups.isEmpty(); i++) {
                led(new TopicPartition(topic.name(), i))
                        .filter(partition -> !skipped.contains(partition) && !registry.isDeletionPaused(partition))
                        .ifPresent(partition -> underWay.put(partition, trim(partition, groups)));
            }
        }
        return CompletableFuture.allOf(underWay.values().toArray(CompletableFuture<?>[]::new));
    }

    /** Asks one group after the other, and no further one if there is nothing left to delete. */
    private CompletableFuture<?> trim(Partition partition, List<String> groups) {
        LeaderLog log = new LeaderLog(partition, partition.leaderEpoch(), IsolationLevel.READ_UNCOMMITTED);
        TopicIdPartition id = new TopicIdPartition(partition.id(), partition.topicId());
        CompletableFuture<Long> finished =
                CompletableFuture.completedFuture(partition.transactions().lastStableOffset(partition.highWatermark()));
        for (String group : groups) {
            finished = finished.thenCompose(before -> before <= partition.logStartOffset()
                    ? CompletableFuture.completedFuture(before)
                    : store.position(group, id).thenApply(position -> Math.min(before, position.finishedBefore(log))));
        }
        return finished.exceptionally(noAnswer -> -1L)
                .thenAcceptAsync(before -> delete(partition, log.leaderEpoch(), groups, before), cleaner);
    }

    /** Does nothing if the leader or the groups have changed since the coordinators were asked. */
    private void delete(Partition partition, int epoch, List<String> groups, long before) {
        assert cleaner.inEventLoop();
        TopicPartition id = partition.id();
        if (before <= partition.logStartOffset()
                || partition.leaderEpoch() != epoch
                || !led(id).equals(Optional.of(partition))
                || !metadata.image()
                        .topic(id.topic())
                        .map(QueueTopics::consumedBy)
                        .equals(Optional.of(groups))) {
            return;
        }
        try {
            partition.moveStart(before);
            failing.remove(id);
        } catch (RuntimeException e) {
            if (failing.add(id)) {
                LOG.warn("{}: consumed records cannot be deleted now: {}", id, e.getMessage());
            }
        }
    }

    /** Returns the partition if this broker leads it. A mirrored partition is left out, because its log start follows the source. */
    private Optional<Partition> led(TopicPartition id) {
        return registry.find(Access.BROKER, AclOperation.DELETE, id.topic(), id.partition())
                .filter(partition -> !partition.isMirrored());
    }
}
