package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Driver;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.core.FullStore;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.core.Sweeper;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs the {@link Sweeper} beside the rounds: once when this broker begins to drive, and whenever a full restore point has become older
 * than the history. It also frees a {@link FullStore}.
 *
 * <p>Threads: the driver's calls the methods and owns the fields. {@code thread} sweeps.
 */
final class Sweeps {
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final Sweeper sweeper;
    private final FullStore fullStore;
    private final Follower follower;
    private final Executor thread;
    private final BackupStatus status;
    private final LongSupplier history;

    private long historyMs; // for which dueMs holds
    private CompletableFuture<Sweeper.Result> running; // null between sweeps
    private long roundMs; // the time of the last round
    private long dueMs = Long.MIN_VALUE;

    Sweeps(
            Sweeper sweeper,
            FullStore fullStore,
            Follower follower,
            Executor thread,
            BackupStatus status,
            LongSupplier history) {
        this.sweeper = sweeper;
        this.fullStore = fullStore;
        this.follower = follower;
        this.thread = thread;
        this.status = status;
        this.history = history;
    }

    void resign() {
        dueMs = Long.MIN_VALUE;
    }

    void afterRound(Driver.Outcome outcome) {
        roundMs = outcome.timeMs();
        PointHead head = outcome.catalog().head();
        if (outcome.hasWritten() && head.isFull()) {
            dueMs = Math.min(dueMs, head.timeMs() + historyMs);
        }
        sweepIfDue(outcome.catalog(), outcome.timeMs());
    }

    /** After a round has found no room. Returns whether it has made some, so that the round should be repeated at once. */
    boolean freeRoom() {
        Catalog catalog = follower.catalogOrEmpty();
        try {
            if (fullStore.free(catalog)) {
                status.freed(catalog.head());
                dueMs = Long.MIN_VALUE;
                return true;
            }
        } catch (RuntimeException | OutOfMemoryError e) { // the rounds have to go on
            status.sweepFailed(BrokerException.of(e));
            dueMs = Long.MIN_VALUE; // only a sweep clears that warning
            return false;
        }
        sweepIfDue(catalog, fullStore.clock().millis());
        return false;
    }

    private void sweepIfDue(Catalog catalog, long nowMs) {
        long currentMs = history.getAsLong();
        boolean isShortened = currentMs < historyMs - historyMs / 100; // the margin for a wrong clock varies a little
        if (running == null
                && (nowMs >= dueMs || isShortened)
                && !catalog.head().isTakeOver()) {
            historyMs = currentMs;
            dueMs = Long.MAX_VALUE;
            running = CompletableFuture.supplyAsync(() -> sweeper.sweep(catalog, nowMs, currentMs), thread)
                    .whenComplete(this::report);
        }
    }

    private void report(Sweeper.Result result, Throwable failure) {
        if (failure == null) {
            status.swept(result);
        } else {
            status.sweepFailed(BrokerException.of(failure));
        }
    }

    /** Passes the result of a sweep that has ended since the last call to {@code repair}. */
    void collect(Consumer<Sweeper.Result> repair) {
        if (running == null || !running.isDone()) {
            return;
        }
        if (running.isCompletedExceptionally()) {
            dueMs = Math.min(dueMs, roundMs + Math.min(historyMs, RETRY_AFTER.toMillis()));
        } else {
            dueMs = Math.min(dueMs, running.join().nextDueMs().orElse(Long.MAX_VALUE));
            repair.accept(running.join());
        }
        running = null;
    }
}
