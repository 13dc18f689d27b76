package io.minikafka.consumer.listener;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lock of the buffer, and the waits for its changes. Takers wait as in the leader/followers pattern: a change wakes at most one
 * of them, and only one waits for the time of the next task.
 *
 * <p>Threads: any.
 */
final class Monitor {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition takeable = lock.newCondition();
    private final Condition changed = lock.newCondition();
    private final LongSupplier nanosToNext;
    private final Runnable needsTaker;
    private @Nullable Thread leader;
    private long leaderEndNanos;

    /**
     * Both are called with the lock.
     *
     * @param nanosToNext has the values of {@link Schedule#nanosToNext}
     * @param needsTaker runs whenever a waiting taker would be woken
     */
    Monitor(LongSupplier nanosToNext, Runnable needsTaker) {
        this.needsTaker = needsTaker;
        this.nanosToNext = nanosToNext;
    }

    <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    void change(Runnable action) {
        lock.lock();
        try {
            action.run();
            signalTaker();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the next task is due, and then runs {@code take} with the lock. If that returns null, it waits again. */
    <T> T whenTakeable(Supplier<@Nullable T> take) {
        return locked(() -> {
            T taken = null;
            while (taken == null) {
                long nanos = nanosToNext.getAsLong();
                if (nanos <= 0) {
                    taken = take.get();
                } else if (needsLeader(nanos)) {
                    lead(nanos);
                } else {
                    takeable.awaitUninterruptibly();
                }
            }
            signalTaker();
            return taken;
        });
    }

    /** Returns whether the condition is reached. An interrupt ends the wait, and stays set. */
    boolean await(BooleanSupplier reached, Duration timeout) {
        return locked(() -> {
            try {
                long leftNanos = timeout.toNanos();
                while (leftNanos > 0 && !reached.getAsBoolean()) {
                    leftNanos = changed.awaitNanos(leftNanos);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return reached.getAsBoolean();
        });
    }

    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    private void lead(long nanos) {
        leader = Thread.currentThread();
        leaderEndNanos = System.nanoTime() + nanos;
        try {
            var unused = takeable.awaitNanos(nanos);
        } catch (InterruptedException e) {
            // a handler has left the flag set, which means nothing for the next task
        } finally {
            if (Thread.currentThread().equals(leader)) {
                leader = null;
            }
        }
    }

    private boolean needsLeader(long nanos) {
        long slackNanos = 1_000_000; // the time of the same task is computed a little differently each time
        return nanos != Schedule.NEVER && (leader == null || nanos + slackNanos < leaderEndNanos - System.nanoTime());
    }

    private void signalTaker() {
        long nanos = nanosToNext.getAsLong();
        if (nanos <= 0 || needsLeader(nanos)) {
            takeable.signal();
            needsTaker.run();
        }
    }
}
