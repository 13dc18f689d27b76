package io.minikafka.common.record;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * A view of one batch inside a buffer. It reads and writes at absolute positions and never moves the buffer's position
 * or limit. It is valid as long as the bytes stay in place. Only the size and the magic are checked at first. Do not
 * trust the other fields before {@link #isCrcValid} or {@link BatchValidator} has checked them.
 */
public final class RecordBatch {
    public static final byte MAGIC = 2;
    /** The size of the base offset and the length field. The length does not include them. */
    public static final int LOG_OVERHEAD = 12;
    /** The size of the header. The first record begins after it. */
    public static final int HEADER_BYTES = 61;

    public static final long NO_PRODUCER_ID = -1;
    public static final short NO_PRODUCER_EPOCH = -1;
    public static final int NO_SEQUENCE = -1;
    public static final long NO_TIMESTAMP = -1;
    public static final int NO_LEADER_EPOCH = -1;
    /** The default limit of {@link #records()} for the decompressed records of a batch. */
    public static final int DEFAULT_MAX_INFLATED_BYTES = 64 << 20;

    public static final int BASE_OFFSET_AT = 0;
    public static final int LENGTH_AT = 8;
    public static final int LEADER_EPOCH_AT = 12;
    public static final int MAGIC_AT = 16;
    public static final int CRC_AT = 17;
    public static final int ATTRIBUTES_AT = 21;
    public static final int LAST_OFFSET_DELTA_AT = 23;
    public static final int BASE_TIMESTAMP_AT = 27;
    public static final int MAX_TIMESTAMP_AT = 35;
    public static final int PRODUCER_ID_AT = 43;
    public static final int PRODUCER_EPOCH_AT = 51;
    public static final int BASE_SEQUENCE_AT = 53;
    public static final int RECORD_COUNT_AT = 57;

    static final int COMPRESSION_MASK = 0x07;
    static final int LOG_APPEND_TIME_BIT = 0x08;
    public static final int TRANSACTIONAL_BIT = 0x10;
    public static final int CONTROL_BIT = 0x20;
    static final int DELETE_HORIZON_BIT = 0x40;

    private final ByteBuffer buffer;
    private final int position;
    private final int sizeInBytes;

    private RecordBatch(ByteBuffer buffer, int position, int sizeInBytes) {
        this.buffer = buffer;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
    }

    /**
     * Returns the batch that begins at {@code position}. Throws CORRUPT_MESSAGE if there is no complete batch with
     * magic 2.
     */
    public static RecordBatch at(ByteBuffer buffer, int position) {
        ByteBuffer bigEndian = buffer.order() == ByteOrder.BIG_ENDIAN ? buffer : buffer.duplicate();
        int size = sizeInBytes(bigEndian, position);
        int available = buffer.limit() - position;
        if (size > available) {
            throw corrupt(
                    "the batch at position " + position + " claims " + size + " bytes, " + available + " are there");
        }
        byte magic = bigEndian.get(position + MAGIC_AT);
        if (magic != MAGIC) {
            throw corrupt("the batch at position " + position + " has magic " + magic + ", must be " + MAGIC);
        }
        return new RecordBatch(bigEndian, position, size);
    }

    /**
     * Returns the size that the batch at {@code position} claims, at least {@link #HEADER_BYTES}. The buffer needs to
     * contain only the first {@link #LOG_OVERHEAD} bytes of the batch.
     */
    public static int sizeInBytes(ByteBuffer buffer, int position) {
        int available = buffer.limit() - position;
        if (position < 0 || available < LOG_OVERHEAD) {
            throw corrupt("a batch begins with " + LOG_OVERHEAD + " bytes, at position " + position + " of "
                    + buffer.limit() + " are " + Math.max(0, available));
        }
        int length = buffer.getInt(position + LENGTH_AT);
        if (buffer.order() != ByteOrder.BIG_ENDIAN) {
            length = Integer.reverseBytes(length);
        }
        if (length < HEADER_BYTES - LOG_OVERHEAD || length > Integer.MAX_VALUE - LOG_OVERHEAD) {
            throw corrupt("the batch at position " + position + " claims a length of " + length + ", must be "
                    + (HEADER_BYTES - LOG_OVERHEAD) + " to " + (Integer.MAX_VALUE - LOG_OVERHEAD));
        }
        return length + LOG_OVERHEAD;
    }

    /** The position of the batch in its buffer. */
    public int position() {
        return position;
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** Returns a buffer with only this batch, from position 0 to its limit. It shares the bytes. */
    public ByteBuffer slice() {
        return range(0, sizeInBytes).slice();
    }

    public long baseOffset() {
        return buffer.getLong(position + BASE_OFFSET_AT);
    }

    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /** The offset after the last one. The next batch may begin here. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    public int partitionLeaderEpoch() {
        return buffer.getInt(position + LEADER_EPOCH_AT);
    }

    /** The CRC-32C in the header, unsigned. */
    public long crc() {
        return Integer.toUnsignedLong(buffer.getInt(position + CRC_AT));
    }

    /**
     * Throws UNSUPPORTED_COMPRESSION_TYPE if the number is unknown. Does not check the library; see {@link
     * Compression#requireSupported}.
     */
    public Compression compression() {
        return Compression.of(attributes() & COMPRESSION_MASK);
    }

    public TimestampType timestampType() {
        return TimestampType.ofAttributes(attributes());
    }

    public boolean isTransactional() {
        return (attributes() & TRANSACTIONAL_BIT) != 0;
    }

    public boolean isControl() {
        return (attributes() & CONTROL_BIT) != 0;
    }

    public int lastOffsetDelta() {
        return buffer.getInt(position + LAST_OFFSET_DELTA_AT);
    }

    /**
     * The time from which compaction may remove the tombstones of this batch, in milliseconds since the epoch. It is
     * empty until compaction has processed a tombstone of the batch. The batch stores it in the field of the base
     * timestamp, and the timestamps of the records are relative to it.
     */
    public OptionalLong deleteHorizonMs() {
        return (attributes() & DELETE_HORIZON_BIT) == 0 ? OptionalLong.empty() : OptionalLong.of(baseTimestamp());
    }

    public long baseTimestamp() {
        return buffer.getLong(position + BASE_TIMESTAMP_AT);
    }

    /** The latest timestamp of the records. If compaction has removed all records, it is that of the removed ones. */
    public long maxTimestamp() {
        return buffer.getLong(position + MAX_TIMESTAMP_AT);
    }

    /** The latest timestamp of the records; {@link #NO_TIMESTAMP} if there are none, as in a control batch. */
    public long latestRecordTime() {
        return recordCount() == 0 || isControl() ? NO_TIMESTAMP : maxTimestamp();
    }

    public long producerId() {
        return buffer.getLong(position + PRODUCER_ID_AT);
    }

    public boolean hasProducerId() {
        return producerId() != NO_PRODUCER_ID;
    }

    public short producerEpoch() {
        return buffer.getShort(position + PRODUCER_EPOCH_AT);
    }

    public int baseSequence() {
        return buffer.getInt(position + BASE_SEQUENCE_AT);
    }

    /** The sequence of the last record. Sequences continue with 0 after {@link Integer#MAX_VALUE}. */
    public int lastSequence() {
        int base = baseSequence();
        return base == NO_SEQUENCE ? NO_SEQUENCE : (base + lastOffsetDelta()) & Integer.MAX_VALUE;
    }

    public int recordCount() {
        return buffer.getInt(position + RECORD_COUNT_AT);
    }

    int attributes() {
        return buffer.getShort(position + ATTRIBUTES_AT);
    }

    /** Sets the base offset and the leader epoch. The CRC does not cover these fields. */
    public void assign(long baseOffset, int leaderEpoch) {
        buffer.putLong(position + BASE_OFFSET_AT, baseOffset);
        buffer.putInt(position + LEADER_EPOCH_AT, leaderEpoch);
    }

    /** Sets log append time: all records of the batch get {@code timestampMs}. Updates the CRC. */
    public void setLogAppendTime(long timestampMs) {
        buffer.putShort(position + ATTRIBUTES_AT, (short) (attributes() | LOG_APPEND_TIME_BIT));
        buffer.putLong(position + MAX_TIMESTAMP_AT, timestampMs);
        renewCrc();
    }

    /** Sets the latest timestamp of the records, and updates the CRC. */
    void setMaxTimestamp(long timestampMs) {
        buffer.putLong(position + MAX_TIMESTAMP_AT, timestampMs);
        renewCrc();
    }

    /** Sets all attributes, and updates the CRC. */
    void setAttributes(int attributes) {
        buffer.putShort(position + ATTRIBUTES_AT, (short) attributes);
        renewCrc();
    }

    /** Sets another producer id, epoch and sequence, for example for a retry. Updates the CRC. */
    public void setProducer(long producerId, short producerEpoch, int baseSequence) {
        buffer.putLong(position + PRODUCER_ID_AT, producerId);
        buffer.putShort(position + PRODUCER_EPOCH_AT, producerEpoch);
        buffer.putInt(position + BASE_SEQUENCE_AT, baseSequence);
        renewCrc();
    }

    public boolean isCrcValid() {
        return crc() == computedCrc();
    }

    /** Returns a cursor before the first record. It decompresses at most {@link #DEFAULT_MAX_INFLATED_BYTES}. */
    public RecordCursor records() {
        return records(DEFAULT_MAX_INFLATED_BYTES);
    }

    /**
     * Returns a cursor before the first record. It does not check the CRC.
     *
     * @param maxInflatedBytes the limit for the decompressed records; reading beyond it causes MESSAGE_TOO_LARGE
     */
    public RecordCursor records(int maxInflatedBytes) {
        return records(InflateBudget.ofEachBatch(maxInflatedBytes));
    }

    /**
     * Returns a cursor before the first record. It takes the decompressed bytes from {@code budget} and does not check
     * the CRC.
     */
    public RecordCursor records(InflateBudget budget) {
        return new RecordCursor(this, budget, RecordInput.Window.WHOLE_RECORDS);
    }

    /** The same for offsets and timestamps only. This cursor holds a few KiB, however large a record is. */
    public RecordCursor recordsWithoutContent(InflateBudget budget) {
        return new RecordCursor(this, budget, RecordInput.Window.SMALL);
    }

    /** Returns a new buffer over the bytes of the header. */
    ByteBuffer header() {
        return range(0, HEADER_BYTES);
    }

    /** Returns a new buffer over the bytes after the header, compressed if the batch is. */
    ByteBuffer storedRecords() {
        return range(HEADER_BYTES, sizeInBytes);
    }

    /** Computes the CRC-32C of all bytes after the CRC field. */
    long computedCrc() {
        CRC32C crc = new CRC32C();
        crc.update(range(ATTRIBUTES_AT, sizeInBytes));
        return crc.getValue();
    }

    void renewCrc() {
        buffer.putInt(position + CRC_AT, (int) computedCrc());
    }

    private ByteBuffer range(int from, int to) {
        ByteBuffer range = buffer.duplicate();
        range.limit(position + to).position(position + from);
        return range;
    }

    static BrokerException corrupt(String message) {
        return new BrokerException(ErrorCode.CORRUPT_MESSAGE, message);
    }

    @Override
    public String toString() {
        return "batch of " + sizeInBytes + " bytes with " + recordCount() + " records at offset " + baseOffset();
    }
}
