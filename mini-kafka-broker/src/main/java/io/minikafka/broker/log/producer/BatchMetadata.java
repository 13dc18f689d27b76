package io.minikafka.broker.log.producer;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;

/**
 * What the log remembers of an idempotent producer's batch, to recognize a retry and answer it.
 *
 * @param offsetDelta the number of records minus one
 * @param appendedMs when the batch was appended, or a later time if that is not known
 * @param timestampType whether the timestamps are the producer's or the broker's
 */
record BatchMetadata(
        long producerId,
        short epoch,
        int lastSequence,
        long lastOffset,
        int offsetDelta,
        long appendedMs,
        TimestampType timestampType) {

    /** For a batch with a producer id that was appended at {@code nowMs} or before. */
    static BatchMetadata of(RecordBatch batch, long nowMs) {
        return new BatchMetadata(
                batch.producerId(),
                batch.producerEpoch(),
                batch.lastSequence(),
                batch.lastOffset(),
                batch.lastOffsetDelta(),
                appendedMs(batch.timestampType(), batch.maxTimestamp(), nowMs),
                batch.timestampType());
    }

    /** For the current batch of {@code walker}, which has a producer id and was appended at {@code nowMs} or before. */
    static BatchMetadata at(BatchWalker walker, long nowMs) {
        int offsetDelta = (int) (walker.lastOffset() - walker.baseOffset());
        return new BatchMetadata(
                walker.producerId(),
                walker.producerEpoch(),
                (walker.baseSequence() + offsetDelta) & Integer.MAX_VALUE,
                walker.lastOffset(),
                offsetDelta,
                appendedMs(walker.timestampType(), walker.maxTimestamp(), nowMs),
                walker.timestampType());
    }

    /** Uses no producer timestamp: old records may have been imported just now. */
    private static long appendedMs(TimestampType type, long maxTimestamp, long nowMs) {
        return type == TimestampType.LOG_APPEND_TIME ? maxTimestamp : nowMs;
    }

    int baseSequence() {
        return (lastSequence - offsetDelta) & Integer.MAX_VALUE;
    }

    boolean isRepeatedBy(RecordBatch batch) {
        return batch.producerId() == producerId
                && batch.producerEpoch() == epoch
                && batch.lastSequence() == lastSequence
                && batch.baseSequence() == baseSequence();
    }

    /** The answer to a retry of this batch. */
    AppendResult asDuplicate() {
        long logAppendTimeMs = timestampType == TimestampType.LOG_APPEND_TIME ? appendedMs : -1;
        return new AppendResult(lastOffset - offsetDelta, lastOffset, logAppendTimeMs, true);
    }
}
