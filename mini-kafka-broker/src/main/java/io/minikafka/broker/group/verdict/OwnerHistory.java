package io.minikafka.broker.group.verdict;

import java.util.List;
import java.util.Optional;

/**
 * What the successive owners of one partition have achieved at its committed offset. A consumer that crashes or hangs at a record is
 * mostly not in its group, and often lives between two samples.
 */
final class OwnerHistory {
    private static final int REPEATED_FAILURES = 2;
    private static final int REPEATED_ATTEMPTS = 5;
    private static final long MIN_WAIT_MS = 60_000;
    private static final long DEFAULT_POLL_INTERVAL_MS = 300_000;

    /** By how much the samples can underestimate the time since a poll. */
    private static final long POLL_SLACK_MS = 15_000;

    /** The state in which the last owner has left the partition. */
    enum Exit {
        UNREMARKABLE,
        /** It had made no progress for {@code max.poll.interval.ms}. */
        HUNG,
        STALLED
    }

    /** The owner's progress in the latest sample that showed it. */
    private record Standing(
            long stillSinceMs,
            long lastWaitMs,
            boolean isStill,
            boolean isLeftOut,
            boolean isStalled,
            boolean isPassedOver) {}

    private final PartitionProgress partition;

    // The current owner's time with the partition, or else the next one's.
    private Optional<String> owner = Optional.empty();
    private Optional<Standing> standing = Optional.empty();
    private long ownedSinceMs;
    private long firstEnd;
    private boolean hadRecord;
    private boolean hasMoved;

    private long departedMs;
    private Exit exit = Exit.UNREMARKABLE;
    private boolean wasNotMoving;
    private int attempts; // owners in a row that have gone without getting past the committed offset
    private int failures; // the last of them that were not busy with a backlog in other partitions
    private int futileAttempts; // those of them that did not reduce the group's backlog either
    private long attemptedBacklog;
    private long attemptedMs;
    private long longestAttemptMs;

    OwnerHistory(PartitionProgress partition) {
        this.partition = partition;
    }

    /** Those that the history has not taken in yet. */
    List<Departure> newDepartures(GroupActivity group) {
        return group.departuresFrom(partition.lag()).stream()
                .filter(departure -> departure.timeMs() > departedMs)
                .toList();
    }

    /** Whether the owner has advanced here, but not through the records that it found. Its other partitions were waiting for their turn. */
    boolean hasUnfinishedBacklog() {
        return (hasMoved || partition.hasMoved()) && partition.position() < firstEnd;
    }

    /**
     * @param hasJustAdvanced whether the owner's last commit has moved any of its partitions
     * @param wasBusy whether any of them {@link #hasUnfinishedBacklog}
     * @param backlog the unread records of the whole group
     */
    void departed(Departure departure, boolean hasJustAdvanced, boolean wasBusy, long backlog) {
        // Members that shut down one after another pass the partition on, and say nothing new about it.
        wasNotMoving = (wasNotMoving && departure.timeMs() - departedMs <= MIN_WAIT_MS)
                || standing.filter(last -> hasJustAdvanced ? last.isLeftOut : last.isStill)
                        .isPresent();
        departedMs = departure.timeMs();
        exit = exitOf(departure, hasJustAdvanced);
        // Nor are they new attempts.
        boolean isNewAttempt = attempts == 0 || departure.joinedMs() >= attemptedMs;
        if (partition.isWaiting() && (isStuck() || (hadRecord && !hasMoved && isNewAttempt))) {
            if (attempts == 0 || !wasBusy || backlog >= attemptedBacklog) {
                futileAttempts++;
            }
            attemptedBacklog = backlog;
            attempts++;
            failures = wasBusy && !isStuck() ? 0 : failures + 1;
            attemptedMs = departedMs;
            longestAttemptMs = Math.max(longestAttemptMs, ownedSinceMs == 0 ? 0 : departedMs - ownedSinceMs);
        }
        owner = Optional.empty();
        standing = Optional.empty();
        begin();
    }

