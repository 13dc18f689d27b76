package io.minikafka.broker.group;

import io.minikafka.broker.group.verdict.GroupActivity;
import io.minikafka.common.api.PartitionLag;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A group for metrics.
 *
 * @param rebalances the number of rebalances since the broker was started, by cause
 * @param lags by topic
 * @param verdict its code; empty if the group has nothing to keep up with
 */
public record GroupObservation(
        String groupId, int members, Map<String, Long> rebalances, Map<String, Lag> lags, Optional<String> verdict) {
    public GroupObservation {
        rebalances = Map.copyOf(rebalances);
        lags = Collections.unmodifiableMap(new TreeMap<>(lags));
    }

    /**
     * The lag of a group in one topic.
     *
     * @param records the sum of all partitions
     * @param read like {@code written}, the records since the previous sample; NaN if that is not known
     * @param ms the age of the oldest record that is not committed; empty if it is not known
     * @param afterCommitMs the same without the partitions that have no commit. Their consumer may have begun at the end.
     *     It is empty in a topic that the group has left or abandoned
     * @param isPartial whether the lag of a partition is unknown, so that the others alone are counted
     */
    public record Lag(
            long records,
            double read,
            double written,
            Optional<Long> ms,
            Optional<Long> afterCommitMs,
            boolean isPartial) {
        static Lag of(GroupActivity group, PartitionLag partition, double read, double written) {
            Optional<Long> afterCommitMs =
                    partition.lagMs.filter(ms -> partition.committedOffset >= 0 && group.isExpectedToRead(partition));
            return new Lag(partition.lag, read, written, partition.lagMs, afterCommitMs, partition.isLagUnknown());
        }

        public Lag plus(Lag other) {
            return new Lag(
                    records + other.records,
                    read + other.read,
                    written + other.written,
                    oldest(ms, other.ms),
                    oldest(afterCommitMs, other.afterCommitMs),
                    isPartial || other.isPartial);
        }

        private static Optional<Long> oldest(Optional<Long> oneMs, Optional<Long> otherMs) {
            return Stream.concat(oneMs.stream(), otherMs.stream()).max(Long::compare);
        }
    }
}
