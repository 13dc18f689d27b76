package io.minikafka.broker.feature.queue.group;

import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.core.Run;
import io.minikafka.broker.feature.queue.core.StoredQueue;
import io.minikafka.broker.group.Group;
import io.minikafka.broker.group.GroupView;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.security.Access;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;

/** A share group at one moment, before the ends of its partitions are known. Any one thread may use it. */
record QueueView(
        String groupId,
        GroupState state,
        List<DescribeGroups.Member> members,
        List<Partition> partitions,
        Optional<RpcError> error) {
    private static final Set<QueueCount> NOT_READY = EnumSet.range(QueueCount.HELD, QueueCount.DEAD);

    /** @param stored a copy */
    record Partition(TopicPartition id, StoredQueue stored, Optional<QueueStore.Report> report, long processed) {
        long start() {
            return stored.head().position().start();
        }

        /** @param behind the lag of a consumer that has committed the start */
        DescribeQueues.Partition described(PartitionLag behind, long nowMs) {
            long next = stored.head().position().next();
            boolean isKnown = behind.logEndOffset > 0; // the leader may not have answered
            long end = isKnown ? behind.logEndOffset : Math.max(0, next);
            long lag = next < 0 ? behind.lag : stored.lag(isKnown ? end - behind.lag : 0, end);
            long unread = next < 0 ? end - lag : next;
            QueueStore.Report known = report.orElse(new QueueStore.Report(Map.of(), List.of(), Optional.empty()));
            Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
            counts.putAll(known.counts().isEmpty() ? fromPages(nowMs) : known.counts());
            long notReady = NOT_READY.stream()
                    .mapToLong(count -> counts.getOrDefault(count, 0L))
                    .sum();
            counts.put(QueueCount.READY, Math.max(0, lag - notReady));
            counts.put(QueueCount.PROCESSED, processed);
            OptionalLong oldestMs = isKnown && lag > 0 && behind.lagMs.isPresent()
                    ? OptionalLong.of(behind.lagMs.get())
                    : OptionalLong.empty();
            DescribeQueues.Progress progress = new DescribeQueues.Progress(
                    start(), unread < end ? unread : -1, end, lag, oldestMs, behind.isLagUnknown());
            long markers = behind.numbers.isEmpty() ? 0 : behind.logEndOffset - behind.numbers.get().end;
            return new DescribeQueues.Partition(
                    id, progress.withMarkers(markers), counts, known.limits(), known.deadLetterError());
        }

        /** No leader has reported counts since the partition was loaded, or since this coordinator began. */
        private Map<QueueCount, Long> fromPages(long nowMs) {
            Map<QueueCount, Long> counts = new EnumMap<>(QueueCount.class);
            for (Page page : stored.pages()) {
                page.dead().forEach(run -> counts.merge(QueueCount.DEAD, run.last() - run.first() + 1, Long::sum));
                for (Run run : page.runs()) {
                    if (run.dueMs() > nowMs) {
                        QueueCount why = run.failures() > 0 ? QueueCount.WAITING_BACKOFF : QueueCount.WAITING_DELAY;
                        counts.merge(why, run.last() - run.first() + 1, Long::sum);
                    }
                }
            }
            return counts;
        }
    }

    static QueueView refused(String groupId, RpcError why) {
        return new QueueView(groupId, GroupState.DEAD, List.of(), List.of(), Optional.of(why));
    }

    /**
     * Has all partitions of the topics that the group subscribes to or has state for. As in Kafka, it leaves out the topics that the
     * client may not describe. On the coordinator's owner only.
     */
    static QueueView of(Group group, Access access) {
        GroupQueues queues = GroupQueues.require(group);
        GroupTopics topics = group.parts().topics().get();
        Predicate<String> isVisible = topic -> access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
        SortedSet<String> names = queues.topics();
        names.addAll(group.members().subscribedTopics());
        List<Partition> partitions = new ArrayList<>();
        for (String name : names) {
            topics.topic(name).filter(topic -> isVisible.test(name)).ifPresent(topic -> {
                for (int p = 0; p < topic.partitionCount(); p++) {
                    partitions.add(partition(queues, new TopicIdPartition(new TopicPartition(name, p), topic.id())));
                }
            });
        }
        List<DescribeGroups.Member> members = group.members().described().stream()
                .filter(member -> member.subscription().topics().stream().allMatch(isVisible))
                .map(GroupView::member)
                .toList();
        return new QueueView(group.id(), group.members().state(), members, partitions, Optional.empty());
    }

    private static Partition partition(GroupQueues queues, TopicIdPartition id) {
        Optional<GroupQueue> queue = queues.find(id);
        StoredQueue copy = new StoredQueue();
        copy.apply(new StoredQueue.Change(
                new Head(queues.position(id), -1, Head.NO_OWNER, 0),
                queue.map(found -> List.copyOf(found.state.pages())).orElse(List.of())));
        long processed = queue.map(found -> found.processed).orElse(0L);
        return new Partition(id.partition, copy, queue.flatMap(found -> found.report), processed);
    }

    /** @param behind continues with the partitions of this group */
    DescribeQueues.Group described(Iterator<PartitionLag> behind, long nowMs) {
        return new DescribeQueues.Group(
                groupId,
                state.wireName(),
                members,
                partitions.stream()
                        .map(partition -> partition.described(behind.next(), nowMs))
                        .toList(),
                error);
    }
}
