package io.minikafka.common.record;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a control batch says: whether a transaction was committed or aborted. Only the broker writes control batches, with
 * one record in Apache Kafka's format. Its key has two int16: version 0, and 0 (abort) or 1 (commit). Its value has an int16,
 * version 0, and an int32, the epoch of the transaction's coordinator. Immutable.
 */
public final class EndTransactionMarker {
    private static final int BATCH_BYTES = 96;
    private static final short VERSION = 0;
    private static final short ABORT = 0;
    private static final short COMMIT = 1;
    private static final int KEY_BYTES = 4;
    private static final int VALUE_BYTES = 6;

    public final boolean committed;
    public final int coordinatorEpoch;

    public EndTransactionMarker(boolean committed, int coordinatorEpoch) {
        this.committed = committed;
        this.coordinatorEpoch = coordinatorEpoch;
    }

    /** Builds the control batch that ends the transaction of a producer. */
    public ByteBuffer toBatch(long producerId, short producerEpoch, long timestampMs) {
        ByteBuffer key = ByteBuffer.allocate(KEY_BYTES).putShort(VERSION).putShort(committed ? COMMIT : ABORT);
        ByteBuffer value = ByteBuffer.allocate(VALUE_BYTES).putShort(VERSION).putInt(coordinatorEpoch);
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[BATCH_BYTES], Compression.NONE);
        builder.append(timestampMs, key.array(), value.array(), List.of());
        ByteBuffer batch = builder.build(producerId, producerEpoch, RecordBatch.NO_SEQUENCE);
        RecordBatch.at(batch, 0).setAttributes(RecordBatch.TRANSACTIONAL_BIT | RecordBatch.CONTROL_BIT);
        return batch;
    }

    /** Whether {@code batch} is the marker of an aborted transaction. */
    public static boolean isAbort(RecordBatch batch) {
        if (!batch.isControl() || batch.recordCount() == 0) {
            return false;
        }
        try (RecordCursor records = batch.records()) {
            return records.next() && typeOf(records) == ABORT;
        }
    }

    /**
     * Reads a control batch that has a record. Compaction may leave one without.
     *
     * @throws io.minikafka.common.error.BrokerException CORRUPT_MESSAGE if the record is no marker
     */
    public static EndTransactionMarker of(RecordBatch batch) {
        try (RecordCursor records = batch.records()) {
            if (batch.isControl() && records.next()) {
                short type = typeOf(records);
                byte[] value = records.value();
                if ((type == ABORT || type == COMMIT) && value != null && value.length >= VALUE_BYTES) {
                    return new EndTransactionMarker(
                            type == COMMIT, ByteBuffer.wrap(value).getInt(Short.BYTES));
                }
            }
        }
        throw RecordBatch.corrupt("the " + batch + " is no marker of a transaction");
    }

    private static short typeOf(RecordCursor record) {
        byte[] key = record.key();
        return key == null || key.length < KEY_BYTES ? -1 : ByteBuffer.wrap(key).getShort(Short.BYTES);
    }

    @Override
    public String toString() {
        return committed ? "commit" : "abort";
    }
}
