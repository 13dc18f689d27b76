package io.minikafka.broker.log;

import io.minikafka.broker.log.loss.ReportedLosses;
import io.minikafka.broker.log.producer.ProducerSweep;
import io.minikafka.broker.log.sync.SharedSyncs;
import io.minikafka.broker.storage.SideBySide;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes the open logs, releases the journal and stores the recovery points. If a flush fails, the log keeps its old recovery
 * point, and the next checkpoint tries again. The methods return whether everything was flushed.
 *
 * <p>Threads: the storage thread, or the one that starts or stops the broker. Any thread may call {@link #storeSoon}.
 */
final class Checkpointer {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpointer.class);

    private final OpenLogs logs;
    private final SharedSyncs syncs;
    private final ReportedLosses losses;
    private final LogContext context;
    private final LoggedFlushes flushes = new LoggedFlushes();
    private final FlushRotation rotation = new FlushRotation();
    private final AtomicBoolean storePending = new AtomicBoolean();
    private CompletableFuture<Void> periodic = CompletableFuture.completedFuture(null); // for the storage thread

    Checkpointer(OpenLogs logs, SharedSyncs syncs, ReportedLosses losses, LogContext context) {
        this.logs = logs;
        this.syncs = syncs;
        this.losses = losses;
        this.context = context;
    }

    /** Flushes all logs that have changed. */
    boolean full() {
        boolean complete = flushes.flush(begin(), log -> true);
        return end() && complete;
    }

    /**
     * Flushes only the logs that {@link FlushRotation} chooses, and syncs the batches of the others. Many logs take several tasks of the
     * storage thread, so that its other work goes on. Does nothing while those of the last call run, and throws if one has thrown.
     */
    void periodic() {
        CompletableFuture<Void> last = periodic;
        if (last.isDone()) {
            Set<PartitionLog> due = rotation.next(logs.all());
            periodic = inSteps(begin(), due);
            last.join();
        }
    }

    private CompletableFuture<Void> inSteps(List<PartitionLog> left, Set<PartitionLog> due) {
        int count = Math.min(left.size(), SideBySide.STEP);
        flushes.flush(left.subList(0, count), due::contains);
        if (count == left.size()) {
            end();
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.completedFuture(left.subList(count, left.size()))
                .thenComposeAsync(rest -> inSteps(rest, due), context.storage());
    }

    /** Returns the logs to flush. */
    private List<PartitionLog> begin() {
        List<ProducerSweep.Log> producers = logs.all().stream()
                .<ProducerSweep.Log>map(log -> log.transactions()::makeRoom)
                .toList();
        ProducerSweep.run(producers, context.producerBudget());
        losses.storeChanges();
        syncs.beforeCheckpoint();
        return flushes.changed(logs.all());
    }

    /** Returns whether the recovery points are stored. */
    private boolean end() {
        syncs.afterCheckpoint();
        return logs.storeRecoveryPoints();
    }

    /** Flushes every log before a clean stop, which removes the journal itself. */
    boolean last() {
        losses.storeChanges();
        boolean complete = flushes.flush(logs.all(), log -> true);
        return logs.storeRecoveryPoints() && complete;
    }

    /** Flushes one log, and stores no recovery point. */
    boolean flush(PartitionLog log) {
        return flushes.flush(log);
    }

    /** Writes the checkpoint file after the flushes that are queued already, once for all of them. */
    void storeSoon() {
        if (storePending.compareAndSet(false, true)) {
            try {
                context.storage().execute(() -> {
                    storePending.set(false);
                    logs.storeRecoveryPoints();
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("the last checkpoint writes the recovery points", e);
            }
        }
    }
}
