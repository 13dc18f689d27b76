package io.minikafka.producer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that throws instead of blocking the thread that would have to complete it. Its dependent stages do the same. Once their
 * record is done, they may wait for another thread or for another record, so they throw only after {@code delivery.timeout.ms}.
 */
abstract class GuardedFuture<T> extends CompletableFuture<T> {
    private static final String MESSAGE =
            "the producer's thread cannot wait for a record that it has yet to send; use thenCompose or a callback";

    /** The future of the record with which this one began. */
    abstract SendFuture origin();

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
        if (blocksProducer() && !origin().isDone()) {
            throw new TimeoutException(MESSAGE);
        }
        return super.get(timeout, unit);
    }

    @Override
    public final <U> CompletableFuture<U> newIncompleteFuture() {
        return new Stage<>(origin()); // a long chain must not keep its earlier stages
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
