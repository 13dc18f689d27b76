package io.minikafka.broker.group.verdict;

import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The progress of one member over all its partitions. A consumer works through the fetch of one partition before it turns to the next,
 * so a partition may wait for its turn for as long as the member advances in another one that is behind.
 */
final class MemberProgress {
    private static final long MIN_PATIENCE_MS = 60_000;
    private static final long MAX_PATIENCE_MS = 3_600_000;

    /** A minute more than the default of {@code max.poll.interval.ms}, which limits the time for one batch. */
    private static final long SILENT_PATIENCE_MS = 360_000;

    /** With the consumer protocol, Kafka's client auto-commits only at every other poll while it has fetched records. */
    private static final long TWO_BATCHES_PATIENCE_MS = 660_000;

    /** With the delay of the samples, a partition that does not move is marked within a minute. */
    private static final long STILL_MS = 45_000;

    /** What the member has done since it got one partition. */
    private static final class Turn {
        final long ownedSinceMs;
        long passedOverMs; // for how long it has kept up with other partitions while a record waited here

        Turn(long ownedSinceMs) {
            this.ownedSinceMs = ownedSinceMs;
        }
    }

    private final Optional<String> id;
    private final Pace pace = new Pace();
    private Map<TopicPartition, Turn> turns = new HashMap<>();
    private long timeMs;
    private long movedMs; // when an offset last moved, or else the first sample
    private long commitTimeMs;
    private int repeatedCommits; // since the last move
    private long silentPatienceMs;
    private long lastWaitMs; // how long records waited before the last move
    private boolean hasMoved;

    /**
     * @param id empty for the partitions without an owner, such as those that consumers assign to themselves
     * @param lastWaitMs that of its predecessor, which probably runs the same code
     */
    MemberProgress(Optional<String> id, long timeMs, long lastWaitMs) {
        this.id = id;
        this.timeMs = timeMs;
        this.movedMs = timeMs;
        this.lastWaitMs = lastWaitMs;
    }

    /** @param owned all of its partitions, with their new samples */
    void add(List<PartitionProgress> owned, GroupActivity group) {
        timeMs = group.timeMs();
        silentPatienceMs = group.usesConsumerProtocol() ? TWO_BATCHES_PATIENCE_MS : SILENT_PATIENCE_MS;
        long earlierCommitMs = commitTimeMs;
        Map<TopicPartition, Turn> kept = new HashMap<>();
        for (PartitionProgress partition : owned) {
            Turn turn = turnOf(partition);
            kept.put(partition.lag().partition, turn == null ? new Turn(timeMs) : turn);
            commitTimeMs = Math.max(commitTimeMs, group.commitTimeMs(partition.lag()));
        }
        turns = kept;
        List<PartitionProgress> moved =
                owned.stream().filter(PartitionProgress::hasMoved).toList();
        countPassedOver(owned, moved);
        if (!moved.isEmpty()) {
            moved.stream()
                    .filter(partition -> !partition.hasJumped())
                    .mapToLong(partition -> timeMs - Math.max(movedMs, partition.waitedSinceMs()))
                    .max()
                    .ifPresent(waitMs -> lastWaitMs = waitMs);
            movedMs = timeMs;
            hasMoved = true;
            repeatedCommits = 0;
        } else if (commitTimeMs > earlierCommitMs) {
            repeatedCommits++;
        }
        pace.add(owned.stream().filter(partition -> !passesOver(partition)).toList(), owned, timeMs);
    }

    /** Each move counts for a short time only, so that a few long batches do not add up to a stall. */
    private void countPassedOver(List<PartitionProgress> owned, List<PartitionProgress> moved) {
        boolean worksOnBacklog = moved.stream()
                .anyMatch(partition ->
                        partition.isBehind() || movedMs - partition.waitedSinceMs() >= PartitionProgress.DELAY_MS);
        long stepMs = moved.isEmpty() ? 0 : Math.min(PartitionProgress.DELAY_MS, timeMs - movedMs);
        for (PartitionProgress partition : owned) {
            Turn turn = turnOf(partition);
            boolean isPassedOver = partition.wasWaiting() && !partition.hasMoved() && !worksOnBacklog;
            turn.passedOverMs = isPassedOver ? turn.passedOverMs + stepMs : 0;
        }
    }

    private Turn turnOf(PartitionProgress partition) {
        return turns.get(partition.lag().partition);
    }

    Optional<String> id() {
        return id;
    }

    Pace pace() {
        return pace;
    }

    boolean hasMoved() {
        return hasMoved;
    }

    /** Whether no offset at all has moved lately. */
    boolean isSilent() {
        return timeMs - movedMs > STILL_MS;
    }

    long lastWaitMs() {
        return lastWaitMs;
    }

    /** Since when the member has owned this partition without moving any offset. */
    long stillSinceMs(PartitionProgress partition) {
        return Math.max(movedMs, turnOf(partition).ownedSinceMs);
    }

    /** Since when, in addition, a record has waited there. */
    long waitingSinceMs(PartitionProgress partition) {
        return Math.max(stillSinceMs(partition), partition.waitingSinceMs());
    }

    /** Whether a record has waited for much longer than the member's last move took, and the member has moved nowhere. */
    boolean isOverdue(PartitionProgress partition) {
        return partition.isWaiting() && timeMs - waitingSinceMs(partition) > patienceMs();
    }

    /** A consumer that repeats its commit shows that it is stuck. One that is silent may only commit rarely. */
    boolean isStalled(PartitionProgress partition) {
        long sinceMs = waitingSinceMs(partition);
        boolean repeats = repeatedCommits > 1 && commitTimeMs - sinceMs > patienceMs();
        return isOverdue(partition) && (repeats || timeMs - sinceMs > silentPatienceMs);
    }

    /** Whether a record waits here, and neither the member's usual time between commits nor a backlog elsewhere explains that. */
    boolean isStill(PartitionProgress partition) {
        long usualMs = Math.min(MAX_PATIENCE_MS, Math.max(STILL_MS, 2 * lastWaitMs));
        return partition.isWaiting() && (timeMs - waitingSinceMs(partition) > usualMs || isLeftOut(partition));
    }

    /** The first stage of {@link #passesOver}. */
    boolean isLeftOut(PartitionProgress partition) {
        return turnOf(partition).passedOverMs >= STILL_MS;
    }

    /** Whether the member keeps up with its other partitions, but does not advance in this one. */
    boolean passesOver(PartitionProgress partition) {
        return partition.isWaiting() && turnOf(partition).passedOverMs > MIN_PATIENCE_MS;
    }

    private long patienceMs() {
        return Math.min(MAX_PATIENCE_MS, Math.max(MIN_PATIENCE_MS, 2 * lastWaitMs));
    }
}
