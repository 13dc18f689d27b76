package io.minikafka.consumer.listener;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the handler once, and decides what a failure leads to. Immutable. */
final class Attempts<K extends @Nullable Object, V extends @Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    /** Passes the records of tasks to the application. */
    interface Call<K extends @Nullable Object, V extends @Nullable Object> {
        void run(List<Task<K, V>> tasks) throws Exception;
    }

    /** Decides about a task that gets no further attempt. */
    interface LastFailure<K extends @Nullable Object, V extends @Nullable Object> {
        Task.Outcome decide(Task<K, V> task, Exception failure) throws Exception;
    }

    private final Buffer<K, V> buffer;
    private final Call<K, V> handler;
    private final Retries retries;
    private final LastFailure<K, V> lastFailure;

    Attempts(Buffer<K, V> buffer, Call<K, V> handler, Retries retries, LastFailure<K, V> lastFailure) {
        this.buffer = buffer;
        this.handler = handler;
        this.retries = retries;
        this.lastFailure = lastFailure;
    }

    /** Throws what must stop the listener. */
    Task.Outcome run(List<Task<K, V>> tasks) throws Exception {
        Task<K, V> first = tasks.get(0);
        if (first.unreadable != null) {
            return lastFailure.decide(first, first.unreadable);
        }
        try {
            handler.run(tasks);
            return Task.Outcome.HANDLED;
        } catch (Exception e) {
            return tasks.size() == 1 ? failed(first, e) : failed(tasks, e);
        }
    }

    private Task.Outcome failed(Task<K, V> task, Exception failure) throws Exception {
        task.reason = failure.toString();
        LOG.warn("attempt {} to handle {} failed: {}", task.failures + 1, task, task.reason);
        if (!buffer.owns(task)) {
            return Task.Outcome.UNFINISHED;
        }
        throwIfInterrupted(failure);
        return retries.follow(task, failure) ? Task.Outcome.RETRY : lastFailure.decide(task, failure);
    }

    /** The failure does not say which record is at fault, so it counts for none. */
    private Task.Outcome failed(List<Task<K, V>> batch, Exception failure) throws Exception {
        LOG.warn("a batch of {} records from {} on failed: {}", batch.size(), batch.get(0), failure.toString());
        if (batch.stream().noneMatch(buffer::owns)) {
            return Task.Outcome.UNFINISHED;
        }
        throwIfInterrupted(failure);
        return Task.Outcome.SPLIT;
    }

    /** An interrupt says nothing about the record, which therefore must not be skipped. */
    private static void throwIfInterrupted(Exception failure) throws Exception {
        if (failure instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }
}
