package io.minikafka.broker.log;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes logs again and again, and logs a failure only when it begins and ends.
 *
 * <p>Threads: any that may wait for the disk.
 */
final class LoggedFlushes {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedFlushes.class);
    private static final int FEW = 200;

    private final Set<TopicPartition> failing = ConcurrentHashMap.newKeySet();
    private final AtomicInteger rounds = new AtomicInteger();

    /** Returns whether everything in the logs is on the disk. Very many are flushed side by side: their fsyncs then share disk writes. */
    boolean flushAll(List<PartitionLog> logs) {
        if (logs.size() <= FEW) {
            return flush(logs, 1, log -> true);
        }
        return !SideBySide.map("log-closer", SideBySide.FOR_FSYNCS, logs, this::flush)
                .contains(false);
    }

    /**
     * The same for the logs that have changed, but of those that are not due it only syncs the batches. Unchanged logs take turns,
     * because a flush also forgets expired producers.
     */
    boolean flushChanged(List<PartitionLog> logs, Predicate<PartitionLog> isDue) {
        return flush(logs, logs.size() / FEW + 1, isDue);
    }

    private boolean flush(List<PartitionLog> logs, int turns, Predicate<PartitionLog> isDue) {
        int turn = Math.floorMod(rounds.getAndIncrement(), turns);
        boolean complete = true;
        for (int i = 0; i < logs.size(); i++) {
            PartitionLog log = logs.get(i);
            if (!log.flusher.isUnchanged()) {
                boolean flushes = isDue.test(log) || failing.contains(log.partition());
                complete &= flushes ? flush(log) : run(log, log.flusher::syncBatches);
            } else if (i % turns == turn) {
                complete &= flush(log);
            }
        }
        return complete;
    }

    /** The same for one log. */
    boolean flush(PartitionLog log) {
        return run(log, log::flush);
    }

    private boolean run(PartitionLog log, FileSystem.Change flush) {
        try {
            flush.run();
            if (failing.remove(log.partition())) {
                LOG.info("{}: fsync in {} works again", log.partition(), log.folder());
            }
            return true;
        } catch (IOException e) {
            if (log.isClosed()) { // deleted or truncated meanwhile
                failing.remove(log.partition());
            } else if (failing.add(log.partition())
                    && log.durability().outOfService().isEmpty()) {
                LOG.warn(
                        "{}: fsync in {} failed, recovery would begin at offset {}: {}",
                        log.partition(),
                        log.folder(),
                        log.recoveryPoint(),
                        e.toString());
            }
            return false;
        }
    }
}
