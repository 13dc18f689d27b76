package io.minikafka.broker.http.stream;

import io.minikafka.broker.overload.Budget;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/**
 * Budget: the heap for the batches that all streams hold while their clients read. A batch may have a hundred megabytes. Batches of
 * usual size may exceed the limit, and so may one that is alone.
 *
 * <p>Threads: any.
 */
final class StreamHeap {
    private static final int USUAL_BYTES = 2 << 20;

    private final Budget budget;

    StreamHeap(long limit) {
        this.budget = new Budget(limit);
    }

    /** @throws BrokerException if others hold too much; alone, a batch may have any size */
    void take(int bytes) {
        long before = budget.add(bytes) - bytes;
        if (bytes > USUAL_BYTES && before > 0 && before + bytes > budget.limit()) {
            free(bytes);
            throw BrokerException.ofElement(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "all streams hold batches of " + before + " bytes, and the next one has " + bytes + "; allowed: "
                            + budget.limit() + " bytes, an eighth of the heap; try again later");
        }
    }

    void free(int bytes) {
        budget.add(-bytes);
    }
}
