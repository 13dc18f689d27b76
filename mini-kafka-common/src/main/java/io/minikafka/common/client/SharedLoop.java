package io.minikafka.common.client;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import io.netty.util.concurrent.ThreadPerTaskExecutor;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop that belongs to the holder of a lock instead of to one thread. Netty's {@code ManualIoEventLoop} cannot do this,
 * because its owner is set only once.
 *
 * <p>After {@link #runUntil} the loop's own thread stands by, since the caller usually returns soon. It takes over after {@link
 * #STANDBY_NANOS}, or as soon as a task is submitted or {@link #endStandby} is called.
 *
 * <p>Threads: the holder of {@code state} is on the event loop. The holder of {@code turns} waits in the selector and handles what
 * it finds; it takes {@code state} second, and releases it for the wait. No wakeup is lost, because a thread announces its wait in
 * a volatile field before it checks for work, and other threads publish work before they read that field.
 *
 * <p>Virtual threads never take the lock. With a Netty version before 4.2.7, only the client's thread uses the sockets.
 * If the selector fails or keeps returning early, the loop replaces it and closes its connections, and the client
 * reconnects.
 *
 * <p>The client's thread always creates sockets and TLS engines. A {@code poll} that runs the loop serves all
 * connections, so it can run steps of a TLS handshake or a SCRAM login.
 */
final class SharedLoop extends SingleThreadIoEventLoop implements ClientLoop {
    private static final Logger LOG = LoggerFactory.getLogger(SharedLoop.class);
    private static final long STANDBY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** A selector counts in milliseconds, so it would prolong a shorter wait too much. */
    private static final long MIN_WAIT_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    /** The longest wait while callers run tasks. The timer of a request is no shorter, so it need not end the wait. */
    private static final long SHORT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LONG_WAIT_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long MAX_TASKS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SharedSelector selector;
    private final Queue<Runnable> tasks;
    private final long standbyNanos;
    private final ReentrantLock turns = new ReentrantLock();
    private final ReentrantLock state = new ReentrantLock(); // guards the channels, the timers and the plain fields

    private final Queue<Runnable> followUps = new ArrayDeque<>(); // what the task of tryRun has submitted
    private final Queue<Runnable> ownActions = new ConcurrentLinkedQueue<>();
    private boolean collectsFollowUps;
    private long selectEndNanos;
    private long shortWaitsEndNanos = System.nanoTime();

    private volatile Thread holder; // of state, which writes it
    private volatile Thread ownThread; // written by itself; null before it runs and once it shuts down
    private volatile boolean standsBy; // written by the own thread
    private volatile boolean parksWithoutTimeout; // written by the own thread
    private volatile boolean callerRuns; // written by the caller of runUntil
    private volatile long standbyEndNanos = System.nanoTime(); // written by the caller of runUntil

    private SharedLoop(String threadName, long standbyNanos, SharedSelector.Select select, Queue<Runnable> tasks) {
        super(
                null,
                new ThreadPerTaskExecutor(new DefaultThreadFactory(threadName, true)),
                loop -> SharedSelector.open(select, ((SharedLoop) loop)::onSubmitted),
                tasks,
                new ConcurrentLinkedQueue<>(),
                RejectedExecutionHandlers.reject());
        this.selector = (SharedSelector) ioHandler();
        this.tasks = tasks;
        this.standbyNanos = standbyNanos;
    }

    static ClientLoop start(String threadName) {
        return start(threadName, STANDBY_NANOS, SharedSelector::selectKeys);
    }

    static ClientLoop start(String threadName, long standbyNanos, SharedSelector.Select select) {
        SharedLoop loop = new SharedLoop(threadName, standbyNanos, select, new ConcurrentLinkedQueue<>());
        loop.execute(() -> {}); // starts the thread
        return loop;
    }

    @Override
    public EventLoop eventLoop() {
        return this;
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return thread == holder;
    }

    @Override
    public void execute(Runnable task) {
        if (inEventLoop() && collectsFollowUps) {
            followUps.add(task);
        } else {
            super.execute(task);
        }
    }

    @Override
    public boolean tryRun(Runnable task) {
        if (holder != null || !acceptsCaller() || !state.tryLock()) {
            return false;
        }
        holder = Thread.currentThread();
        boolean wakes = false;
        try {
            if (hasWork()) {
                return false;
            }
            collectsFollowUps = true;
            safeExecute(task);
            collectsFollowUps = false; // further tasks are queued, which bounds the caller's work
            runAll(followUps);
            long timerNanos = untilTimerNanos();
            long nowNanos = System.nanoTime();
            shortWaitsEndNanos = nowNanos + SHORT_WAIT_NANOS;
            wakes = timerNanos < selectEndNanos - nowNanos;
            return true;
        } finally {
            collectsFollowUps = false;
            unlockState();
            if (hasWork()) {
                onSubmitted();
            } else if (wakes) {
                selector.endSelect();
            }
        }
    }

    @Override
    public void onOwnThread(Runnable action) {
        assert inEventLoop();
        if (super.inEventLoop(Thread.currentThread())) {
            action.run();
        } else {
            ownActions.add(action);
        }
    }

    @Override
    public void runUntil(BooleanSupplier done, long timeoutNanos) {
        if (timeoutNanos < MIN_WAIT_NANOS || !acceptsCaller() || needsOwnThread()) {
            return;
        }
        long startNanos = System.nanoTime();
        callerRuns = true;
        selector.endSelect();
        turns.lock();
        try {
            if (ownThread != null) {
                runTurns(done, startNanos, timeoutNanos);
            }
        } finally {
            turns.unlock();
            standbyEndNanos = System.nanoTime() + standbyNanos;
            callerRuns = false;
            if (parksWithoutTimeout || hasWork()) {
                LockSupport.unpark(ownThread);
            }
        }
    }

    private void runTurns(BooleanSupplier done, long startNanos, long timeoutNanos) {
        lockState();
        try {
            long leftNanos = timeoutNanos;
            runAllTasks(MAX_TASKS_NANOS);
            do { // at least one turn, or frequent calls could keep the timers from running
                select(done, leftNanos);
                runIo();
                runAllTasks(MAX_TASKS_NANOS);
                leftNanos = timeoutNanos - (System.nanoTime() - startNanos);
            } while (!done.getAsBoolean()
                    && leftNanos > 0
                    && !Thread.currentThread().isInterrupted()
                    && !needsOwnThread());
        } finally {
            unlockState();
        }
    }

    @Override
    public boolean tryDefer(Runnable task) {
        if (!standsBy) {
            return false;
        }
        lazyExecute(task);
        if (!standsBy) { // the own thread has taken over meanwhile, and may have missed the task
            onSubmitted();
        }
        return true;
    }

    @Override
    public void endStandby() {
        long nowNanos = System.nanoTime();
        if (standbyEndNanos - nowNanos > 0) {
            standbyEndNanos = nowNanos;
            LockSupport.unpark(ownThread);
        }
    }

    @Override
    public void wakeCaller() {
        if (callerRuns) {
            selector.endSelect();
        }
    }

    @Override
    public void stop() {
        var ended = shutdownGracefully(0, 5, TimeUnit.SECONDS);
        if (!inEventLoop()) {
            ended.awaitUninterruptibly(10, TimeUnit.SECONDS);
        }
    }

    /** The own thread keeps {@code state} when it returns, because Netty then finishes the shutdown on it. */
    @Override
    protected void run() {
        BooleanSupplier callerWaits = () -> callerRuns;
        turns.lock();
        lockState();
        ownThread = Thread.currentThread();
        try {
            do {
                if (callerRuns) {
                    standBy();
                }
                runOwnTurn(callerWaits);
            } while (!confirmShutdown());
        } finally {
            ownThread = null;
            turns.unlock();
            selector.prepareToDestroy(); // the last task may have begun the shutdown
        }
    }

    /** Survives every failure, because nothing else would complete the client's futures. */
    private void runOwnTurn(BooleanSupplier callerWaits) {
        try {
            Thread.interrupted(); // a callback may have set the status, which would end every wait
            select(callerWaits, LONG_WAIT_NANOS);
            runAll(ownActions);
            runIo();
            if (isShuttingDown()) {
                selector.prepareToDestroy();
            }
            runAllTasks(MAX_TASKS_NANOS);
        } catch (RuntimeException | Error e) {
            LockSupport.parkNanos(SharedSelector.FAILURE_PAUSE_NANOS);
            LOG.warn("the event loop continues after an unexpected failure", e);
        }
    }

    private void select(BooleanSupplier done, long maxNanos) {
        long nowNanos = System.nanoTime();
        long limitNanos = nowNanos - shortWaitsEndNanos < 0 ? SHORT_WAIT_NANOS : LONG_WAIT_NANOS;
        long waitNanos = Math.min(untilTimerNanos(), Math.min(maxNanos, limitNanos));
        selectEndNanos = nowNanos + waitNanos;
        selector.beginSelect();
        unlockState();
        try {
            selector.select(hasWork() || done.getAsBoolean() ? 0 : waitNanos);
        } finally {
            lockState();
        }
    }

    /** Leaves the loop to the caller of {@link #runUntil}, until that stays away or there is work during its absence. */
    private void standBy() {
        standsBy = true;
        unlockState();
        turns.unlock();
        while (true) {
            Thread.interrupted();
            boolean attended = callerRuns;
            long leftNanos = standbyEndNanos - System.nanoTime();
            if (!attended && (leftNanos <= 0 || hasWork())) {
                if (turns.tryLock()) { // fails only if the caller has just returned
                    break;
                }
            } else if (leftNanos > 0) {
                LockSupport.parkNanos(this, leftNanos);
            } else {
                parksWithoutTimeout = true;
                if (callerRuns) {
                    LockSupport.park(this);
                }
                parksWithoutTimeout = false;
            }
        }
        standsBy = false;
        lockState();
    }

    /** The holder of {@code state} wakes nobody, because it checks for work after it releases the lock. */
    private void onSubmitted() {
        if (!inEventLoop()) {
            selector.endSelect();
            if (standsBy && !callerRuns) {
                LockSupport.unpark(ownThread);
            }
        }
    }

    /** A virtual thread would block its carrier in the selector, and would fill thread-local caches for a single use. */
    private boolean acceptsCaller() {
        return ownThread != null && !Thread.currentThread().getClass().getName().endsWith("VirtualThread");
    }

    private boolean hasWork() {
        return !tasks.isEmpty() || needsOwnThread();
    }

    private boolean needsOwnThread() {
        return !ownActions.isEmpty() || isShuttingDown();
    }

    private long untilTimerNanos() {
        long nanos = nextScheduledTaskNano();
        return nanos < 0 ? Long.MAX_VALUE : nanos;
    }

    private void lockState() {
        state.lock();
        holder = Thread.currentThread();
    }

    private void unlockState() {
        holder = null;
        state.unlock();
    }

    private static void runAll(Queue<Runnable> queue) {
        for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
            safeExecute(task);
        }
    }
}
