package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The groups of the source at one time. An application may have written the results of all that it has committed to any topic. So a
 * copied offset advances only when all records are here that the source had at that time; otherwise a failover would skip input whose
 * output is missing. Pure.
 *
 * @param ends of the mirrored partitions at the source, read after the groups. One is missing if the source has not said it
 * @param timeMs before the groups were read, in milliseconds since the epoch
 */
record GroupSnapshot(Source.Groups groups, Map<TopicPartition, Long> ends, long timeMs) {
    /**
     * Apache Kafka stores the start offset of a share group one acknowledgement late. A group without lag has finished all records
     * that were copied before the group was read, so its offset is raised to our high watermark.
     *
     * @param logs as they were before {@code groups} were read
     */
    static GroupSnapshot of(
            Source.Groups groups, Map<TopicPartition, CopyStatus> logs, Map<TopicPartition, Long> ends, long timeMs) {
        Map<String, Source.Group> byId = new HashMap<>(groups.byId());
        byId.replaceAll((id, group) -> {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(group.offsets());
            group.lags().forEach((partition, lag) -> {
                CopyStatus log = logs.get(partition);
                if (lag == 0
                        && log != null
                        && log.highWatermark() > offsets.get(partition).offset()) {
                    offsets.put(partition, new OffsetAndMetadata(log.highWatermark()));
                }
            });
            return new Source.Group(
                    group.type(),
                    group.hasMembers(),
                    offsets,
                    group.lags(),
                    group.lagsIncludeDeleted(),
                    group.notBegun(),
                    group.readsOtherTopics(),
                    group.isComplete());
        });
        return new GroupSnapshot(
                new Source.Groups(byId, groups.missing(), groups.denied(), groups.listsAll()), ends, timeMs);
    }

    Optional<OffsetAndMetadata> offsetOf(String group, TopicPartition partition) {
        return Optional.ofNullable(groups.byId().get(group))
                .map(found -> found.offsets().get(partition));
    }

    /**
     * The topics whose copy lacks records that the source had at the time of this snapshot.
     *
     * @param now the latest snapshot, which says what partitions there are, and how far they go at most
     * @param reached how far a log here counts as copied
     */
    List<String> behind(GroupSnapshot now, Map<TopicPartition, CopyStatus> logs, ToLongFunction<CopyStatus> reached) {
        return PromoteRules.topics(now.ends.keySet(), partition -> {
            long end = Math.min(ends.getOrDefault(partition, 0L), now.ends.get(partition));
            return end > 0 && (!logs.containsKey(partition) || reached.applyAsLong(logs.get(partition)) < end);
        });
    }
}
