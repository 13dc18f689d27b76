package io.minikafka.broker.tool.dump;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The fields of a batch header, unchecked. */
record BatchHeader(
        long baseOffset,
        int length,
        int leaderEpoch,
        byte magic,
        long crc,
        int attributes,
        int lastOffsetDelta,
        long baseTimestamp,
        long maxTimestamp,
        long producerId,
        short producerEpoch,
        int baseSequence,
        int count) {

    private static final int CODEC_MASK = 0x07;
    private static final int LOG_APPEND_TIME_BIT = 0x08;
    /** Set if the base timestamp is the delete horizon, as in Kafka since KIP-534. */
    private static final int DELETE_HORIZON_BIT = 0x40;

    /** Reads {@link RecordBatch#HEADER_BYTES} bytes at {@code at}. */
    static BatchHeader at(ByteBuffer bytes, int at) {
        return new BatchHeader(
                bytes.getLong(at + RecordBatch.BASE_OFFSET_AT),
                bytes.getInt(at + RecordBatch.LENGTH_AT),
                bytes.getInt(at + RecordBatch.LEADER_EPOCH_AT),
                bytes.get(at + RecordBatch.MAGIC_AT),
                Integer.toUnsignedLong(bytes.getInt(at + RecordBatch.CRC_AT)),
                bytes.getShort(at + RecordBatch.ATTRIBUTES_AT),
                bytes.getInt(at + RecordBatch.LAST_OFFSET_DELTA_AT),
                bytes.getLong(at + RecordBatch.BASE_TIMESTAMP_AT),
                bytes.getLong(at + RecordBatch.MAX_TIMESTAMP_AT),
                bytes.getLong(at + RecordBatch.PRODUCER_ID_AT),
                bytes.getShort(at + RecordBatch.PRODUCER_EPOCH_AT),
                bytes.getInt(at + RecordBatch.BASE_SEQUENCE_AT),
                bytes.getInt(at + RecordBatch.RECORD_COUNT_AT));
    }

    int sizeInBytes() {
        return RecordBatch.LOG_OVERHEAD + length;
    }

    long lastOffset() {
        return baseOffset + lastOffsetDelta;
    }

    long nextOffset() {
        return lastOffset() + 1;
    }

    /** Whether there is a record for each offset. Compaction may leave fewer. */
    boolean isDense() {
        return count == lastOffsetDelta + 1;
    }

    /** Whether compaction has removed all records and kept the batch for its sequence or offsets. */
    boolean isEmpty() {
        return count == 0 && sizeInBytes() == RecordBatch.HEADER_BYTES;
    }

    boolean isTransactional() {
        return has(RecordBatch.TRANSACTIONAL_BIT);
    }

    boolean isControl() {
        return has(RecordBatch.CONTROL_BIT);
    }

    void writeTo(JsonGenerator out) throws IOException {
        out.writeNumberField("baseOffset", baseOffset);
        out.writeNumberField("lastOffset", lastOffset());
        out.writeNumberField("count", count);
        out.writeNumberField("leaderEpoch", leaderEpoch);
        out.writeNumberField("size", sizeInBytes());
        out.writeStringField("codec", codec());
        out.writeStringField("timestampType", has(LOG_APPEND_TIME_BIT) ? "LogAppendTime" : "CreateTime");
        out.writeNumberField("baseTimestamp", baseTimestamp);
        out.writeNumberField("maxTimestamp", maxTimestamp);
        out.writeNumberField("producerId", producerId);
        out.writeNumberField("producerEpoch", producerEpoch);
        out.writeNumberField("baseSequence", baseSequence);
        out.writeNumberField("lastSequence", lastSequence());
        out.writeBooleanField("transactional", isTransactional());
        out.writeBooleanField("control", isControl());
        if (isControl() && producerId == RecordBatch.NO_PRODUCER_ID) {
            out.writeBooleanField("producerReset", true);
        }
        if (has(DELETE_HORIZON_BIT)) {
            out.writeNumberField("deleteHorizonMs", baseTimestamp);
        }
        out.writeNumberField("crc", crc);
    }

    private boolean has(int bit) {
        return (attributes & bit) != 0;
    }

    private int lastSequence() {
        return baseSequence == RecordBatch.NO_SEQUENCE
                ? RecordBatch.NO_SEQUENCE
                : (baseSequence + lastOffsetDelta) & Integer.MAX_VALUE;
    }

    private String codec() {
        int id = attributes & CODEC_MASK;
        return id < Compression.values().length ? Compression.of(id).configName() : "unknown " + id;
    }
}
