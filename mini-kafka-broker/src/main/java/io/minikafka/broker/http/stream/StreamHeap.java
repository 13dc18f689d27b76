package io.minikafka.broker.http.stream;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap for the batches that all streams hold while their clients read. A batch may have a hundred megabytes. Those of
 * usual size are never refused.
 *
 * <p>Threads: any.
 */
final class StreamHeap {
    private static final int USUAL_BYTES = 2 << 20;

    private final long limit;
    private final AtomicLong held = new AtomicLong();

    StreamHeap(long limit) {
        this.limit = limit;
    }

    /** @throws BrokerException if others hold too much; alone, a batch may have any size */
    void take(int bytes) {
        long before = held.getAndAdd(bytes);
        if (bytes > USUAL_BYTES && before > 0 && before + bytes > limit) {
            free(bytes);
            throw BrokerException.ofElement(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "all streams hold batches of " + before + " bytes, and the next one has " + bytes + "; allowed: "
                            + limit + " bytes, a quarter of the heap; try again later");
        }
    }

    void free(int bytes) {
        held.addAndGet(-bytes);
    }
}
