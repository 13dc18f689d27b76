package io.minikafka.broker.topic;

import io.minikafka.common.IsolationLevel;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Readers that wait for more of a partition: for the high watermark or, with {@code read_committed}, for the last stable offset. An
 * append or a sync wakes them only if their offset has risen. A reader registers first and reads afterwards, and registers again
 * after each wake-up.
 *
 * <p>Threads: any.
 */
final class ReadWaiters {
    private final OfOffset uncommitted;
    private final OfOffset committed;

    private static final class OfOffset {
        final Waiters waiters = new Waiters();
        final LongSupplier offset;

        /** The lowest offset that a waiter has seen. The offset of the last wake-up would not do, because it can fall and rise again. */
        final AtomicLong seen = new AtomicLong(Long.MAX_VALUE);

        OfOffset(LongSupplier offset) {
            this.offset = offset;
        }

        void add(Runnable waiter) {
            waiters.add(waiter);
            seen.accumulateAndGet(offset.getAsLong(), Math::min);
        }

        void wakeIfRisen() {
            if (!waiters.isEmpty() && offset.getAsLong() > seen.get()) {
                wake();
            }
        }

        void wake() {
            seen.set(Long.MAX_VALUE); // first, so that it keeps what a later waiter has seen
            waiters.wake();
        }
    }

    ReadWaiters(LongSupplier highWatermark, LongSupplier stableOffset) {
        this.uncommitted = new OfOffset(highWatermark);
        this.committed = new OfOffset(stableOffset);
    }

    boolean isEmpty() {
        return uncommitted.waiters.isEmpty() && committed.waiters.isEmpty();
    }

    void add(Runnable waiter, IsolationLevel isolation) {
        (isolation == IsolationLevel.READ_COMMITTED ? committed : uncommitted).add(waiter);
    }

    void remove(Runnable waiter) {
        uncommitted.waiters.remove(waiter);
        committed.waiters.remove(waiter);
    }

    /** The high watermark may have risen, or a transaction may have ended. */
    void wake() {
        uncommitted.wakeIfRisen();
        committed.wakeIfRisen();
    }

    /** For every other change, and so whenever an offset may have fallen. */
    void wakeAll() {
        uncommitted.wake();
        committed.wake();
    }
}
