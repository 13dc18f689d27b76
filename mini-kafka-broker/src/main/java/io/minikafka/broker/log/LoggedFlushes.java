package io.minikafka.broker.log;

import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes logs again and again, and logs a failure only when it begins and ends.
 *
 * <p>Threads: any that may wait for the disk.
 */
final class LoggedFlushes {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedFlushes.class);

    private final Set<TopicPartition> failing = ConcurrentHashMap.newKeySet();

    /** Returns whether everything in the log is on the disk. */
    boolean flush(PartitionLog log) {
        try {
            log.flush();
            if (failing.remove(log.partition())) {
                LOG.info("{}: fsync in {} works again", log.partition(), log.folder());
            }
            return true;
        } catch (IOException e) {
            if (log.isClosed()) { // deleted or truncated meanwhile
                failing.remove(log.partition());
            } else if (failing.add(log.partition()) && log.outOfService().isEmpty()) {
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
