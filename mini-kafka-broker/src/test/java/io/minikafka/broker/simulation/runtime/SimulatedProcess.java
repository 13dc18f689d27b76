package io.minikafka.broker.simulation.runtime;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.MachineDisk;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Threads and sockets that are frozen or killed together, and their wall clock. */
public final class SimulatedProcess implements BrokerClock {
    private static final long START_MS = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

    private final Scheduler scheduler;
    private final Network network;
    private final int host;
    private final MachineDisk disk; // null outside the brokers
    private Duration clockError = Duration.ZERO;
    private SimulatedThread timers; // null until it is needed
    private boolean frozen;

    /** The process of the clients and the script, on a new network. */
    public SimulatedProcess(Scheduler scheduler) {
        this(scheduler, new Network(scheduler), Network.OUTSIDE, null);
    }

    public SimulatedProcess(Scheduler scheduler, Network network, int host, MachineDisk disk) {
        this.scheduler = scheduler;
        this.network = network;
        this.host = host;
        this.disk = disk;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public Network network() {
        return network;
    }

    public int host() {
        return host;
    }

    public void setClockError(Duration error) {
        clockError = error;
    }

    public boolean isFrozen() {
        return frozen;
    }

    public void freeze() {
        frozen = true;
    }

    public void thaw() {
        frozen = false;
    }

    /** No code of the process runs any more, not even a {@code finally} block. */
    public void kill() {
        freeze();
        scheduler.remove(thread -> thread.process() == this);
        network.release(this);
    }

    /** Runs a task on a thread of its own. The future completes when the task has returned. */
    public Future<?> spawn(Runnable task) {
        SimulatedThread thread = newThread();
        thread.execute(task);
        return thread.shutdownGracefully();
    }

    public SimulatedThread newThread() {
        SimulatedThread thread = new SimulatedThread(this);
        scheduler.add(thread);
        return thread;
    }

    @Override
    public EventExecutor newThread(ThreadFactory threads, int maxPendingTasks) {
        return newThread();
    }

    @Override
    public long millis() {
        return START_MS + scheduler.nowMs() + clockError.toMillis();
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long nanos() {
        return scheduler.nowNanos();
    }

    @Override
    public ScheduledFuture<?> schedule(
            ScheduledExecutorService executor, long delayNanos, long intervalNanos, Runnable task) {
        return executor.scheduleWithFixedDelay(task, delayNanos, intervalNanos, TimeUnit.NANOSECONDS);
    }

    MachineDisk disk() {
        return disk;
    }

    /** The thread for the timeouts of {@code CompletableFuture}. */
    SimulatedThread timers() {
        if (timers == null) {
            timers = newThread();
        }
        return timers;
    }
}
