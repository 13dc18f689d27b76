package io.minikafka.broker.topic;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;

/**
 * The wanted records are in the bucket, or {@linkplain NotCachedException on the disk}, and have not arrived yet. Readers treat it as "nothing yet", never as a gap, and try again when
 * the partition wakes its waiters or when {@link #retry} completes. If it reaches a client, it is a retriable error.
 */
public sealed class NotLocalException extends BrokerException permits NotCachedException {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<Void> retry;

    public NotLocalException(String message, CompletableFuture<Void> retry) {
        super(ErrorCode.OFFSET_NOT_AVAILABLE, message);
        this.retry = retry;
    }

    /** Completes when something has arrived; for the bucket, after about a second at the latest. It never fails. */
    public CompletableFuture<Void> retry() {
        return retry;
    }

    /** One fetch may throw it for a thousand partitions. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
