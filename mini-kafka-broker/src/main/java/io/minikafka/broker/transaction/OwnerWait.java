package io.minikafka.broker.transaction;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.overload.Busy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits for one thing after the other, and goes on on the coordinator's owner. On the owner only. */
final class OwnerWait {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TransactionContext context;
    private CoordinatorClock.Timer timer; // null if nothing is waited for
    private Runnable next;

    OwnerWait(TransactionContext context) {
        this.context = context;
    }

    /** Runs {@code task} when the future is done, however it ended. At once if it is done. */
    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    void until(CompletableFuture<?> future, Runnable task) {
        if (future.isDone()) {
            task.run();
            return;
        }
        // The timer goes on if the owner's queue has no room when the future is done.
        after(CHECK_NANOS, () -> until(future, task));
        Runnable waiting = next;
        future.whenComplete((value, failure) -> Busy.offer(context.owner(), () -> {
            if (next == waiting) {
                cancel();
                task.run();
            }
        }));
    }

    void after(long nanos, Runnable task) {
        cancel();
        next = () -> {
            timer = null;
            next = null;
            task.run();
        };
        timer = context.clock().schedule(next, nanos);
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
            next = null;
        }
    }
}
