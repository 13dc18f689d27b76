package io.minikafka.broker.log;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * What a backup does with a log.
 *
 * <p>Threads: any.
 */
public final class BackedUpLog {
    private final PartitionLog log;

    public BackedUpLog(PartitionLog log) {
        this.log = log;
    }

    /**
     * Keeps the present segments readable until the caller closes the result.
     *
     * @throws BrokerException NOT_LEADER_OR_FOLLOWER if the log is closed
     */
    public PinnedSegments pin() {
        return PinnedSegments.of(log, log.context.gaps().cleanedUpTo(log.partition()));
    }

    /** Refuses all reads and writes until the log is opened again. {@code reason} says what happened, and what to do before a restart. */
    public void takeOutOfService(String reason) {
        if (log.outOfService().isEmpty()) {
            log.sync.takeOutOfService(reason);
        }
    }

    /**
     * Completes when the checkpoint file shows that the log has had records, so that {@link EmptyLogGuard} notices if they are all gone.
     * The log must not be empty. The future fails with a {@link BrokerException}.
     */
    public CompletableFuture<Void> whenInCheckpoint() {
        if (log.storedRecoveryPoint() > 0) {
            return CompletableFuture.completedFuture(null);
        }
        // The storage thread runs its tasks in order, so the checkpoint comes between these two.
        return CompletableFuture.runAsync(this::flushAndQueueCheckpoint, log.storage())
                .thenRunAsync(this::requireInCheckpoint, log.storage());
    }

    private void flushAndQueueCheckpoint() {
        try {
            log.flush();
        } catch (IOException e) {
            throw PartitionLog.storageError("flush of " + log.partition(), e);
        }
        log.context.afterRollFlush().run();
    }

    private void requireInCheckpoint() {
        if (log.isClosed()) {
            throw PartitionLog.closedException(log.partition());
        }
        if (log.storedRecoveryPoint() == 0) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the recovery point of " + log.partition() + " could not be written");
        }
    }
}
