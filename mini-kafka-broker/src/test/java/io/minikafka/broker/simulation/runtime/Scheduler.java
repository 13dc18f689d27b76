package io.minikafka.broker.simulation.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs the tasks of all simulated threads, one at a time, in an order that the seed chooses. The clock jumps ahead when no task is ready.
 *
 * <p>Threads: a real thread, the carrier, runs one task after another. A task that blocks keeps its carrier, and a new carrier continues
 * until that task can resume.
 */
public final class Scheduler {
    static final long NEVER = Long.MAX_VALUE;

    private static final long STEP_NANOS = 2_000;
    private static final long MAX_STEPS = 20_000_000;

    private static Scheduler active; // static, because a redirected call has no other way to find it

    private final Random random;
    private final List<SimulatedThread> threads = new ArrayList<>();
    private final List<SimulatedThread> ready = new ArrayList<>();
    private final Monitors monitors = new Monitors();
    private final ExecutorService carriers = Executors.newCachedThreadPool(this::newCarrier);
    private final CompletableFuture<Optional<Throwable>> outcome = new CompletableFuture<>();
    private Optional<Throwable> failure = Optional.empty();
    private boolean ended;
    private SimulatedThread current;
    private int carrierCount;
    private long nowNanos;
    private long steps;
    private long trace;

    public Scheduler(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong()); // similar seeds would begin with similar numbers
    }

    static Scheduler active() {
        return active;
    }

    /** Runs until {@code script} returns or something fails, and returns the first failure. */
    public static Optional<Throwable> run(SimulatedProcess process, Runnable script) {
        active = process.scheduler();
        return active.runToEnd(process.newThread(), script);
    }

    private Optional<Throwable> runToEnd(SimulatedThread main, Runnable script) {
        ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
        long startedBefore = jvm.getTotalStartedThreadCount();
        main.execute(() -> {
            script.run();
            ended = true;
        });
        carriers.execute(this::carry);
        Optional<Throwable> result = outcome.join();
        carriers.shutdown();
        long escaped = jvm.getTotalStartedThreadCount() - startedBefore - carrierCount;
        return escaped > 0
                ? Optional.of(new AssertionError(
                        escaped + " real threads escaped the simulation; see CallRewriter", result.orElse(null)))
                : result;
    }

    public Random random() {
        return random;
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The time since the start of the simulation. */
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos);
    }

    /** A hash of the schedule and of all bytes that were sent. */
    public long trace() {
        return trace;
    }

    public SimulatedProcess currentProcess() {
        return current.process();
    }

    /** Ends the simulation after the current task. */
    public void fail(Throwable cause) {
        failure = failure.or(() -> Optional.of(cause));
        ended = true;
    }

    public void sleep(long durationMs) {
        await(() -> false, durationMs, TimeUnit.MILLISECONDS);
    }

    /** Blocks the current simulated thread. The condition is evaluated after every task, so it must be cheap. */
    public void await(BooleanSupplier condition) {
        await(condition, NEVER, TimeUnit.NANOSECONDS);
    }

    /** Returns whether the condition became true before the timeout. */
    public boolean await(BooleanSupplier condition, long timeout, TimeUnit unit) {
        if (!condition.getAsBoolean()) {
            Semaphore resumed = current.block(condition, nowNanos + Math.min(unit.toNanos(timeout), NEVER - nowNanos));
            monitors.holdDuring(() -> {
                carriers.execute(this::carry);
                resumed.acquireUninterruptibly();
            });
        }
        return condition.getAsBoolean();
    }

    /** Returns when the current task can enter the monitor without blocking its carrier. */
    void awaitMonitor(Object monitor) {
        await(() -> monitors.canEnter(monitor));
        monitors.entering(monitor);
    }

    long nowNanos() {
        return nowNanos;
    }

    SimulatedThread current() {
        return current;
    }

    void add(SimulatedThread thread) {
        threads.add(thread);
    }

    void remove(Predicate<SimulatedThread> which) {
        threads.removeIf(which);
    }

    void addToTrace(long value) {
        trace = 31 * trace + value;
    }

    private Thread newCarrier(Runnable task) {
        Thread carrier = new Thread(task, "carrier-" + ++carrierCount);
        carrier.setDaemon(true); // that of a killed thread stays blocked
        return carrier;
    }

    private void carry() {
        try {
            while (!ended) {
                current = next();
                if (current.resume()) {
                    return;
                }
                current.runTask();
            }
        } catch (Throwable t) {
            fail(t);
        }
        outcome.complete(failure);
    }

    private SimulatedThread next() {
        if (++steps > MAX_STEPS) {
            throw new AssertionError("the simulation has not ended after " + MAX_STEPS + " tasks");
        }
        long earliestNanos = NEVER;
        ready.clear();
        for (int i = 0; i < threads.size(); i++) {
            long readyNanos = Math.max(nowNanos, threads.get(i).readyAtNanos());
            if (readyNanos < earliestNanos) {
                earliestNanos = readyNanos;
                ready.clear();
            }
            if (readyNanos == earliestNanos) {
                ready.add(threads.get(i));
            }
        }
        if (earliestNanos == NEVER) {
            throw new AssertionError("all threads wait forever");
        }
        nowNanos = earliestNanos + STEP_NANOS;
        addToTrace(nowNanos + ready.size());
        return oneOf(ready);
    }
}
