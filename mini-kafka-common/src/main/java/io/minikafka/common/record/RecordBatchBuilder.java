package io.minikafka.common.record;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Builds one batch. It writes the records directly into an array, after the space for the header. {@link #build} then
 * compresses them in place and adds the header.
 *
 * <p>The built batch uses the array from the constructor, so the caller must not reuse that array while it needs the
 * batch. If a record or the compressed bytes do not fit, the batch moves to a new array. {@link ByteBuffer#array} of
 * the result tells which array it is.
 */
public final class RecordBatchBuilder {
    /** The largest array that all common Java virtual machines can allocate. */
    static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

    private final Compression compression;
    private final Compressor compressor; // null: build() opens one for this batch only
    private final int limit;

    private byte[] buffer;
    private int position = RecordBatch.HEADER_BYTES;
    private int recordCount;
    private int offsetCount; // of the records, and those that were skipped
    private long baseTimestamp;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private boolean built;

    /** Creates a builder whose limit is the size of {@code buffer}. */
    public RecordBatchBuilder(byte[] buffer, Compression compression) {
        this(buffer, buffer.length, compression);
    }

    /** @param limit the largest batch that {@link #hasRoomFor} allows, with the header and uncompressed, in bytes */
    public RecordBatchBuilder(byte[] buffer, int limit, Compression compression) {
        this(buffer, limit, compression.requireSupported(), null);
    }

    /**
     * @param limit the largest batch that {@link #hasRoomFor} allows, with the header and uncompressed, in bytes
     * @param compressor used only by {@link #build}, on its caller's thread; the caller closes it
     */
    public RecordBatchBuilder(byte[] buffer, int limit, Compressor compressor) {
        this(buffer, limit, compressor.type(), compressor);
    }

    private RecordBatchBuilder(byte[] buffer, int limit, Compression compression, Compressor compressor) {
        this.compression = compression;
        this.compressor = compressor;
        this.limit = limit;
        this.buffer = buffer.length < RecordBatch.HEADER_BYTES ? new byte[RecordBatch.HEADER_BYTES] : buffer;
    }

    /** The uncompressed size of a batch with only this record, with the header; at most {@link Integer#MAX_VALUE}. */
    public static int sizeUpperBound(byte[] key, byte[] value, List<Header> headers) {
        long body = bodyBytes(0, 0, key, value, headers);
        return (int) Math.min(Integer.MAX_VALUE, RecordBatch.HEADER_BYTES + Varint.sizeOf(body) + body);
    }

    /** Whether one more record stays within the limit. The first record always fits, whatever its size. */
    public boolean hasRoomFor(byte[] key, byte[] value, List<Header> headers, long timestamp) {
        return recordCount == 0 || sizeWith(key, value, headers, timestamp) <= limit;
    }

    /** The uncompressed size that a batch with records would have with one more. */
    public long sizeWith(byte[] key, byte[] value, List<Header> headers, long timestamp) {
        long body = bodyBytes(timestamp - baseTimestamp, offsetCount, key, value, headers);
        return position + Varint.sizeOf(body) + body;
    }

    /** Continues the batch in a larger array. The former one is free afterwards. */
    public void moveTo(byte[] larger) {
        System.arraycopy(buffer, 0, larger, 0, position);
        buffer = larger;
    }

    /**
     * Adds a record and returns its offset in the batch. Does not check {@link #hasRoomFor}.
     *
     * @param timestamp milliseconds since the epoch
     * @param key may be null, like the value and the headers
     * @throws BrokerException MESSAGE_TOO_LARGE if the batch does not fit into an array; the batch is unchanged
     */
    public int append(long timestamp, byte[] key, byte[] value, List<Header> headers) {
        if (built) {
            throw new IllegalStateException("the batch has been built");
        }
        long timestampDelta = recordCount == 0 ? 0 : timestamp - baseTimestamp;
        long body = bodyBytes(timestampDelta, offsetCount, key, value, headers);
        ensureCapacity(position + Varint.sizeOf(body) + body);
        byte[] to = buffer;
        int at = Varint.write(to, position, (int) body);
        to[at++] = 0; // the record's attributes; format 2 defines none
        at = Varint.write(to, at, timestampDelta);
        at = Varint.write(to, at, offsetCount);
        at = writeBytes(to, at, key);
        at = writeBytes(to, at, value);
        position = writeHeaders(to, at, headers);
        if (recordCount == 0) {
            baseTimestamp = timestamp;
        }
        if (recordCount == 0 || timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
        }
        recordCount++;
        return offsetCount++;
    }

    /**
     * Leaves the next offsets without records, as compaction does. The batch includes them, even if it has no record at all. Only
     * consumers accept such a batch.
     */
    public void skipOffsets(int count) {
        offsetCount += count;
    }

    public int recordCount() {
        return recordCount;
    }

    /** The uncompressed size of the batch so far, with the header. */
    public int sizeInBytes() {
        return position;
    }

    /**
     * Builds the batch for a producer: base offset 0, no leader epoch, the timestamps of the producer. May be called
     * once. Returns a heap buffer, from position 0 to its limit.
     */
    public ByteBuffer build(long producerId, short producerEpoch, int baseSequence) {
        return finish(0, RecordBatch.NO_LEADER_EPOCH, 0, producerId, producerEpoch, baseSequence);
    }

    /** As {@link #build(long, short, int)}, for a batch that belongs to the producer's transaction. */
    public ByteBuffer buildTransactional(long producerId, short producerEpoch, int baseSequence) {
        return finish(
                0, RecordBatch.NO_LEADER_EPOCH, RecordBatch.TRANSACTIONAL_BIT, producerId, producerEpoch, baseSequence);
    }

    /**
     * Builds a batch that the broker itself writes to a log. May be called once. With log append time, all records get
     * the latest timestamp that was appended.
     */
    public ByteBuffer build(long baseOffset, int leaderEpoch, TimestampType timestampType) {
        return finish(
                baseOffset,
                leaderEpoch,
                timestampType == TimestampType.LOG_APPEND_TIME ? RecordBatch.LOG_APPEND_TIME_BIT : 0,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE);
    }

    private ByteBuffer finish(
            long baseOffset, int leaderEpoch, int attributes, long producerId, short producerEpoch, int sequence) {
        if (built || offsetCount == 0) {
            throw new IllegalStateException(built ? "the batch has been built" : "the batch has no records");
        }
        built = true;
        ByteBuffer batch = compression == Compression.NONE ? ByteBuffer.wrap(buffer, 0, position) : compressed();
        batch.putLong(RecordBatch.BASE_OFFSET_AT, baseOffset);
        batch.putInt(RecordBatch.LENGTH_AT, batch.limit() - RecordBatch.LOG_OVERHEAD);
        batch.putInt(RecordBatch.LEADER_EPOCH_AT, leaderEpoch);
        batch.put(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
        batch.putShort(RecordBatch.ATTRIBUTES_AT, (short) (compression.id() | attributes));
        batch.putInt(RecordBatch.LAST_OFFSET_DELTA_AT, offsetCount - 1);
        batch.putLong(RecordBatch.BASE_TIMESTAMP_AT, baseTimestamp);
        batch.putLong(RecordBatch.MAX_TIMESTAMP_AT, maxTimestamp);
        batch.putLong(RecordBatch.PRODUCER_ID_AT, producerId);
        batch.putShort(RecordBatch.PRODUCER_EPOCH_AT, producerEpoch);
        batch.putInt(RecordBatch.BASE_SEQUENCE_AT, sequence);
        batch.putInt(RecordBatch.RECORD_COUNT_AT, recordCount);
        RecordBatch.at(batch, 0).renewCrc();
        return batch;
    }

    private ByteBuffer compressed() {
        if (compressor != null) {
            return compressed(compressor);
        }
        try (Compressor own = Compressor.open(compression, compression.defaultLevel())) {
            return compressed(own);
        }
    }

    /** Writes the compressed records over the uncompressed ones, so a batch can be built only once. */
    private ByteBuffer compressed(Compressor with) {
        ByteBuffer records = with.compress(buffer, RecordBatch.HEADER_BYTES, position - RecordBatch.HEADER_BYTES);
        int size = RecordBatch.HEADER_BYTES + records.remaining();
        byte[] batch = size <= buffer.length ? buffer : new byte[size];
        records.get(batch, RecordBatch.HEADER_BYTES, records.remaining());
        return ByteBuffer.wrap(batch, 0, size);
    }

    private void ensureCapacity(long bytes) {
        if (bytes <= buffer.length) {
            return;
        }
        if (bytes > MAX_ARRAY_BYTES) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "a batch of " + bytes + " bytes is larger than the " + MAX_ARRAY_BYTES + " that fit into an array");
        }
        buffer = Arrays.copyOf(buffer, (int) Math.min(MAX_ARRAY_BYTES, Math.max(bytes, 2L * position)));
    }

    private static long bodyBytes(
            long timestampDelta, int offsetDelta, byte[] key, byte[] value, List<Header> headers) {
        long bytes = 1L + Varint.sizeOf(timestampDelta) + Varint.sizeOf(offsetDelta) + bytesOf(key) + bytesOf(value);
        if (headers == null || headers.isEmpty()) {
            return bytes + 1;
        }
        bytes += Varint.sizeOf(headers.size());
        for (Header header : headers) {
            bytes += bytesOf(header.keyUtf8()) + bytesOf(header.value());
        }
        return bytes;
    }

    private static long bytesOf(byte[] field) {
        return field == null ? 1 : (long) Varint.sizeOf(field.length) + field.length;
    }

    private static int writeHeaders(byte[] to, int index, List<Header> headers) {
        if (headers == null || headers.isEmpty()) {
            to[index] = 0;
            return index + 1;
        }
        int at = Varint.write(to, index, headers.size());
        for (Header header : headers) {
            at = writeBytes(to, at, header.keyUtf8());
            at = writeBytes(to, at, header.value());
        }
        return at;
    }

    private static int writeBytes(byte[] to, int index, byte[] field) {
        if (field == null) {
            return Varint.write(to, index, -1);
        }
        int at = Varint.write(to, index, field.length);
        System.arraycopy(field, 0, to, at, field.length);
        return at + field.length;
    }
}
