package io.minikafka.broker.topic;

import java.util.concurrent.CompletableFuture;

/** A reader thread is bringing the wanted records from the disk into the page cache. */
public final class NotCachedException extends NotLocalException {
    private static final long serialVersionUID = 1L;

    private final int estimatedBytes;

    NotCachedException(String message, CompletableFuture<Void> retry, int estimatedBytes) {
        super(message, retry);
        this.estimatedBytes = estimatedBytes;
    }

    /** About how much the read will get. */
    public int estimatedBytes() {
        return estimatedBytes;
    }
}
