package io.minikafka.broker.simulation.runtime;

import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs the tasks of a pool on one simulated thread. The superclass passes each {@code execute} and {@code submit} to {@code schedule}. */
final class SimulatedPool extends ScheduledThreadPoolExecutor {
    private final SimulatedThread thread;

    SimulatedPool(SimulatedThread thread) {
        super(0);
        this.thread = thread;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return thread.schedule(task, delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        return thread.schedule(task, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return thread.scheduleAtFixedRate(task, delay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long pause, TimeUnit unit) {
        return thread.scheduleWithFixedDelay(task, delay, pause, unit);
    }
}
