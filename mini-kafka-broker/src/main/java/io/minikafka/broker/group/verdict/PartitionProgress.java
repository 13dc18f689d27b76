package io.minikafka.broker.group.verdict;

import io.minikafka.common.api.PartitionLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The recent history of one group in one partition. It marks the position only when the offset has just moved or no record waits, so
 * the lag that builds up between rare commits is no trend.
 */
final class PartitionProgress {
    /** After a longer time without a sample, nobody knows whether a consumer could read. */
    static final long MAX_GAP_MS = 60_000;

    private static final long MARK_INTERVAL_MS = 30_000;
    private static final int MAX_MARKS = 10;
    private static final long MIN_PATIENCE_MS = 60_000;
    private static final long MAX_PATIENCE_MS = 3_600_000;

    /** A minute more than the default of {@code max.poll.interval.ms}, which limits the time for one batch. */
    private static final long SILENT_PATIENCE_MS = 360_000;

    private final List<Trend.Mark> marks = new ArrayList<>(); // oldest first
    private Trend.Mark moved; // the latest sample in which the offset had moved or no record waited
    private Trend.Mark latest;
    private long committed;
    private boolean isWaiting;
    private long waitingSinceMs;
    private long lastWaitMs; // how long a record waited before the offset last moved

    PartitionProgress(PartitionLag first, long timeMs) {
        begin(first, timeMs);
    }

    /** Unlike the lag, this ignores offsets without a record that the consumer has to process. */
    static boolean hasUnread(PartitionLag partition) {
        return partition.stableLag > 0
                && partition.unread.map(unread -> unread.offset >= 0).orElse(true);
    }

    void add(PartitionLag sample, long timeMs) {
        if (timeMs < latest.timeMs() && !isOutdated(timeMs)) {
            return; // it has waited longer for a leader than a later sample
        }
        boolean isFirstCommit = committed < 0 && sample.committedOffset >= 0; // nobody knows where the consumer began
        if (isOutdated(timeMs) || isFirstCommit || sample.committedOffset < committed) {
            begin(sample, timeMs);
            return;
        }
        boolean hasMoved = sample.committedOffset > committed;
        if (hasMoved) {
            lastWaitMs = isWaiting ? timeMs - waitingSinceMs : 0;
        }
        if (hasMoved || !isWaiting) {
            waitingSinceMs = timeMs;
        }
        take(sample, timeMs);
        if (hasMoved || !isWaiting) {
            mark();
        }
    }

    boolean isOutdated(long nowMs) {
        return Math.abs(nowMs - latest.timeMs()) > MAX_GAP_MS;
    }

    long waitingSinceMs() {
        return waitingSinceMs;
    }

    /** Whether a record has waited for much longer than this consumer took last time. */
    boolean isOverdue() {
        return isWaiting && latest.timeMs() - waitingSinceMs > patienceMs();
    }

    /** A consumer that repeats its commit shows that it is stuck. One that is silent may only commit rarely. */
    boolean isStalled(long commitTimeMs) {
        return isOverdue()
                && (commitTimeMs - waitingSinceMs > patienceMs()
                        || latest.timeMs() - waitingSinceMs > SILENT_PATIENCE_MS);
    }

    /** Whether the last commit has not reached the records that were there at least half a minute before it, or at the first sample. */
    boolean isBehind() {
        return moved.position() < marks.get(Math.max(0, lastOldMark())).end();
    }

    /** The shortest recent trend that is conclusive, or else the longest. Empty while the history is too short. */
    Optional<Trend> trend() {
        if (isOverdue()) {
            return Optional.of(new Trend(moved, new Trend.Mark(latest.timeMs(), moved.position(), latest.end(), 0)));
        }
        for (int i = lastOldMark(); i >= 0; i--) {
            Trend trend = new Trend(marks.get(i), moved);
            if (i == 0 || !isBehind() || trend.isSignificant()) {
                return Optional.of(trend);
            }
        }
        return Optional.empty();
    }

    /** The index of the latest mark that is old enough to compare with, or -1. */
    private int lastOldMark() {
        int last = marks.size() - 1;
        return moved.timeMs() - marks.get(last).timeMs() >= MARK_INTERVAL_MS ? last : last - 1;
    }

    private long patienceMs() {
        return Math.min(MAX_PATIENCE_MS, Math.max(MIN_PATIENCE_MS, 2 * lastWaitMs));
    }

    private void begin(PartitionLag sample, long timeMs) {
        marks.clear();
        waitingSinceMs = timeMs;
        take(sample, timeMs);
        mark();
    }

    private void take(PartitionLag sample, long timeMs) {
        committed = sample.committedOffset;
        isWaiting = hasUnread(sample);
        long end = sample.lastStableOffset;
        long position = isWaiting ? sample.unread.map(unread -> unread.offset).orElse(end - sample.stableLag) : end;
        latest = new Trend.Mark(
                timeMs,
                position,
                end,
                sample.unread.map(unread -> unread.expiresInMs).orElse(0L));
    }

    private void mark() {
        moved = latest;
        if (marks.isEmpty() || moved.timeMs() - marks.get(marks.size() - 1).timeMs() >= MARK_INTERVAL_MS) {
            if (marks.size() == MAX_MARKS) {
                marks.remove(0);
            }
            marks.add(moved);
        }
    }
}
