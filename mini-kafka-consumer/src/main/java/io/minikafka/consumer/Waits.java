package io.minikafka.consumer;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Lets the polling thread wait for the event loop. It runs the tasks of the mailbox meanwhile. */
final class Waits {
    enum Wakeup {
        THROWN,
        /** A wakeup is kept for the next call that allows it. */
        KEPT
    }

    private final Mailbox mailbox;
    private final PollActivity activity;
    private final LongSupplier nanoClock;
    private boolean awaitedCall;
    private boolean ignoresWakeups;

    Waits(Mailbox mailbox, PollActivity activity, LongSupplier nanoClock) {
        this.mailbox = mailbox;
        this.activity = activity;
        this.nanoClock = nanoClock;
    }

    /** For any thread: ends the current or the next wait, so that its condition is checked again. */
    void signal() {
        mailbox.signal();
    }

    /** The application has called {@code poll}. */
    void pollBegins() {
        activity.busy();
    }

    /** Waits for a message inside {@code poll}. This does not count as processing time. */
    void forMessages(long nanos) {
        activity.waiting();
        try {
            mailbox.await(nanos, true);
        } finally {
            activity.busy();
        }
    }

    /** As {@link #forMessages}, but the polling thread reads the responses itself if it can. */
    void runningLoop(long nanos) {
        activity.waiting();
        try {
            mailbox.awaitRunningLoop(nanos);
        } finally {
            activity.busy();
        }
    }

    /** Whether {@link #await} was called since the last call of this method. */
    boolean takeAwaitedCall() {
        boolean awaited = awaitedCall;
        awaitedCall = false;
        return awaited;
    }

    /** For a consumer that closes: a wakeup that was meant for its last poll must not end its last commit. */
    void ignoreWakeups() {
        ignoresWakeups = true;
    }

    /** Keeps the thread's interrupt flag. */
    static void throwIfInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptException(new InterruptedException());
        }
    }

    long nowNanos() {
        return nanoClock.getAsLong();
    }

    long deadline(Duration timeout) {
        return nowNanos() + Math.min(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.DAYS.toNanos(365));
    }

    /**
     * Waits for the future's value and throws its exception.
     *
     * @param what names the operation in the message of a timeout
     */
    <T> T await(CompletableFuture<T> future, String what, Duration timeout, Wakeup wakeup) {
        throwIfInterrupted();
        if (wakeup == Wakeup.THROWN && !ignoresWakeups) {
            mailbox.throwIfWoken();
        }
        awaitedCall = true;
        future.whenComplete((value, failure) -> mailbox.signal());
        until(future::isDone, what, timeout, wakeup);
        return Futures.join(future);
    }

    /** Waits until the condition is true. A task or signal of the mailbox must change it. */
    void until(BooleanSupplier condition, String what, Duration timeout, Wakeup wakeup) {
        long deadline = deadline(timeout);
        mailbox.runTasks();
        while (!condition.getAsBoolean()) {
            long left = deadline - nowNanos();
            if (left <= 0) {
                throw new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT, what + " took longer than " + timeout.toMillis() + " ms");
            }
            mailbox.await(left, wakeup == Wakeup.THROWN && !ignoresWakeups);
            mailbox.runTasks();
        }
    }
}
