package io.minikafka.broker.log;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the logs at a start, with a thread for each core. It takes at least two: while one waits for the disk, the other computes CRCs. */
final class LogOpener {
    private static final Logger LOG = LoggerFactory.getLogger(LogOpener.class);

    private LogOpener() {}

    /** Uses threads of its own, which have ended when this returns. Throws the first failure. */
    static Map<TopicPartition, PartitionLog> open(
            Map<TopicPartition, LogSpec> specs, BiFunction<TopicPartition, LogSpec, PartitionLog> opener) {
        List<Callable<PartitionLog>> tasks = new ArrayList<>();
        specs.forEach((partition, spec) -> tasks.add(() -> opener.apply(partition, spec)));
        long startNanos = System.nanoTime();
        int count = Math.max(2, Runtime.getRuntime().availableProcessors());
        ExecutorService threads = Executors.newFixedThreadPool(count, task -> new Thread(task, "log-opener"));
        try {
            Map<TopicPartition, PartitionLog> opened = new TreeMap<>();
            for (Future<PartitionLog> future : threads.invokeAll(tasks)) {
                PartitionLog log = future.get();
                opened.put(log.partition(), log);
            }
            logRecovery(opened.values(), System.nanoTime() - startNanos);
            return opened;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BrokerException refused
                    ? refused
                    : new IllegalStateException("a log could not be opened", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "interrupted while opening the logs", e);
        } finally {
            threads.shutdown();
        }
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
