package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Reads the batch headers of a segment, without the records. Checks only that each batch ends where the next one
 * begins; {@link BatchScanner} checks the CRC.
 *
 * <p>Threads: one.
 */
public final class BatchWalker {
    /** Enough for the batches between two index entries, with one read. */
    public static final int NEAR_BYTES = 4096;
    /** For reading a whole segment. */
    public static final int FAR_BYTES = 64 * 1024;

    private final FileChannel channel;
    private final int limit;
    private final ByteBuffer window;
    private int windowStart;
    private int position;
    private int next;

    /**
     * Reads from {@code start}, where a batch must begin, up to {@code limit}. Call {@link #advance} to get to the
     * first batch.
     */
    public BatchWalker(FileChannel channel, int start, int limit, int windowBytes) {
        this.channel = channel;
        this.limit = limit;
        this.window = ByteBuffer.allocate(Math.max(RecordBatch.HEADER_BYTES, Math.min(windowBytes, limit - start)))
                .limit(0);
        this.windowStart = start;
        this.position = start;
        this.next = start;
    }

    /**
     * The position of the first damage in the first {@code bytes} bytes of a segment; {@code bytes} if there is none.
     */
    public static int wholeBytes(Segment segment, int bytes) throws IOException {
        BatchWalker walker = new BatchWalker(segment.channel(), 0, bytes, FAR_BYTES);
        boolean more = true;
        while (more) {
            more = walker.advance();
        }
        return walker.nextPosition();
    }

    /** Goes to the next batch. Returns false at the limit, and if no whole batch follows. */
    public boolean advance() throws IOException {
        if (limit - next < RecordBatch.HEADER_BYTES || !load(next)) {
            return false;
        }
        int at = next - windowStart;
        int length = window.getInt(at + RecordBatch.LENGTH_AT);
        if (length < RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD
                || length > limit - next - RecordBatch.LOG_OVERHEAD
                || window.get(at + RecordBatch.MAGIC_AT) != RecordBatch.MAGIC
                || window.getInt(at + RecordBatch.LAST_OFFSET_DELTA_AT) < 0) {
            return false;
        }
        position = next;
        next += RecordBatch.LOG_OVERHEAD + length;
        return true;
    }

    /** Whether the last batch ends exactly at the limit. */
    public boolean atLimit() {
        return next == limit;
    }

    public int position() {
        return position;
    }

    public int nextPosition() {
        return next;
    }

    public long baseOffset() {
        return window.getLong(position - windowStart + RecordBatch.BASE_OFFSET_AT);
    }

    public long lastOffset() {
        return baseOffset() + window.getInt(position - windowStart + RecordBatch.LAST_OFFSET_DELTA_AT);
    }

    public int leaderEpoch() {
        return window.getInt(position - windowStart + RecordBatch.LEADER_EPOCH_AT);
    }

    /** The maximum timestamp in the header. Compaction may have removed the record that had it. */
    public long maxTimestamp() {
        return window.getLong(position - windowStart + RecordBatch.MAX_TIMESTAMP_AT);
    }

    /** See {@link RecordBatch#latestRecordTime}. */
    public long latestRecordTime() {
        boolean empty = window.getInt(position - windowStart + RecordBatch.RECORD_COUNT_AT) == 0;
        return empty || isControl() ? RecordBatch.NO_TIMESTAMP : maxTimestamp();
    }

    public boolean isControl() {
        return (attributes() & RecordBatch.CONTROL_BIT) != 0;
    }

    public boolean isTransactional() {
        return (attributes() & RecordBatch.TRANSACTIONAL_BIT) != 0;
    }

    private short attributes() {
        return window.getShort(position - windowStart + RecordBatch.ATTRIBUTES_AT);
    }

    /** Reads the whole batch. Its CRC is not checked. */
    public RecordBatch read() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(sizeInBytes());
        FileSystem.readFully(channel, bytes, position);
        return RecordBatch.at(bytes.flip(), 0);
    }

    /** A copy of the header, as a batch that ends after it. */
    public RecordBatch header() {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES)
                .put(0, window, position - windowStart, RecordBatch.HEADER_BYTES);
        return RecordBatch.at(
                header.putInt(RecordBatch.LENGTH_AT, RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD), 0);
    }

    public long producerId() {
        return window.getLong(position - windowStart + RecordBatch.PRODUCER_ID_AT);
    }

    public short producerEpoch() {
        return window.getShort(position - windowStart + RecordBatch.PRODUCER_EPOCH_AT);
    }

    public int baseSequence() {
        return window.getInt(position - windowStart + RecordBatch.BASE_SEQUENCE_AT);
    }

    public TimestampType timestampType() {
        return TimestampType.ofAttributes(attributes());
    }

    public int sizeInBytes() {
        return next - position;
    }

    private boolean load(int start) throws IOException {
        if (start - windowStart + RecordBatch.HEADER_BYTES <= window.limit()) {
            return true;
        }
        window.clear().limit(Math.min(window.capacity(), limit - start));
        windowStart = start;
        while (window.hasRemaining() && channel.read(window, (long) start + window.position()) >= 0) {}
        window.flip();
        return window.limit() >= RecordBatch.HEADER_BYTES;
    }
}
