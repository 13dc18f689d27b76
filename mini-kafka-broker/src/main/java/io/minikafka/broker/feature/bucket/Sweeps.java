package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Driver;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.core.Sweeper;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Runs the {@link Sweeper} beside the rounds: once when this broker begins to drive, and whenever a full restore point has become older
 * than the history.
 *
 * <p>Threads: the driver's calls the methods and owns the fields. {@code thread} sweeps.
 */
final class Sweeps {
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final LongFunction<Sweeper> sweeperOfHistory;
    private final Executor thread;
    private final BackupStatus status;
    private final LongSupplier history;

    private long historyMs; // for which dueMs holds
    private CompletableFuture<Sweeper.Result> running; // null between sweeps
    private long roundMs; // the time of the last round
    private long dueMs = Long.MIN_VALUE;

    Sweeps(LongFunction<Sweeper> sweeperOfHistory, Executor thread, BackupStatus status, LongSupplier history) {
        this.sweeperOfHistory = sweeperOfHistory;
        this.thread = thread;
        this.status = status;
        this.history = history;
    }

    void resign() {
        dueMs = Long.MIN_VALUE;
    }

    void afterRound(Driver.Outcome outcome) {
        roundMs = outcome.timeMs();
        long currentMs = history.getAsLong();
        if (currentMs != historyMs) {
            historyMs = currentMs;
            dueMs = Long.MIN_VALUE;
        }
        PointHead head = outcome.catalog().head();
        if (outcome.hasWritten() && head.isFull()) {
            dueMs = Math.min(dueMs, head.timeMs() + historyMs);
        }
        if (running == null && outcome.timeMs() >= dueMs && !head.isTakeOver()) {
            dueMs = Long.MAX_VALUE;
            Sweeper sweeper = sweeperOfHistory.apply(historyMs);
            running = CompletableFuture.supplyAsync(() -> sweeper.sweep(outcome.catalog(), outcome.timeMs()), thread)
                    .whenComplete((result, failure) -> report(result, failure));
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
