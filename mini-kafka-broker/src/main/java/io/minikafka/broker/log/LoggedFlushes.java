package io.minikafka.broker.log;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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

    /** Leaves out most logs that have not changed. These take turns, because a flush also forgets expired producers. */
    List<PartitionLog> changed(List<PartitionLog> logs) {
        int turns = logs.size() / FEW + 1;
        int turn = Math.floorMod(rounds.getAndIncrement(), turns);
        return IntStream.range(0, logs.size())
                .filter(i -> i % turns == turn || !logs.get(i).flusher.isUnchanged())
                .mapToObj(logs::get)
                .toList();
    }

    /**
     * Flushes the logs side by side, and returns whether all their records are on the disk. Of those that are not due it only syncs the
     * batches. Unchanged logs need no thread.
     */
    boolean flush(List<PartitionLog> logs, Predicate<PartitionLog> isDue) {
        List<PartitionLog> changed = new ArrayList<>();
        boolean complete = true;
        for (PartitionLog log : logs) {
            if (log.flusher.isUnchanged()) {
                complete &= flush(log);
            } else {
                changed.add(log);
            }
        }
        List<Boolean> synced = SideBySide.forFsyncs(
                "log-flusher",
                changed,
                log -> (isDue.test(log) || failing.contains(log.partition()))
                        ? flush(log)
                        : run(log, log.flusher::syncBatches));
        return complete && !synced.contains(false);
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
