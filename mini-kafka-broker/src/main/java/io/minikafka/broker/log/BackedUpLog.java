package io.minikafka.broker.log;

import io.minikafka.broker.log.recovery.EmptyLogGuard;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * What a backup does with a log.
 *
 * <p>Threads: any.
 */
public record BackedUpLog(PartitionLog log) {
    /**
     * Keeps the present segments readable until the caller closes the result.
     *
     * @throws BrokerException NOT_LEADER_OR_FOLLOWER if the log is closed
     */
    public PinnedSegments pin() {
        return PinnedSegments.of(log, log.context.gaps().cleanedUpTo(log.partition()));
    }

    /**
     * Applies the local retention of a tiered topic. On the cleaner's thread.
     *
     * @param savedUpTo the bucket can serve the records before this offset
     */
    public void applyLocalRetention(RetentionConfig local, long stableOffset, long savedUpTo) {
        log.trim.applyRetention(local, stableOffset, savedUpTo);
    }

    /** Whether {@link #applyLocalRetention} would delete records. It may wait for the disk. */
    public boolean isLocalRetentionDue(RetentionConfig local, long savedUpTo) {
        return log.trim.isDue(local, savedUpTo);
    }

    /** The size of the batches from the log start offset on. The first segment of a former follower may begin much earlier. */
    public long bytesFromStart() {
        try (PinnedSegments segments = pin()) {
            return segments.bytesBetween(log.logStartOffset(), segments.endOffset());
        }
    }

    /** Whether a record of this time is older than this retention allows. */
    public boolean isExpired(long recordMs, long retentionMs) {
        return retentionMs >= 0 && log.nowMs() - log.context.clock().toBrokerTime(recordMs) > retentionMs;
    }

    /** Refuses all reads and writes until the log is opened again. {@code reason} says what happened, and what to do before a restart. */
    public void takeOutOfService(String reason) {
        if (log.durability().outOfService().isEmpty()) {
            log.durability().takeOutOfService(reason);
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
        return CompletableFuture.runAsync(
                        this::flushAndQueueCheckpoint,
                        log.context.storageSyncs().of(log.partition()))
                .thenRunAsync(this::requireInCheckpoint, log.storage());
    }

    private void flushAndQueueCheckpoint() {
        try {
            log.flush();
        } catch (IOException e) {
            throw LogErrors.storageError("flush of " + log.partition(), e);
        }
        log.context.afterRollFlush().run();
    }

    private void requireInCheckpoint() {
        if (log.isClosed()) {
            throw LogErrors.closed(log.partition());
        }
        if (log.storedRecoveryPoint() == 0) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "the recovery point of " + log.partition() + " could not be written");
        }
    }
}
