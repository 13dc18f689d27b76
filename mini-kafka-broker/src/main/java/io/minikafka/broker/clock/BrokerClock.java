package io.minikafka.broker.clock;

import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.ThreadFactory;

/**
 * The broker's time. It decides how old records, offsets and producers are, and when retention and compaction run. A
 * test can move it. Since the test cannot move the clients, they have a clock of their own; outside of tests both are
 * the same.
 *
 * <p>Threads: any.
 */
public interface BrokerClock extends TimerClock {
    /** Converts a time of the clients or of the file system into the time of this clock. */
    default long toBrokerTime(long timestampMs) {
        return timestampMs;
    }

    /**
     * The time from which the age of a segment counts, in the time of clients. A timestamp in the future must not keep it forever.
     *
     * @param timestampMs the latest one of its records; negative if they have none
     * @param modifiedMs of its file
     */
    default long newestMs(long timestampMs, long modifiedMs) {
        return timestampMs < 0 ? modifiedMs : Math.min(timestampMs, modifiedMs);
    }

    /** The age at which something expires, if this broker's setting is {@code ownMs}. A cluster may raise it up to Long.MAX_VALUE. */
    default long lifetimeMs(Lifetime kind, long ownMs) {
        return ownMs;
    }

    /** The time of clients, for everything that waits for a client, for example a session. */
    default TimerClock clients() {
        return this;
    }

    /**
     * As {@link TimerClock#nanos} of {@link #clients}, for the session of one client. A test can let this session end
     * early.
     */
    default long nanosOf(String clientId) {
        return nanos();
    }

    /**
     * Creates a thread of the broker, which refuses tasks when {@code maxPendingTasks} wait. A test that moves the clock waits
     * until these threads have done what became due.
     */
    default EventExecutor newThread(ThreadFactory threads, int maxPendingTasks) {
        return new DefaultEventExecutor(null, threads, maxPendingTasks, RejectedExecutionHandlers.reject());
    }

    /** The time of the machine. */
    static BrokerClock system() {
        return SystemClock.INSTANCE;
    }
}
