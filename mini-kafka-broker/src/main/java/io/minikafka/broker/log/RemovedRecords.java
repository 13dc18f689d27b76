package io.minikafka.broker.log;

import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;

/** Recognizes batches that come from the compacted part of another log. */
public final class RemovedRecords {
    private RemovedRecords() {}

    /** Whether any offset from {@code end} up to the last one of {@code batches} has lost its record. */
    public static boolean hasGap(long end, ByteBuffer batches) {
        long expected = end;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            boolean isProducerReset = batch.isControl() && !batch.hasProducerId(); // never had a record
            if (batch.baseOffset() > expected || (batch.recordCount() <= batch.lastOffsetDelta() && !isProducerReset)) {
                return true;
            }
            expected = batch.nextOffset();
        }
        return false;
    }
}
