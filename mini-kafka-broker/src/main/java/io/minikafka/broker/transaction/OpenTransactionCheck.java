package io.minikafka.broker.transaction;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends transactions that no coordinator would end, so that {@code read_committed} consumers do not wait for ever, and groups
 * get their offsets. There are such transactions after a power cut that took the end of a log. It also tells a new
 * coordinator of the transactions that began in a {@link Reservation} and have no record, so that they time out.
 *
 * <p>Threads: any.
 */
public record OpenTransactionCheck(TransactionEntry coordinators, TransactionStats stats, Partitions partitions) {
    private static final Logger LOG = LoggerFactory.getLogger(OpenTransactionCheck.class);

    /** A transaction that is open in a partition. */
    public record Found(TransactionPartition partition, OpenTransaction transaction) {}

    /** The partitions that this broker leads. Threads: any. */
    public interface Partitions {
        /** The transactions without a marker that began more than 10 s ago. */
        CompletableFuture<List<Found>> openForLong();

        /** Writes a marker, unless the log has ended this transaction meanwhile. */
        CompletableFuture<Void> end(Found open, TransactionMarker marker);
    }

    /**
     * Asks the coordinator about each open transaction. Completes with the number of those that were ended. Fails if the
     * coordinator cannot answer yet, or if a marker could not be written; the next run tries again.
     */
    public CompletableFuture<Integer> run() {
        return partitions.openForLong().thenCompose(this::check);
    }

    /** One after the other. Those after a failure are checked, too. */
    private CompletableFuture<Integer> check(List<Found> all) {
        List<CompletableFuture<Integer>> checks = new ArrayList<>();
        CompletableFuture<Integer> previous = CompletableFuture.completedFuture(0);
        for (Found open : all) {
            previous = previous.handle((ended, failure) -> coordinators.markerFor(open))
                    .thenCompose(asked -> asked)
                    .thenCompose(marker -> end(open, marker));
            checks.add(previous);
        }
        return Futures.allOf(checks)
                .thenApply(done ->
                        checks.stream().mapToInt(CompletableFuture::join).sum());
    }

    /**
     * Ends a transaction in one partition for an operator. Fails with INVALID_TXN_STATE if its coordinator knows it, and ends it
     * in all partitions.
     */
    public CompletableFuture<Void> end(Found open) {
        return coordinators.markerFor(open).thenCompose(marker -> {
            if (marker.isEmpty()) {
                throw new BrokerException(
                        ErrorCode.INVALID_TXN_STATE,
                        "the transaction of producer " + open.transaction().producerId() + " in " + open.partition()
                                + " is known to its coordinator; abort it by its transactional id");
            }
            return write(open, marker.get());
        });
    }

    private CompletableFuture<Integer> end(Found open, Optional<TransactionMarker> marker) {
        if (marker.isEmpty()) {
            return CompletableFuture.completedFuture(0);
        }
        LOG.warn(
                "The transaction of producer {} with epoch {} in {} is open from offset {} on, but its coordinator does not"
                        + " know that; it is {} now",
                open.transaction().producerId(),
                open.transaction().producerEpoch(),
                open.partition(),
                open.transaction().firstOffset(),
                marker.get().committed() ? "committed" : "aborted");
        return write(open, marker.get()).thenApply(done -> 1);
    }

    private CompletableFuture<Void> write(Found open, TransactionMarker marker) {
        return partitions.end(open, marker).thenRun(() -> stats.ended(TransactionStats.Outcome.REPAIRED));
    }
}
