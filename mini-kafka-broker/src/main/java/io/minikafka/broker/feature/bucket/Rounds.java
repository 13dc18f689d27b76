package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Driver;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.PointChoice;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the driver runs a round: at the interval, at once for a backlog, and for whoever waits in {@link #save}.
 *
 * <p>Threads: {@code thread} runs the rounds and owns the fields, except {@code waiting}. Any thread may call the methods.
 */
final class Rounds {
    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);
    private static final int MAX_WAITING = 1_000;
    private static final int QUICK_REPETITIONS = 5;
    private static final Duration REPEAT_AFTER = Duration.ofMillis(100);

    /** A lasting fault is checked with requests to the store, which cost money. */
    private static final Duration RECHECK_FAULT_AFTER = Duration.ofSeconds(1);

    private final Driver driver;
    private final BooleanSupplier mayDrive;
    private final Sweeps sweeps;
    private final BackupStatus status;
    private final ScheduledExecutorService thread;
    private final Duration interval;
    private final Set<CompletableFuture<Long>> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private Future<?> next = CompletableFuture.completedFuture(null);
    private int repetitions;

    Rounds(
            Driver driver,
            BooleanSupplier mayDrive,
            Sweeps sweeps,
            BackupStatus status,
            ScheduledExecutorService thread,
            Duration interval) {
        this.driver = driver;
        this.mayDrive = mayDrive;
        this.sweeps = sweeps;
        this.status = status;
        this.thread = thread;
        this.interval = interval;
    }

    void start() {
        thread.execute(this::run);
    }

    /** Fails with a {@link BrokerException} that says why nothing, or not everything, was saved. */
    CompletableFuture<Long> save(Duration timeout) {
        if (waiting.size() >= MAX_WAITING) {
            throw new BrokerException(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED, MAX_WAITING + " requests are waiting for the bucket already");
        }
        CompletableFuture<Long> saved = new CompletableFuture<>();
        waiting.add(saved);
        if (!isRequested.getAndSet(true)) {
            thread.execute(this::run);
        }
        return saved.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).handle((timeMs, failure) -> {
            waiting.remove(saved);
            if (failure instanceof TimeoutException) {
                throw new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "not everything was saved within " + timeout.toMillis() + " ms: " + status.whyUnsaved());
            }
            if (failure != null) {
                throw BrokerException.of(failure);
            }
            return timeMs;
        });
    }

    private void run() {
        next.cancel(false);
        isRequested.set(false);
        List<CompletableFuture<Long>> earlier = List.copyOf(waiting);
        long startNanos = System.nanoTime();
        Duration pause;
        try {
            pause = round(earlier);
        } catch (BrokerException e) {
            pause = failed(e, earlier);
        } catch (RuntimeException | OutOfMemoryError e) { // the next round may succeed
            if (!thread.isShutdown()) {
                LOG.error("A round of the backup has failed", e);
            }
            pause = failed(BrokerException.of(e), earlier);
        }
        long delayNanos =
                pause.equals(interval) ? startNanos + interval.toNanos() - System.nanoTime() : pause.toNanos();
        if (!thread.isShutdown()) {
            next = thread.schedule(this::run, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns the time until the next round. */
    private Duration round(List<CompletableFuture<Long>> earlier) {
        if (!mayDrive.getAsBoolean()) {
            driver.resign();
            sweeps.resign();
            status.notDriving();
            fail(earlier, new BrokerException(ErrorCode.NOT_CONTROLLER, "another broker drives the backup now"));
            return interval;
        }
        status.driving();
        if (!earlier.isEmpty()) {
            driver.checkNewest();
        }
        Set<PartitionId> lost = sweeps.takeLost();
        driver.resave(lost);
        Driver.Outcome outcome = driver.round();
        repetitions = 0;
        status.ended(outcome);
        sweeps.afterRound(outcome);
        PointHead head = outcome.catalog().head();
        if (head.isComplete()) {
            earlier.forEach(saved -> saved.complete(outcome.timeMs()));
        } else if (!head.isBacklog()) {
            fail(earlier, Failures.lasting("everything was saved except " + PointChoice.unsavedOf(head)));
        }
        return head.isBacklog() ? Duration.ZERO : interval;
    }

    private Duration failed(BrokerException failure, List<CompletableFuture<Long>> earlier) {
        if (Failures.isRepeatable(failure) && ++repetitions <= QUICK_REPETITIONS) {
            return REPEAT_AFTER.multipliedBy(repetitions);
        }
        if (!thread.isShutdown()) {
            status.failed(failure);
        }
        if (Failures.isLasting(failure)) {
            fail(earlier, failure);
        }
        boolean isAwaited = !Failures.isLasting(failure) && !waiting.isEmpty();
        return isAwaited || interval.compareTo(RECHECK_FAULT_AFTER) < 0 ? RECHECK_FAULT_AFTER : interval;
    }

    private static void fail(List<CompletableFuture<Long>> waiters, BrokerException failure) {
        waiters.forEach(saved -> saved.completeExceptionally(failure));
    }
}
