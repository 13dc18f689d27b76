package io.minikafka.broker.group;

import io.minikafka.broker.group.verdict.GroupActivity;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.RecordNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the records that one group has read, and that were written to its partitions, between two samples. A count that is not known
 * is NaN, and so is every sum of it.
 *
 * <p>Threads: one fills it, and any may read it afterwards.
 */
final class GroupCounts {
    static final GroupCounts NONE = new GroupCounts();

    /** @param fetched the lowest number that was fetched while members had the partition without a commit */
    private record Place(long committed, long end, RecordNumbers numbers, long fetched, boolean isReadFromOutside) {}

    private final Map<TopicPartition, Place> places = new HashMap<>();
    final Map<String, GroupObservation.Lag> lags = new HashMap<>();
    private int resets;
    private long timeMs;
    long readPerMinute = -1;

    /** Returns the counts of the next sample. */
    GroupCounts next(GroupView.Observed group, List<PartitionLag> partitions) {
        GroupCounts next = new GroupCounts();
        GroupActivity activity = group.activity();
        next.resets = group.resets();
        next.timeMs = activity.timeMs();
        for (PartitionLag now : partitions) {
            Place old = places.get(now.partition);
            double read = Double.NaN;
            double written = Double.NaN;
            if (now.numbers.isPresent()) {
                RecordNumbers numbers = now.numbers.get();
                long fetched = old == null ? numbers.fetched : Math.min(old.fetched, numbers.fetched);
                boolean isOutside =
                        !activity.hasMembers() && activity.commitTimesMs().containsKey(now.partition);
                read = isReading(group, old, now, isOutside) ? read(group, old, now, fetched) : 0;
                written = old == null ? 0 : between(old.numbers.end, numbers.end, now.logEndOffset - old.end);
                old = new Place(
                        now.committedOffset,
                        now.logEndOffset,
                        numbers,
                        activity.hasMembers() && now.committedOffset < 0 ? fetched : Long.MAX_VALUE,
                        isOutside && activity.hasConsumer(now));
            }
            next.places.put(now.partition, old);
            next.lags.merge(
                    now.partition.topic(),
                    GroupObservation.Lag.of(activity, now, read, written),
                    GroupObservation.Lag::plus);
        }
        double read = next.lags.values().stream()
                .mapToDouble(GroupObservation.Lag::read)
                .sum();
        next.readPerMinute = Double.isNaN(read) ? -1 : Math.round(read * 60_000 / Math.max(1, next.timeMs - timeMs));
        return next;
    }

    /** Kafka's tools reset offsets with an ordinary commit. It shows only in a group whose consumers are usually members. */
    private boolean isReading(GroupView.Observed group, Place old, PartitionLag now, boolean isOutside) {
        if (now.committedOffset < 0 || (old != null && old.committed == now.committedOffset)) {
            return false;
        }
        if (group.resets() != resets) {
            return !isOutside && !places.isEmpty();
        }
        return !isOutside || !group.hasHadMembers() || (old != null && old.isReadFromOutside);
    }

    private double read(GroupView.Observed group, Place old, PartitionLag now, long fetched) {
        RecordNumbers numbers = now.numbers.orElseThrow();
        boolean continues = old != null && old.committed >= 0 && group.resets() == resets;
        long from = continues ? old.numbers.committed : fetched;
        double read = between(from, numbers.committed, now.committedOffset - (continues ? old.committed : 0));
        return read > 0 && from < numbers.exactFrom ? Double.NaN : read;
    }

    /** Each leader has its own numbers, so the offsets limit the error when the leader changes. */
    private static double between(long from, long to, long offsets) {
        return (double) Math.max(0, Math.min(offsets, to - from));
    }
}
