package io.minikafka.broker.log.segment;

import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;

/** A batch that has offsets, but no records. It shows that nothing is missing where records were given up or compacted. */
public final class EmptyBatch {
    private EmptyBatch() {}

    public static byte[] of(long baseOffset, long offsets, int leaderEpoch) {
        return of(baseOffset, offsets, leaderEpoch, 0);
    }

    public static byte[] of(long baseOffset, long offsets, int leaderEpoch, int attributes) {
        ByteBuffer batch = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        batch.putInt(RecordBatch.LENGTH_AT, RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD);
        batch.put(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
        batch.putShort(RecordBatch.ATTRIBUTES_AT, (short) attributes);
        batch.putInt(RecordBatch.LAST_OFFSET_DELTA_AT, (int) (offsets - 1));
        batch.putLong(RecordBatch.BASE_TIMESTAMP_AT, RecordBatch.NO_TIMESTAMP);
        batch.putLong(RecordBatch.MAX_TIMESTAMP_AT, RecordBatch.NO_TIMESTAMP);
        RecordBatch header = RecordBatch.at(batch, 0);
        header.assign(baseOffset, leaderEpoch);
        header.setProducer(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
        return batch.array();
    }
}
