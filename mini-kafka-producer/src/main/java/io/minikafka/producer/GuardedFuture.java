package io.minikafka.producer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A future that throws instead of blocking the thread that would have to complete it. Its dependent stages do the same. Once their
 * record is done, they may wait for another thread or for another record, so they throw only after {@code delivery.timeout.ms}.
 *
 * <p>The methods that show a failure mark the record as observed. A stage such as {@code thenAccept} only passes the failure on.
 */
abstract class GuardedFuture<T> extends CompletableFuture<T> {
    private static final String MESSAGE =
            "the producer's thread cannot wait for a record that it has yet to send; use thenCompose or a callback";

    /** The future of the record with which this one began. */
    abstract SendFuture origin();

    @Override
    public final T join() {
        refuseDeadlock();
        origin().observed = true;
        noteBlocking();
        return super.join();
    }

    @Override
    public final T get() throws InterruptedException, ExecutionException {
        refuseDeadlock();
        noteBlocking();
        try {
            return super.get();
        } catch (ExecutionException e) {
            throw observing(e);
        }
    }

    /** Throws immediately what it would throw after the timeout. */
    @Override
    public final T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (blocksProducer() && !origin().isDone()) {
            throw new TimeoutException(MESSAGE);
        }
        noteBlocking();
        try {
            return super.get(timeout, unit);
        } catch (ExecutionException e) {
            throw observing(e);
        }
    }

    @Override
    public final T getNow(T valueIfAbsent) {
        return isDone() ? join() : valueIfAbsent;
    }

    @Override
    public final boolean isCompletedExceptionally() {
        return super.isCompletedExceptionally() && observing(true);
    }

    @Override
    public final CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        return observing(super.whenComplete(action));
    }

    @Override
    public final CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action) {
        return observing(super.whenCompleteAsync(action));
    }

    @Override
    public final CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action, Executor on) {
        return observing(super.whenCompleteAsync(action, on));
    }

    @Override
    public final <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> function) {
        return observing(super.handle(function));
    }

    @Override
    public final <U> CompletableFuture<U> handleAsync(BiFunction<? super T, Throwable, ? extends U> function) {
        return observing(super.handleAsync(function));
    }

    @Override
    public final <U> CompletableFuture<U> handleAsync(
            BiFunction<? super T, Throwable, ? extends U> function, Executor on) {
        return observing(super.handleAsync(function, on));
    }

    @Override
    public final CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> function) {
        return observing(super.exceptionally(function));
    }

    @Override
    public final <U> CompletableFuture<U> newIncompleteFuture() {
        origin().hasStages = true;
        return new Stage<>(origin()); // a long chain must not keep its earlier stages
    }

    private <R> R observing(R result) {
        origin().observed = true;
        return result;
    }

    private void noteBlocking() {
        if (!isDone()) {
            origin().block();
        }
    }

    private boolean blocksProducer() {
        ProducerThread thread = origin().thread();
        return !isDone() && thread != null && thread.isCurrent();
    }

    private void refuseDeadlock() {
        if (!blocksProducer()) {
            return;
        }
        if (!origin().isDone()) {
            throw new IllegalStateException(MESSAGE);
        }
        long timeoutMs = origin().thread().deliveryTimeoutMs;
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        var unused = whenComplete((result, failure) -> ended.complete(true));
        if (!ended.completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS).join()) {
            throw new IllegalStateException(
                    "a stage has not completed within " + timeoutMs + " ms (delivery.timeout.ms); " + MESSAGE);
        }
    }

    private static final class Stage<T> extends GuardedFuture<T> {
        private final SendFuture origin;

        Stage(SendFuture origin) {
            this.origin = origin;
        }

        @Override
        SendFuture origin() {
            return origin;
        }
    }
}
