package io.minikafka.broker.log.producer;

import io.minikafka.common.record.RecordBatch;

/**
 * Which batch of a producer compaction has to keep, because it has the producer's state.
 *
 * @param offset of its last batch in this epoch; {@link ProducerState#NO_OFFSET} if only a marker has this epoch
 */
public record LastWrite(short epoch, long offset) {
    public boolean isIn(RecordBatch batch) {
        return offset == ProducerState.NO_OFFSET
                ? batch.isControl() && batch.producerEpoch() == epoch
                : batch.lastOffset() == offset;
    }
}
