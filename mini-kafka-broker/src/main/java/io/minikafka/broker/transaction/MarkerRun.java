package io.minikafka.broker.transaction;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes the markers of one transaction. What fails is tried again until every partition has its marker, or until a partition
 * has heard of a later coordinator, which then writes the markers. On the coordinator's owner only.
 */
final class MarkerRun {
    private static final Logger LOG = LoggerFactory.getLogger(MarkerRun.class);

    /** Written in one go. Then other tasks of the owner run. */
    private static final int MARKERS_IN_A_ROW = 100;

    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The topic was deleted, or the partition has a newer epoch of the producer: there is nothing to end. */
    private static final Set<ErrorCode> NOTHING_TO_END = EnumSet.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.INVALID_PRODUCER_EPOCH);

    private final TransactionContext context;
    private final TransactionMarker marker;
    private final Runnable sent;
    private final Runnable finish;
    private final OwnerWait wait;
    private final Queue<TransactionPartition> unsent;
    private final List<TransactionPartition> failed = new ArrayList<>();
    private boolean replaced; // by a later coordinator
    private long retryNanos = FIRST_RETRY_NANOS;
    private Optional<String> failure = Optional.empty(); // the latest one, for people

    /**
     * @param sent runs when no marker is left to send, although they may still wait for the disk or fail
     * @param finish runs when all markers are written, and again if it throws a {@link BrokerException}
     */
    MarkerRun(
            TransactionContext context,
            TransactionMarker marker,
            Collection<TransactionPartition> partitions,
            Runnable sent,
            Runnable finish) {
        this.context = context;
        this.marker = marker;
        this.sent = sent;
        this.finish = finish;
        this.wait = new OwnerWait(context);
        this.unsent = new ArrayDeque<>(partitions);
    }

    /** @param settled of the record with the outcome: no marker may be written before */
    void start(Supplier<CompletableFuture<Void>> settled) {
        CompletableFuture<Void> settling = settled.get();
        wait.until(settling, () -> {
            if (settling.isCompletedExceptionally()) {
                retry(() -> start(settled));
            } else {
                writeNext();
            }
        });
    }

    private void writeNext() {
        List<TransactionPartition> next = new ArrayList<>();
        while (next.size() < MARKERS_IN_A_ROW && !unsent.isEmpty()) {
            next.add(unsent.remove());
        }
        Map<TransactionPartition, CompletableFuture<Void>> writes =
                context.markers().write(next, marker);
        CompletableFuture<Void> all = Futures.allOf(writes.values());
        if (unsent.isEmpty()) {
            sent.run();
        }
        wait.until(all, () -> written(writes));
    }

    private void written(Map<TransactionPartition, CompletableFuture<Void>> writes) {
        writes.forEach((partition, write) -> {
            if (write.isCompletedExceptionally() && !isNothingToEnd(partition, write.exceptionNow())) {
                failed.add(partition);
            }
        });
        if (replaced) {
            LOG.warn("{} is left to a later coordinator: {}", marker, failure.orElseThrow());
        } else if (!unsent.isEmpty()) {
            wait.after(0, this::writeNext);
        } else if (!failed.isEmpty()) {
            unsent.addAll(failed);
            failed.clear();
            retry(this::writeNext);
        } else {
            finish();
        }
    }

    private boolean isNothingToEnd(TransactionPartition partition, Throwable cause) {
        BrokerException e = BrokerException.of(cause);
        if (NOTHING_TO_END.contains(e.code())) {
            return true;
        }
        replaced |= e.code() == ErrorCode.TRANSACTION_COORDINATOR_FENCED;
        failure = Optional.of(partition + ": " + cause.getMessage());
        if (retryNanos == FIRST_RETRY_NANOS) {
            LOG.atLevel(e.retriable() ? Level.INFO : Level.WARN) // such as a new leader
                    .log(
                            "{} for {} could not be written and will be tried again: {}",
                            marker,
                            partition,
                            cause.getMessage());
        }
        return false;
    }

    private void finish() {
        try {
            finish.run();
        } catch (BrokerException e) {
            retry(this::finish);
        }
    }

    private void retry(Runnable task) {
        wait.after(retryNanos, task);
        retryNanos = Math.min(LAST_RETRY_NANOS, 2 * retryNanos);
    }

    /** See {@link TransactionEnd#markerFailure}. */
    Optional<String> failure() {
        return failure;
    }

    void cancel() {
        wait.cancel();
    }
}
