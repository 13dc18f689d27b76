package io.minikafka.broker.log;

import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the logs at a start, with a thread for each core. It takes at least two: while one waits for the disk, the other computes CRCs. After
 * a crash it takes more, because the logs have to be synced.
 */
final class LogOpener {
    private static final Logger LOG = LoggerFactory.getLogger(LogOpener.class);

    private LogOpener() {}

    /** Uses threads of its own, which have ended when this returns. Throws the first failure. */
    static Map<TopicPartition, PartitionLog> open(
            Map<TopicPartition, LogSpec> specs,
            boolean isAfterCrash,
            BiFunction<TopicPartition, LogSpec, PartitionLog> opener) {
        long startNanos = System.nanoTime();
        int threads = Math.max(
                isAfterCrash ? SideBySide.FOR_FSYNCS : 2, Runtime.getRuntime().availableProcessors());
        Map<TopicPartition, PartitionLog> opened = new TreeMap<>();
        for (PartitionLog log :
                SideBySide.map("log-opener", threads, specs.keySet(), id -> opener.apply(id, specs.get(id)))) {
            opened.put(log.partition(), log);
        }
        logRecovery(opened.values(), System.nanoTime() - startNanos);
        return opened;
    }

    private static void logRecovery(Collection<PartitionLog> logs, long nanos) {
        int recovered = 0;
        long bytes = 0;
        for (PartitionLog log : logs) {
            if (log.recoveredBytes > 0) {
                recovered++;
                bytes += log.recoveredBytes;
            }
        }
        if (recovered > 0) {
            LOG.info(
                    "recovered {} of {} logs: read {} bytes in {} ms",
                    recovered,
                    logs.size(),
                    bytes,
                    TimeUnit.NANOSECONDS.toMillis(nanos));
        }
    }
}
