package io.minikafka.producer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that throws instead of blocking the thread that would have to complete it. Its dependent stages do the same. */
abstract class GuardedFuture<T> extends CompletableFuture<T> {
    private static final String MESSAGE =
            "the producer's thread cannot wait for a record that it has yet to send; use thenCompose or a callback";

    /** Whether the record is not done, and only the calling thread can change that. */
    abstract boolean needsCallersThread();

    @Override
    public final T join() {
        refuseDeadlock();
        return super.join();
    }

    @Override
    public final T get() throws InterruptedException, ExecutionException {
        refuseDeadlock();
        return super.get();
    }

    /** Throws immediately what it would throw after the timeout. */
    @Override
    public final T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!isDone() && needsCallersThread()) {
            throw new TimeoutException(MESSAGE);
        }
        return super.get(timeout, unit);
    }

    private void refuseDeadlock() {
        if (!isDone() && needsCallersThread()) {
            throw new IllegalStateException(MESSAGE);
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new Stage<>(this);
    }

    private static final class Stage<T> extends GuardedFuture<T> {
        private final GuardedFuture<?> send;

        Stage(GuardedFuture<?> send) {
            this.send = send;
        }

        @Override
        boolean needsCallersThread() {
            return send.needsCallersThread();
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new Stage<>(send); // a long chain must not keep its earlier stages
        }
    }
}