    private Exit exitOf(Departure departure, boolean hasJustAdvanced) {
        if (departure.kind() == Departure.Kind.POLL_TIMEOUT) {
            return Exit.HUNG;
        }
        if (standing.isEmpty() || !partition.isWaiting() || partition.hasMoved()) {
            return Exit.UNREMARKABLE;
        }
        if (hasJustAdvanced && !standing.get().isPassedOver) {
            return Exit.UNREMARKABLE;
        }
        Standing last = standing.get();
        if (partition.lag().committedOffset < 0) {
            // A consumer that never commits can be stopped at any time. Only one that hangs leaves exactly at its poll
            // timeout.
            long beyondMs = waitedMs(departure, last) - departure.pollIntervalMs();
            return departure.pollIntervalMs() > 0 && Math.abs(beyondMs) <= POLL_SLACK_MS && hasHung(departure, last)
                    ? Exit.HUNG
                    : Exit.UNREMARKABLE;
        }
        if (last.isStalled || last.isPassedOver) {
            return Exit.STALLED;
        }
        return hasHung(departure, last) ? Exit.HUNG : Exit.UNREMARKABLE;
    }

    /** Only Kafka's classic Java consumer and ours say that they leave for a poll timeout. A static member lets its session expire. */
    private boolean hasHung(Departure departure, Standing last) {
        long waitedMs = waitedMs(departure, last);
        long stillMs = departure.timeMs() - last.stillSinceMs;
        long intervalMs = departure.pollIntervalMs();
        if (intervalMs == 0) {
            return waitedMs > Math.max(DEFAULT_POLL_INTERVAL_MS, last.lastWaitMs);
        }
        long slackMs = Math.min(POLL_SLACK_MS, intervalMs / 2);
        boolean commitsRarely = last.lastWaitMs > 2 * intervalMs && stillMs <= last.lastWaitMs;
        return waitedMs >= slackMs && stillMs >= intervalMs - slackMs && !commitsRarely;
    }

    private long waitedMs(Departure departure, Standing last) {
        return departure.timeMs() - Math.max(last.stillSinceMs, partition.waitingSinceMs());
    }

    /** Takes in the latest sample, after its departures. */
    void add(GroupActivity group, Optional<MemberProgress> reader) {
        Optional<String> now = partition.lag().owner;
        hasMoved |= partition.hasMoved();
        if (partition.hasMoved() || group.hasOutsideCommit()) {
            forgetAttempts();
            wasNotMoving = false;
        }
        if (now.isPresent() || group.hasOutsideCommit()) {
            exit = Exit.UNREMARKABLE;
        }
        if (now.isEmpty()) {
            if (owner.isEmpty()
                    || !group.hasMembers()) { // otherwise a rebalance has yet to say what became of the owner
                owner = Optional.empty();
                standing = Optional.empty();
                begin();
            }
            return;
        }
        if (ownedSinceMs == 0 || (owner.isPresent() && !owner.equals(now))) {
            begin();
        }
        MemberProgress member = reader.orElseThrow();
        owner = now;
        standing = Optional.of(new Standing(
                member.stillSinceMs(partition),
                member.lastWaitMs(),
                member.isStill(partition),
                member.isLeftOut(partition),
                member.isStalled(partition),
                member.passesOver(partition)));
        if (member.hasMoved() && member.stillSinceMs(partition) - ownedSinceMs > 2 * longestAttemptMs + POLL_SLACK_MS) {
            forgetAttempts(); // it still advances when those that failed had long gone
        }
    }

    private void begin() {
        ownedSinceMs = partition.timeMs();
        firstEnd = partition.end();
        hadRecord = partition.isWaiting();
        hasMoved = false;
    }

    private void forgetAttempts() {
        attempts = 0;
        futileAttempts = 0;
        failures = 0;
        longestAttemptMs = 0;
    }

    /** Whether the last owner has left the partition hung or stalled, and nobody has taken over. */
    boolean isStuck() {
        return exit == Exit.HUNG || exit == Exit.STALLED;
    }

    /** Whether a record had waited unusually long when the last owner left. That owner may have been in a long batch. */
    boolean wasNotMoving() {
        return wasNotMoving;
    }

    Exit exit() {
        return exit;
    }

    long departedMs() {
        return departedMs;
    }

    int attempts() {
        return attempts;
    }

    boolean failsRepeatedly() {
        return failures >= REPEATED_FAILURES && hasWaitedLong();
    }

    /** Its owners advance elsewhere, but all of them end before or at this partition's record. Those that reduce the backlog will get here. */
    boolean isNeverReached() {
        return futileAttempts >= REPEATED_ATTEMPTS && hasWaitedLong();
    }

    private boolean hasWaitedLong() {
        return partition.isWaiting() && partition.timeMs() - partition.waitingSinceMs() > MIN_WAIT_MS;
    }
}
