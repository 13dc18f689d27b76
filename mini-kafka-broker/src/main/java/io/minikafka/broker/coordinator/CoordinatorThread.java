package io.minikafka.broker.coordinator;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks of a coordinator on its owner, and completes their futures there.
 *
 * <p>Threads: any may call. A task that the owner's queue has no room for fails with COORDINATOR_NOT_AVAILABLE.
 */
final class CoordinatorThread {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorThread.class);
    static final CompletableFuture<Void> SETTLED = CompletableFuture.completedFuture(null);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final String name;
    private final EventExecutor owner;

    /** @param name of the coordinator, for messages */
    CoordinatorThread(String name, EventExecutor owner) {
        this.name = name;
        this.owner = owner;
    }

    /**
     * A task whose result is not ready at once, or not yet safe to tell.
     *
     * @param settled completes when all that was written for the result is as safe as it has to be; on any thread
     */
    record Answer<T>(CompletableFuture<T> result, Supplier<CompletableFuture<Void>> settled) {
        /** For a result for which nothing was written. */
        static <T> Answer<T> settled(CompletableFuture<T> result) {
            return new Answer<>(result, () -> SETTLED);
        }
    }

    /**
     * For news that nobody sends twice, such as an election: the caller waits while the owner's queue is full. So the news keep
     * their order.
     */
    Executor insisting(Executor turns) {
        return task -> {
            while (true) {
                try {
                    turns.execute(task);
                    return;
                } catch (RejectedExecutionException e) {
                    if (owner.isShuttingDown()) {
                        throw e;
                    }
                    if (owner.inEventLoop()) {
                        task.run();
                        return;
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        };
    }

    <T> CompletableFuture<T> call(Supplier<T> task) {
        return call(owner, task);
    }

    <T> CompletableFuture<T> call(Executor turns, Supplier<T> task) {
        return serve(turns, () -> Answer.settled(CompletableFuture.completedFuture(task.get())));
    }

    /** @param turns run the task on the owner */
    <T> CompletableFuture<T> serve(Executor turns, Supplier<Answer<T>> task) {
        return serve(turns, task, () -> {});
    }

    /** @param after runs on the owner when the answer has been given */
    <T> CompletableFuture<T> serve(Executor turns, Supplier<Answer<T>> task, Runnable after) {
        CompletableFuture<T> future = new CompletableFuture<>();
        attempt(new Call<>(turns, task, owner, after, future), true);
        return future;
    }

    /** The same, but the future completes on the thread that settles the log, which saves a hand-off to the owner. */
    <T> CompletableFuture<T> callAndRelease(Executor turns, Supplier<Answer<T>> task) {
        CompletableFuture<T> future = new CompletableFuture<>();
        attempt(new Call<>(turns, task, Runnable::run, () -> {}, future), true);
        return future;
    }

    /** @param completer completes the future if it had to wait for the log */
    private record Call<T>(
            Executor turns,
            Supplier<Answer<T>> task,
            Executor completer,
            Runnable after,
            CompletableFuture<T> future) {}

    private <T> void attempt(Call<T> call, boolean isFirst) {
        run(call.turns, call.future, () -> {
            Answer<T> answer = answer(call.task);
            answer.result().whenComplete((result, failure) -> {
                if (isFirst && failure instanceof NotYetException notYet) {
                    notYet.awaited().whenComplete((done, failed) -> attempt(call, false));
                    return;
                }
                CompletableFuture<Void> settled = failure == null ? Futures.guarded(answer.settled()) : SETTLED;
                Runnable finish = () -> {
                    complete(call.future, result, failure, settled);
                    call.after.run();
                };
                if (settled.isDone()) {
                    finish.run();
                } else {
                    settled.whenComplete((nothing, notSettled) -> run(call.completer, call.future, finish));
                }
            });
        });
    }

    private <T> Answer<T> answer(Supplier<Answer<T>> task) {
        try {
            return task.get();
        } catch (BrokerException e) {
            return Answer.settled(CompletableFuture.failedFuture(e));
        } catch (RuntimeException | Error e) {
            LOG.error("a bug in the {}; the state is as it was before the request", name, e);
            return Answer.settled(CompletableFuture.failedFuture(e));
        }
    }

    private static <T> void complete(
            CompletableFuture<T> future, T result, Throwable failure, CompletableFuture<Void> settled) {
        if (failure != null) {
            future.completeExceptionally(failure);
            return;
        }
        settled.whenComplete((nothing, notSettled) -> Futures.complete(future, result, notSettled));
    }

    private void run(Executor turns, CompletableFuture<?> future, Runnable task) {
        try {
            turns.execute(task);
        } catch (RejectedExecutionException e) {
            future.completeExceptionally(busy(name, e));
        }
    }

    static BrokerException busy(String name, RejectedExecutionException e) {
        return new BrokerException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "the " + name + " is busy or closing", e);
    }
}
