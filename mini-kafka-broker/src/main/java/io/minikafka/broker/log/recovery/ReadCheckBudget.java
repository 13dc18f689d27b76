package io.minikafka.broker.log.recovery;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how much of what consumers read is checked first. The check runs on the reader's event loop, and takes about 1 ms per MiB. All
 * logs of a broker share one budget.
 *
 * <p>Threads: any. A race lets a few more reads be checked.
 */
public final class ReadCheckBudget {
    private static final int BYTES_PER_SECOND = 4 << 20;

    /** A check counts as at least this much, because it searches the index. */
    private static final int LEAST_BYTES = 8 << 10;

    private final AtomicLong spentBytes = new AtomicLong();
    private volatile long second; // in which they were spent

    int bytesLeft(long nowMs) {
        if (second != nowMs / 1000) {
            second = nowMs / 1000;
            spentBytes.set(0);
        }
        return (int) Math.max(0, BYTES_PER_SECOND - spentBytes.get());
    }

    void spend(int bytes) {
        spentBytes.addAndGet(Math.max(LEAST_BYTES, bytes));
    }
}
