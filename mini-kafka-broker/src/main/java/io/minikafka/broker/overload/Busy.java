package io.minikafka.broker.overload;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** What happens when the queue of a thread is full or closed. A client that is refused for this may try again. */
public final class Busy {
    private Busy() {}

    /** {@code what} is the work that has filled the queue, such as "deletions". */
    public static BrokerException with(String what, Throwable cause) {
        return new BrokerException(
                ErrorCode.COORDINATOR_NOT_AVAILABLE, "too many " + what + " at once, or the broker stops", cause);
    }

    /** Queues the task for the thread. Returns false if the thread rejects it. */
    public static boolean offer(Executor thread, Runnable task) {
        try {
            thread.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Runs the task on the thread. If the thread rejects it, the future fails with this refusal. */
    public static <T> CompletableFuture<T> supplyOrRefuse(String what, Supplier<T> task, Executor thread) {
        try {
            return CompletableFuture.supplyAsync(task, thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(with(what, e));
        }
    }
}
