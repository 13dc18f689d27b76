package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Driver;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.Losses;
import io.minikafka.broker.feature.bucket.core.PointChoice;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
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

    /** For so long, a partition without a leader postpones the restore points of a cluster instead of making them incomplete. */
    private static final Duration ELECTION = Duration.ofSeconds(3);

    /** The same while a node is down: it may be restarting, or the whole cluster may be stopping. */
    private static final Duration RESTART = Duration.ofSeconds(30);

    /** A lasting fault is checked with requests to the store, which cost money. */
    private static final Duration RECHECK_FAULT_AFTER = Duration.ofSeconds(1);

    private final Driver driver;
    private final BucketPeers peers;
    private final Sweeps sweeps;
    private final BackupStatus status;
    private final ScheduledExecutorService thread;
    private final Duration interval;
    private final Set<Waiter> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isRequested = new AtomicBoolean();
    private final FaultBackoff backoff = new FaultBackoff();
    private Future<?> next = CompletableFuture.completedFuture(null);
    private int repetitions;
    private long repeatingSinceNanos; // valid while repetitions is above 0
    private boolean isIncomplete; // the result of the last round

    /** Who waits for a restore point. */
    enum Caller {
        CLIENT,
        /** The backup continues without what the bucket has lost. */
        CLIENT_THAT_BEGINS_ANEW,
        /** It has no time to list the bucket. */
        STOPPING_SINGLE_BROKER,
        /** It causes no incomplete restore point, and does not wait for a failure to pass. */
        STOPPING_CLUSTER_BROKER
    }

    /** Somebody who waits for a restore point of a round that begins after {@code ready} has completed. */
    private record Waiter(Caller caller, CompletableFuture<?> ready, CompletableFuture<Long> saved) {
        boolean needsComplete() {
            return caller == Caller.STOPPING_CLUSTER_BROKER;
        }
    }

    Rounds(
            Driver driver,
            BucketPeers peers,
            Sweeps sweeps,
            BackupStatus status,
            ScheduledExecutorService thread,
            Duration interval) {
        this.driver = driver;
        this.peers = peers;
        this.sweeps = sweeps;
        this.status = status;
        this.thread = thread;
        this.interval = interval;
    }

    void start() {
        thread.execute(this::run);
    }

    /** Runs a round without waiting for the interval. */
    void runSoon() {
        try {
            if (!isRequested.getAndSet(true)) {
                thread.execute(this::run);
            }
        } catch (RejectedExecutionException e) {
            fail(List.copyOf(waiting), new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the broker stops", e));
        }
    }

    /** Has a round replace what a verification could not read. It waits for the running round. */
    void repair(Losses losses) {
        Failures.await(CompletableFuture.runAsync(() -> driver.repairVerified(losses), thread));
        runSoon();
    }

    /** Throws a {@link BrokerException} if too many clients wait in {@link #save}. */
    void requireRoom() {
        if (waiting.size() >= MAX_WAITING) {
            throw new BrokerException(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED, MAX_WAITING + " requests are waiting for the bucket already");
        }
    }

    /**
     * Fails with a {@link BrokerException} that says why nothing, or not everything, was saved.
     *
     * @param ready only a round that begins after this future has completed counts
     */
    @SuppressWarnings("FutureReturnValueIgnored") // runSoon throws nothing
    CompletableFuture<Long> save(Caller caller, CompletableFuture<?> ready, Duration timeout) {
        Waiter waiter = new Waiter(caller, ready, new CompletableFuture<>());
        waiting.add(waiter);
        ready.whenComplete((result, failure) -> runSoon());
        return waiter.saved.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).handle((timeMs, failure) -> {
            waiting.remove(waiter);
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
        List<Waiter> earlier =
                waiting.stream().filter(waiter -> waiter.ready.isDone()).toList();
        long startNanos = System.nanoTime();
        Duration pause;
        try {
            pause = round(earlier);
            backoff.reset();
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
    private Duration round(List<Waiter> earlier) {
        if (!peers.isDriver()) {
            driver.resign();
            sweeps.resign();
            repetitions = 0;
            isIncomplete = false;
            peers.requireSameUrlAsDriver();
            status.notDriving();
            fail(earlier, new BrokerException(ErrorCode.NOT_CONTROLLER, "another broker drives the backup now"));
            return interval;
        }
        status.driving();

        if (waitsForLeaders(earlier)) {
            driver.requireLeaders();
        }
        driver.mayBeginAnew(earlier.stream().anyMatch(waiter -> waiter.caller == Caller.CLIENT_THAT_BEGINS_ANEW));
        sweeps.collect(driver::repair);
        if (!earlier.isEmpty()) {
            driver.checkNewest();
        }
        List<Waiter> clients = earlier.stream()
                .filter(waiter -> waiter.caller == Caller.CLIENT || waiter.caller == Caller.CLIENT_THAT_BEGINS_ANEW)
                .toList();
        if (!clients.isEmpty()) {
            driver.checkChain();
        }
        boolean repairs = driver.lacksObjects();
        Driver.Outcome outcome = driver.round();
        repetitions = 0;
        status.ended(outcome);
        sweeps.afterRound(outcome);
        PointHead head = outcome.catalog().head();
        isIncomplete = !head.unsaved().isEmpty();
        if (head.isComplete() && (repairs || driver.lacksObjects())) {
            return Duration.ZERO; // a repair may need another round, and is checked again for those who wait
        }
        outcome.unreadable().stream().findFirst().ifPresent(fault -> fail(clients, Failures.lasting(fault)));
        if (head.isComplete()) {
            earlier.forEach(waiter -> waiter.saved.complete(outcome.timeMs()));
        } else if (!head.isBacklog()) {
            fail(earlier, Failures.lasting("everything was saved except " + PointChoice.unsavedOf(head)));
        }
        return head.isBacklog() ? Duration.ZERO : interval;
    }

    /** A restore refuses an incomplete restore point by default, so a restart or a stop of the cluster should not leave one. */
    private boolean waitsForLeaders(List<Waiter> earlier) {
        if (!peers.isCluster() || isIncomplete) {
            return false;
        }
        boolean isAwaited = !earlier.stream().allMatch(Waiter::needsComplete);
        if (repetitions == 0 || (!isAwaited && !earlier.isEmpty())) {
            return true;
        }
        Duration patience = isAwaited || peers.areAllNodesActive() ? ELECTION : RESTART;
        return System.nanoTime() - repeatingSinceNanos < patience.toNanos();
    }

    private Duration failed(BrokerException failure, List<Waiter> earlier) {
        if (Failures.isFull(failure) && sweeps.freeRoom()) {
            return Duration.ZERO;
        }
        if (Failures.isDamage(failure)) {
            driver.resign();
        }
        if (Failures.isRepeatable(failure)) {
            repeatingSinceNanos = repetitions == 0 ? System.nanoTime() : repeatingSinceNanos;
            if (++repetitions <= QUICK_REPETITIONS) {
                return REPEAT_AFTER.multipliedBy(repetitions);
            }
        }
        fail(earlier.stream().filter(Waiter::needsComplete).toList(), failure);
        if (!thread.isShutdown()) {
            status.failed(failure);
        }
        if (Failures.isLasting(failure)) {
            fail(earlier, failure);
            return Collections.max(List.of(interval, RECHECK_FAULT_AFTER, backoff.pauseAt(System.nanoTime())));
        }
        boolean isAwaited = !waiting.isEmpty();
        boolean mayPassSoon =
                Failures.isRepeatable(failure) && System.nanoTime() - repeatingSinceNanos < RESTART.toNanos();
        return isAwaited || mayPassSoon || interval.compareTo(RECHECK_FAULT_AFTER) < 0 ? RECHECK_FAULT_AFTER : interval;
    }

    private static void fail(List<Waiter> waiters, BrokerException failure) {
        waiters.forEach(waiter -> waiter.saved.completeExceptionally(failure));
    }
}
