package io.minikafka.broker.coordinator;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.health.PeriodicTasks;
import io.netty.util.concurrent.EventExecutor;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The time for a coordinator, and its only way to wait. Its timers run in the time of clients. */
public final class CoordinatorClock {
    private static final String NAME = "timer of a coordinator";

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorClock.class);

    private final Queue<Due> due = new ArrayDeque<>(); // this and the next fields: on the owner only
    private boolean scheduled; // whether the owner will run them
    private long waitedNanos; // of the timer that runs
    private final BrokerClock clock;
    private final TimerClock timers;
    private final InstantSource ageClock;
    private final EventExecutor owner;

    /**
     * @param ageClock the time by which records expire: a jump of the system clock counts only after it has lasted
     * @param owner the coordinator's thread
     */
    public CoordinatorClock(BrokerClock clock, InstantSource ageClock, EventExecutor owner) {
        this(clock, clock.clients(), ageClock, owner);
    }

    private CoordinatorClock(BrokerClock clock, TimerClock timers, InstantSource ageClock, EventExecutor owner) {
        this.clock = clock;
        this.timers = timers;
        this.ageClock = ageClock;
        this.owner = owner;
    }

    /** The same for what does not wait for a client: its timers run in the time of the broker. */
    public CoordinatorClock ofBroker() {
        return new CoordinatorClock(clock, clock, ageClock, owner);
    }

    /** A task that waits for its time. */
    public interface Timer {
        /** The task does not run any more. No effect if it has run. On the owner only. */
        void cancel();
    }

    /** Never goes back. Only differences have a meaning. */
    public long nanos() {
        return timers.nanos();
    }

    /** The same, for the silence of one client: see {@link BrokerClock#nanosOf}. */
    public long nanosOf(String clientId) {
        return clock.nanosOf(clientId);
    }

    public long epochMillis() {
        return clock.millis();
    }

    public long ageMillis() {
        return ageClock.millis();
    }

    /** What was last used at this time or earlier has expired. See {@link BrokerClock#lifetimeMs}. */
    public long expiredUpToMs(Lifetime kind, long ownLifetimeMs) {
        return ageMillis() - clock.lifetimeMs(kind, ownLifetimeMs);
    }

    /** Runs {@code task} on the coordinator's thread after {@code delayNanos}, and again if it throws. */
    public Timer schedule(Runnable task, long delayNanos) {
        Due timer = new Due(task);
        Future<?> scheduled = schedule(timer, delayNanos);
        return () -> {
            timer.cancelled = true;
            scheduled.cancel(false);
        };
    }

    private Future<?> schedule(Due timer, long delayNanos) {
        return PeriodicTasks.once(timers, NAME, () -> add(timer), owner, delayNanos);
    }

    /** How late a timer runs that was set for this time, apart from the time in which requests had their turn. To be called by it. */
    public long lateNanos(long setForNanos) {
        return nanos() - waitedNanos - setForNanos;
    }

    private static final class Due {
        private final Runnable task;
        private boolean cancelled;
        private long sinceNanos;

        Due(Runnable task) {
            this.task = task;
        }
    }

    private void add(Due timer) {
        timer.sinceNanos = nanos();
        due.add(timer);
        if (!scheduled && !runsLater()) {
            runDue();
        }
    }

    /** Runs timers for a moment. Then requests have their turn: thousands of members may have gone at the same time. */
    private void runDue() {
        scheduled = false;
        long startNanos = System.nanoTime();
        while (!due.isEmpty() && (System.nanoTime() - startNanos < TURN_NANOS || !runsLater())) {
            run(due.remove());
        }
    }

    private void run(Due timer) {
        if (timer.cancelled) {
            return;
        }
        waitedNanos = nanos() - timer.sinceNanos;
        try {
            timer.task.run();
        } catch (Throwable t) { // errors too: memory that ran out is there for the next try
            schedule(timer, RETRY_NANOS);
            LOG.error("A {} failed; it will run again", NAME, t);
        } finally {
            waitedNanos = 0;
        }
    }

    /** Returns false if too many tasks wait, or if there is no memory for one more. */
    private boolean runsLater() {
        scheduled = true;
        try {
            owner.execute(this::runDue);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            scheduled = false;
            return false;
        }
    }
}
