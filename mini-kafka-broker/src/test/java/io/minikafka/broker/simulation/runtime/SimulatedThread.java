package io.minikafka.broker.simulation.runtime;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the place of an event loop, an executor or a plain thread. Its tasks may block. Now and then it stalls, as on a busy machine. */
public final class SimulatedThread extends AbstractScheduledEventExecutor implements EventLoop {
    private static final Logger LOG = LoggerFactory.getLogger(SimulatedThread.class);
    private static final int TASKS_PER_STALL = 400;
    private static final int MAX_STALL_NANOS = 80_000_000;

    private final Scheduler scheduler;
    private final SimulatedProcess process;
    private final Ticker ticker = new SimulatedTicker();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Map<FastThreadLocal<?>, Object> locals = new HashMap<>();
    private final Promise<Void> termination = ImmediateEventExecutor.INSTANCE.newPromise();
    private Wait blocked; // null unless a task is blocked
    private int invokingThreads = 1;
    private boolean shuttingDown;
    private long nextTaskNanos = Scheduler.NEVER;
    private long stalledUntilNanos;

    private record Wait(BooleanSupplier condition, long deadlineNanos, Semaphore resumed) {}

    SimulatedThread(SimulatedProcess process) {
        this.scheduler = process.scheduler();
        this.process = process;
    }

    public void later(long delayMs, Runnable task) {
        schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    /** Has {@link #invokeAll} run so many calls side by side. */
    SimulatedThread invokingWith(int threads) {
        invokingThreads = threads;
        return this;
    }

    SimulatedProcess process() {
        return process;
    }

    Map<FastThreadLocal<?>, Object> locals() {
        return locals;
    }

    long readyAtNanos() {
        if (process.isFrozen()) {
            return Scheduler.NEVER;
        }
        if (blocked != null) {
            return blocked.condition.getAsBoolean() ? 0 : blocked.deadlineNanos;
        }
        return Math.max(stalledUntilNanos, nextTaskNanos);
    }

    Semaphore block(BooleanSupplier condition, long deadlineNanos) {
        blocked = new Wait(condition, deadlineNanos, new Semaphore(0));
        return blocked.resumed;
    }

    /** Returns true if a blocked task continues on its own carrier. The caller must then touch nothing any more. */
    boolean resume() {
        if (blocked == null) {
            return false;
        }
        Semaphore resumed = blocked.resumed;
        blocked = null;
        resumed.release();
        return true;
    }

    void runTask() {
        fetchFromScheduledTaskQueue(tasks);
        if (!tasks.isEmpty()) {
            run(tasks.remove());
        } else if (shuttingDown) {
            run(this::terminate);
        }
        long timerNanos = nextScheduledTaskDeadlineNanos();
        nextTaskNanos = shuttingDown || !tasks.isEmpty() ? 0 : timerNanos < 0 ? Scheduler.NEVER : timerNanos;
        if (process.host() != Network.OUTSIDE && scheduler.random().nextInt(TASKS_PER_STALL) == 0) {
            stalledUntilNanos = scheduler.nowNanos() + scheduler.random().nextInt(MAX_STALL_NANOS);
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException e) {
            // A stopping broker has ended the thread that was to get the result. Netty's loops survive that too.
        } catch (RuntimeException | Error e) {
            if (e instanceof BrokerException failure && failure.code() == ErrorCode.KAFKA_STORAGE_ERROR) {
                LOG.warn("A task has met a faulty disk", e); // as Netty's loops do
            } else {
                scheduler.fail(e);
            }
        }
    }

    private void terminate() {
        process.network().closeChannelsOf(this);
        if (tasks.isEmpty()) {
            scheduler.remove(this::equals);
            cancelScheduledTasks();
            termination.setSuccess(null);
        }
    }

    @Override
    public void execute(Runnable task) {
        if (isTerminated()) {
            throw new RejectedExecutionException("event executor terminated");
        }
        tasks.add(task);
        nextTaskNanos = 0;
    }

    /** Nobody reads the future of a timer, so it would hide an exception of the task. */
    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return super.schedule(() -> run(task), delay, unit);
    }

    @Override
    public <T> List<java.util.concurrent.Future<T>> invokeAll(Collection<? extends Callable<T>> calls) {
        List<FutureTask<T>> results = calls.stream().map(FutureTask<T>::new).toList();
        Queue<Runnable> left = new ArrayDeque<>(results);
        List<Future<?>> ends = new ArrayList<>();
        for (int i = 0; i < Math.min(invokingThreads, results.size()); i++) {
            ends.add(process.spawn(() -> {
                while (!left.isEmpty()) {
                    left.remove().run();
                }
            }));
        }
        scheduler.await(() -> ends.stream().allMatch(Future::isDone));
        return List.copyOf(results);
    }

    @Override
    public Ticker ticker() {
        return ticker;
    }

    @Override
    public boolean inEventLoop(Thread carrier) {
        return scheduler.current() == this;
    }

    @Override
    public EventLoopGroup parent() {
        return this;
    }

    @Override
    public EventLoop next() {
        return this;
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        promise.channel().unsafe().register(this, promise);
        return promise;
    }

    @Override
    @SuppressWarnings("deprecation") // the interface requires it
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        return register(promise);
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        shuttingDown = true;
        nextTaskNanos = 0;
        return termination;
    }

    @Override
    @SuppressWarnings("deprecation") // the interface requires it
    public void shutdown() {
        shutdownGracefully();
    }

    @Override
    public Future<?> terminationFuture() {
        return termination;
    }

    @Override
    public boolean isShuttingDown() {
        return shuttingDown;
    }

    @Override
    public boolean isShutdown() {
        return isTerminated();
    }

    @Override
    public boolean isTerminated() {
        return termination.isDone();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return scheduler.await(this::isTerminated, timeout, unit);
    }

    private final class SimulatedTicker implements Ticker {
        @Override
        public long initialNanoTime() {
            return 0;
        }

        @Override
        public long nanoTime() {
            return scheduler.nowNanos();
        }

        @Override
        public void sleep(long delay, TimeUnit unit) {
            Redirects.sleep(unit, delay);
        }
    }
}
