package io.minikafka.broker.log;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the changed logs that a periodic checkpoint flushes, round robin. Of the others it only syncs the batches, which takes one
 * fsync instead of three or more.
 *
 * <p>Threads: one, the storage thread.
 */
final class FlushRotation {
    /** A changed log is flushed within so many checkpoints. */
    static final int ROUNDS = 12;

    private final long maxBytesOfLog;
    private final long maxBytesOfAll;
    private final Set<PartitionLog> waiting = new LinkedHashSet<>(); // the longest wait first
    private final int[] recentCounts = new int[ROUNDS]; // of waiting logs
    private int round;

    FlushRotation() {
        this(16 << 20, 1 << 30);
    }

    /** The limits are for the bytes that recovery would have to read after a checkpoint. */
    FlushRotation(long maxBytesOfLog, long maxBytesOfAll) {
        this.maxBytesOfLog = maxBytesOfLog;
        this.maxBytesOfAll = maxBytesOfAll;
    }

    /** The logs whose turn it is, and those that exceed a limit. */
    Set<PartitionLog> next(List<PartitionLog> logs) {
        waiting.removeIf(log -> log.isClosed() || log.flusher.isUnchanged());
        for (PartitionLog log : logs) {
            if (!log.flusher.isUnchanged()) {
                waiting.add(log);
            }
        }
        int turns = nextTurns();
        List<PartitionLog> queue = List.copyOf(waiting);
        Set<PartitionLog> due = new HashSet<>();
        long bytesLeft = maxBytesOfAll;
        for (int i = queue.size() - 1; i >= 0; i--) {
            PartitionLog log = queue.get(i);
            long bytes = log.flusher.unflushedBytes();
            if (i < turns || bytes > Math.min(maxBytesOfLog, bytesLeft)) {
                due.add(log);
            } else {
                bytesLeft -= bytes;
            }
        }
        waiting.removeAll(due);
        return due;
    }

    /** A share of the longest recent queue. With a share of the present one, the last logs of a burst would wait too long. */
    private int nextTurns() {
        round = (round + 1) % ROUNDS;
        recentCounts[round] = waiting.size();
        int longest = Arrays.stream(recentCounts).max().orElseThrow();
        return (longest + ROUNDS - 1) / ROUNDS;
    }
}
