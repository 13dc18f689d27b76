package io.minikafka.broker.log;

import io.minikafka.broker.log.loss.ReportedLosses;
import io.minikafka.broker.log.producer.ProducerSweep;
import io.minikafka.broker.log.sync.SharedSyncs;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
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

    Checkpointer(OpenLogs logs, SharedSyncs syncs, ReportedLosses losses, LogContext context) {
        this.logs = logs;
        this.syncs = syncs;
        this.losses = losses;
        this.context = context;
    }

    /** Flushes all logs that have changed. */
    boolean full() {
        return checkpoint(log -> true);
    }

    /** Flushes only the logs that {@link FlushRotation} chooses, and syncs the batches of the others. */
    boolean periodic() {
        return checkpoint(rotation.next(logs.all())::contains);
    }

    private boolean checkpoint(Predicate<PartitionLog> isDue) {
        List<ProducerSweep.Log> producers = logs.all().stream()
                .<ProducerSweep.Log>map(log -> log.transactions()::makeRoom)
                .toList();
        ProducerSweep.run(producers, context.producerBudget());
        losses.storeChanges();
        syncs.beforeCheckpoint();
        boolean complete = flushes.flushChanged(logs.all(), isDue);
        syncs.afterCheckpoint();
        return logs.storeRecoveryPoints() && complete;
    }

    /** Flushes every log before a clean stop, which removes the journal itself. */
    boolean last() {
        losses.storeChanges();
        boolean complete = flushes.flushAll(logs.all());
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
