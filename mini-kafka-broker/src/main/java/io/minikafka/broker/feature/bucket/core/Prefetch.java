package io.minikafka.broker.feature.bucket.core;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Applies a slow function to the elements of an iterator, a few at a time, and returns the results in order. Threads: one. */
final class Prefetch<E, R> implements Iterator<R> {
    private final Iterator<E> elements;
    private final Function<E, R> download;
    private final Executor executor;
    private final Queue<CompletableFuture<R>> begun = new ArrayDeque<>();

    Prefetch(Iterator<E> elements, Function<E, R> download, Executor executor) {
        this.elements = elements;
        this.download = download;
        this.executor = executor;
    }

    @Override
    public boolean hasNext() {
        return !begun.isEmpty() || elements.hasNext();
    }

    @Override
    public R next() {
        while (begun.size() < BackupLimits.PARALLEL_REQUESTS && elements.hasNext()) {
            E element = elements.next();
            begun.add(CompletableFuture.supplyAsync(() -> download.apply(element), executor));
        }
        return Failures.await(begun.remove());
    }
}
