package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;

/**
 * Batches of a local log whose checksums are valid.
 *
 * @param endOffset the offset after the last batch
 */
record Batches(ByteBuffer bytes, long firstOffset, long endOffset, int lastEpoch, long lastCrc, long maxTimestamp) {

    /**
     * Returns the batches before the first damaged one. Their offsets have to rise, and to lie between {@code from} and {@code upTo},
     * because no checksum covers them.
     *
     * @throws BrokerException if the first batch is damaged
     */
    static Batches check(ByteBuffer read, long from, long upTo) {
        RecordBatch last = null;
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        for (RecordBatch batch : RecordBatches.in(read)) {
            boolean follows = last == null ? batch.nextOffset() > from : batch.baseOffset() >= last.nextOffset();
            if (!follows || batch.nextOffset() > upTo || !batch.isCrcValid()) {
                break;
            }
            last = batch;
            maxTimestamp = Math.max(maxTimestamp, batch.latestRecordTime());
        }
        if (last == null) {
            throw new BrokerException(ErrorCode.CORRUPT_MESSAGE, "the batch at offset " + from + " is damaged on disk");
        }
        return new Batches(
                read.duplicate().limit(last.position() + last.sizeInBytes()),
                RecordBatch.at(read, read.position()).baseOffset(),
                last.nextOffset(),
                last.partitionLeaderEpoch(),
                last.crc(),
                maxTimestamp);
    }

    int size() {
        return bytes.remaining();
    }
}
