package io.minikafka.consumer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future of a {@link TableView}. It and its dependent stages throw instead of blocking the thread that has to complete them. */
final class TableFuture<T> extends CompletableFuture<T> {
    private final Thread reader;
    private final String topic;

    TableFuture(Thread reader, String topic) {
        this.reader = reader;
        this.topic = topic;
    }

    @Override
    public T join() {
        refuseDeadlock();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        refuseDeadlock();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        refuseDeadlock();
        return super.get(timeout, unit);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new TableFuture<>(reader, topic);
    }

    private void refuseDeadlock() {
        if (!isDone() && Thread.currentThread().equals(reader)) {
            throw new IllegalStateException("a callback runs on the thread of the table of topic " + topic
                    + ", so it cannot wait for that table; use thenRun");
        }
    }
}
