package io.minikafka.broker.group.verdict;

import io.minikafka.common.api.PartitionLag;
import io.minikafka.common.api.RecordNumbers;
import java.util.function.ToLongFunction;

/** The latest sample of one group in one partition, and how it differs from the earlier ones. */
final class PartitionProgress {
    /** After a longer time without a sample, nobody knows whether a consumer could read. */
    static final long MAX_GAP_MS = 60_000;

    /** A sample comes up to 5 seconds after a commit, which comes up to 5 seconds after the work. */
    static final long DELAY_MS = 10_000;

    private final long firstEnd;
    private PartitionLag lag;
    private PartitionLag before;
    private long timeMs;
    private long waitingSinceMs;
    private long waitedSinceMs; // the value of waitingSinceMs before the latest sample
    private long goal; // an earlier end of the partition, which is renewed when the position has reached it
    private long goalSinceMs;
    private long stableSinceMs; // since when an open transaction has held the last stable offset
    private boolean hasStoppedMidway;

    PartitionProgress(PartitionLag first, long timeMs) {
        this.firstEnd = first.lastStableOffset;
        this.lag = first;
        this.before = first;
        this.timeMs = timeMs;
        this.waitingSinceMs = timeMs;
        this.waitedSinceMs = timeMs;
        this.goal = first.lastStableOffset;
        this.goalSinceMs = timeMs;
        this.stableSinceMs = timeMs;
    }

    /** Unlike the lag, this ignores offsets without a record that the consumer has to process. */
    static boolean hasUnread(PartitionLag partition) {
        return partition.stableLag > 0
                && partition.unread.map(unread -> unread.offset >= 0).orElse(true);
    }

    private static long positionIn(PartitionLag partition) {
        long end = partition.lastStableOffset;
        return hasUnread(partition)
                ? partition.unread.map(unread -> unread.offset).orElse(end - partition.stableLag)
                : end;
    }

    void add(PartitionLag sample, long nowMs) {
        before = lag;
        lag = sample;
        timeMs = nowMs;
        waitedSinceMs = wasWaiting() ? waitingSinceMs : nowMs;
        if (hasMoved() || !wasWaiting()) {
            waitingSinceMs = nowMs;
            hasStoppedMidway = read() > 0 && position() < before.lastStableOffset;
        }
        if (written() != 0 || before.logEndOffset == before.lastStableOffset) {
            stableSinceMs = nowMs;
        }
        if (position() >= goal) {
            goal = end();
            goalSinceMs = nowMs;
        }
    }

    boolean isOutdated(long nowMs) {
        return Math.abs(nowMs - timeMs) > MAX_GAP_MS;
    }

    PartitionLag lag() {
        return lag;
    }

    long timeMs() {
        return timeMs;
    }

    long position() {
        return positionIn(lag);
    }

    long end() {
        return lag.lastStableOffset;
    }

    long backlog() {
        return Math.max(0, end() - position());
    }

    boolean isWaiting() {
        return hasUnread(lag);
    }

    boolean wasWaiting() {
        return hasUnread(before);
    }

    /** Since when the first unread record has been the first. */
    long waitingSinceMs() {
        return waitingSinceMs;
    }

    /** The same before the latest sample, or the time of that sample if no record was waiting. */
    long waitedSinceMs() {
        return waitedSinceMs;
    }

    /** Whether the committed offset has changed with the latest sample. */
    boolean hasMoved() {
        return lag.committedOffset != before.committedOffset;
    }

    /** Whether that was a step back, or the first commit of a consumer that may have begun at the end. Neither shows its speed. */
    boolean hasJumped() {
        return hasMoved()
                && (before.committedOffset < 0
                        ? lag.committedOffset >= firstEnd
                        : lag.committedOffset < before.committedOffset);
    }

    long read() {
        return position() - positionIn(before);
    }

    long written() {
        return end() - before.lastStableOffset;
    }

    /** Like {@link #read}, without transaction markers. */
    long recordsRead() {
        return hasMoved() ? records(lag.lag - before.lag, numbers -> numbers.committed) : 0;
    }

    long recordsWritten() {
        return records(0, numbers -> numbers.end);
    }

    private long records(long laterLag, ToLongFunction<RecordNumbers> number) {
        long offsets = Math.max(0, lag.logEndOffset - before.logEndOffset - laterLag);
        return lag.numbers
                .flatMap(now -> before.numbers.map(old -> number.applyAsLong(now) - number.applyAsLong(old)))
                .map(records -> Math.max(0, Math.min(offsets, records)))
                .orElse(offsets);
    }

    long transactionOpenMs() {
        return timeMs - stableSinceMs;
    }

    /** Whether the position has not reached records that have been there for a while. */
    boolean isBehind() {
        return timeMs - goalSinceMs >= DELAY_MS;
    }

    /** Whether the last move ended between waiting records. Such a partition is the likeliest to have blocked its consumer. */
    boolean hasStoppedMidway() {
        return hasStoppedMidway;
    }
}
