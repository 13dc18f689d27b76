package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import java.util.function.LongSupplier;

/**
 * Offload: cooperative yielding for a request with records. The request may do little work inline, on the event loop. If it needs more,
 * it resumes on the thread for offloaded writes, in time slices of some milliseconds.
 *
 * <p>Threads: the one that writes now.
 */
final class WorkBudget {
    /** An element takes as long as so many bytes. */
    private static final int ELEMENT_BYTES = 4 << 10;

    private static final int FEW_ELEMENTS = 16;

    private final LongSupplier nanoTime;
    private final InflateBudget ofRequest;
    private InflateBudget budget;
    private boolean onLoop;
    private long begunNanos;
    private long onLoopBytes;
    private int elements; // on the event loop

    /** {@code ofRequest} limits the whole request. */
    WorkBudget(InflateBudget ofRequest, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.ofRequest = ofRequest;
        this.budget = ofRequest.totalBytes() <= Cost.MAX_INLINE_INFLATED_BYTES
                ? ofRequest
                : new InflateBudget(
                        RecordBatch.DEFAULT_MAX_INFLATED_BYTES, Cost.MAX_INLINE_INFLATED_BYTES, "an event loop");
    }

    /** The request has time again, but what it has decompressed still counts. */
    void begin(WriteOrder.Slice slice) {
        onLoop = slice == WriteOrder.Slice.INLINE;
        onLoopBytes = 0;
        elements = 0;
        if (!onLoop) {
            budget = ofRequest;
            begunNanos = nanoTime.getAsLong();
        }
    }

    /** Whether the event loop has decompressed its part, so that the thread for offloaded writes has to do the rest. */
    boolean isLoopBudgetSpent() {
        return budget != ofRequest && budget.isSpent();
    }

    boolean isOnLoop() {
        return onLoop;
    }

    InflateBudget budget() {
        return budget;
    }

    /**
     * To be called before each element of a request.
     *
     * @param bytes of its batches
     * @throws SlowWriteException if the budget is spent
     */
    void requireTime(int bytes) throws SlowWriteException {
        if (onLoop ? isLongOnLoop(bytes) : nanoTime.getAsLong() - begunNanos > Cost.OFFLOADED_SLICE_NANOS) {
            throw new SlowWriteException();
        }
    }

    /** Each element may need new files, so many of them can take long. Does not read the clock for a few. */
    private boolean isLongOnLoop(int bytes) {
        onLoopBytes += ELEMENT_BYTES + bytes;
        if (++elements % FEW_ELEMENTS != 0) {
            return onLoopBytes > Cost.MAX_INLINE_WRITTEN_BYTES;
        }
        long now = nanoTime.getAsLong();
        begunNanos = elements == FEW_ELEMENTS ? now : begunNanos;
        return onLoopBytes > Cost.MAX_INLINE_WRITTEN_BYTES || now - begunNanos > Cost.MAX_INLINE_WRITE_NANOS;
    }
}
