package io.minikafka.broker.log;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.recovery.ReadCheckBudget;
import io.minikafka.broker.log.sync.FlushThreads;
import io.minikafka.broker.log.sync.SharedSyncs;
import io.minikafka.broker.log.sync.SyncContext;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.stats.DiskStats;
import io.minikafka.broker.storage.DiskThreads;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What all logs of a broker share.
 *
 * @param clock gives records their timestamp with LogAppendTime
 * @param ageClock decides what is old enough to be deleted; see {@link SteadyClock}
 * @param storage runs slow tasks: fsync, deletion, rebuilding an index. The next checkpoint or start does what it
 *     rejects
 * @param storageSyncs runs those tasks of {@code storage} that mostly wait for fsyncs
 * @param producerIdExpiration how long a log remembers a producer that does not write to it
 * @param flush runs the fsyncs of the flush policy
 * @param afterRollFlush runs on the storage thread after a roll has moved a recovery point
 * @param stats counts the fsyncs of all logs
 * @param gaps remembers where the offsets of replicas have gaps
 * @param producerBudget limits the producers that all logs remember
 * @param readers load what may not be in the page cache
 * @param appenders make the appends that may have to wait for the disk
 */
public record LogContext(
        FileSystem files,
        BrokerClock clock,
        InstantSource ageClock,
        Executor storage,
        SideBySide storageSyncs,
        Duration producerIdExpiration,
        FlushThreads flush,
        Runnable afterRollFlush,
        DiskStats stats,
        ReplicaGaps gaps,
        Budget producerBudget,
        ReadCheckBudget readChecks,
        SharedSyncs sharedSyncs,
        DiskThreads readers,
        DiskThreads appenders,
        WritePacing pacing) {
    private static final Logger LOG = LoggerFactory.getLogger(LogContext.class);

    /** Remembers on the disk that offsets of a log may be missing before {@code offset}. */
    @FunctionalInterface
    public interface ReplicaGaps {
        /** Whether that is there already. */
        default boolean isAllowedUpTo(TopicPartition partition, long offset) {
            return false;
        }

        /** The offset up to which this replica has compacted the log. */
        default long cleanedUpTo(TopicPartition partition) {
            return 0;
        }

        /** Waits for the disk. */
        void allowUpTo(TopicPartition partition, long offset) throws IOException;
    }

    public LogContext(
            FileSystem files, BrokerClock clock, Executor storage, Duration producerIdExpiration, FlushThreads flush) {
        this(
                files,
                clock,
                clock,
                storage,
                new SideBySide("log-flusher", storage),
                producerIdExpiration,
                flush,
                () -> {},
                new DiskStats(),
                (partition, offset) -> {},
                ProducerStates.newBudget(),
                new ReadCheckBudget(),
                SharedSyncs.none(),
                new DiskThreads(Runnable::run),
                new DiskThreads(Runnable::run),
                new WritePacing());
    }

    SyncContext forSyncs() {
        return new SyncContext(files, clock, flush, storage, stats);
    }

    /** Runs a slow task of a log on the storage thread. Returns false if that takes no more tasks now. */
    boolean onStorageThread(TopicPartition partition, Runnable task) {
        return offer(storage, partition, task);
    }

    /** The same for a task that mostly waits for fsyncs. It runs side by side with those of other logs. */
    boolean syncSoon(TopicPartition partition, Runnable task) {
        return offer(storageSyncs.of(partition), partition, task);
    }

    private static boolean offer(Executor executor, TopicPartition partition, Runnable task) {
        try {
            executor.execute(() -> runAlone(partition, task));
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("{}: the storage thread takes no more tasks now", partition, e);
            return false;
        }
    }

    /** An exception would end the thread, which all logs share. */
    private static void runAlone(TopicPartition partition, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("{}: a task in the background has failed", partition, e);
        }
    }

    /** Without the disk threads, the calling thread waits for the disk. */
    public LogContext forBroker(InstantSource newAgeClock, DiskThreads newReaders, DiskThreads newAppenders) {
        return new LogContext(
                files,
                clock,
                newAgeClock,
                storage,
                storageSyncs,
                producerIdExpiration,
                flush,
                afterRollFlush,
                stats,
                gaps,
                producerBudget,
                readChecks,
                sharedSyncs,
                newReaders,
                newAppenders,
                pacing);
    }

    LogContext with(Runnable newAfterRollFlush, ReplicaGaps newGaps, SharedSyncs newSharedSyncs) {
        return new LogContext(
                files,
                clock,
                ageClock,
                storage,
                storageSyncs,
                producerIdExpiration,
                flush,
                newAfterRollFlush,
                stats,
                newGaps,
                producerBudget,
                readChecks,
                newSharedSyncs,
                readers,
                appenders,
                pacing);
    }
}
