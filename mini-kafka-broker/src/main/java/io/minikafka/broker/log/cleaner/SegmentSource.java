package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.segment.BatchScanner;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.UncleanableException;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads whole batches from closed segments, one segment after the other. It checks the CRC of each batch, and its
 * offsets, which the CRC does not cover. It needs memory for one chunk of the file, or for the largest batch.
 *
 * <p>Threads: one.
 */
final class SegmentSource implements AutoCloseable {
    private static final int CHUNK_BYTES = 256 << 10;

    private Segment segment; // null while none is open
    private long endOffset;
    private long nextOffset;
    private long confirmedOffset;
    private ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES)
            .limit(0); // from its position on: bytes that were read and not yet returned
    private int position;
    private int readUpTo;
    private long bytesRead;
    private boolean hasFailed;

    /** Opens a segment whose offsets end before {@code upTo}. Returns false if it was deleted or closed. */
    boolean open(Segment next, long upTo) {
        close();
        if (!next.tryRetain()) {
            return false;
        }
        segment = next;
        endOffset = upTo;
        rewind();
        return true;
    }

    boolean isOpen() {
        return segment != null;
    }

    /** Goes back to the start of the segment. */
    void rewind() {
        chunk.limit(0);
        position = 0;
        readUpTo = 0;
        nextOffset = segment.baseOffset();
        confirmedOffset = nextOffset;
    }

    /**
     * The next batch, valid until the next call; empty at the end of the segment.
     *
     * @throws UncleanableException if there is no valid batch
     */
    Optional<RecordBatch> next() throws IOException {
        try {
            return read();
        } catch (IOException e) {
            hasFailed = true;
            throw e;
        }
    }

    /** Whether a read of a file has failed. */
    boolean hasFailed() {
        return hasFailed;
    }

    private Optional<RecordBatch> read() throws IOException {
        if (isAtEnd()) {
            return Optional.empty();
        }
        int left = segment.sealedBytes() - position;
        load(Math.min(left, RecordBatch.LOG_OVERHEAD));
        int length = left < RecordBatch.HEADER_BYTES ? -1 : chunk.getInt(chunk.position() + RecordBatch.LENGTH_AT);
        if (length < RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD || length > left - RecordBatch.LOG_OVERHEAD) {
            throw damaged("there is no whole batch");
        }
        int bytes = RecordBatch.LOG_OVERHEAD + length;
        if (bytes > chunk.capacity()) {
            checkBeforeGrowing(bytes);
        }
        load(bytes);
        if (chunk.get(chunk.position() + RecordBatch.MAGIC_AT) != RecordBatch.MAGIC) {
            throw damaged("there is no batch of this format");
        }
        RecordBatch batch = RecordBatch.at(chunk, chunk.position());
        if (!batch.isCrcValid()) {
            throw damaged("there is a batch with a wrong CRC");
        }
        if (batch.baseOffset() < nextOffset || batch.lastOffsetDelta() < 0 || batch.nextOffset() > endOffset) {
            throw damaged("there is a batch with offsets " + batch.baseOffset() + " to " + batch.lastOffset()
                    + ", outside " + nextOffset + " to " + (endOffset - 1) + ",");
        }
        chunk.position(chunk.position() + bytes);
        position += bytes;
        confirmedOffset = nextOffset;
        nextOffset = batch.nextOffset();
        return Optional.of(batch);
    }

    /** Whether the last returned batch was the last one of the segment. */
    boolean isAtEnd() {
        return position == segment.sealedBytes();
    }

    /** False if a segment is missing between this one, which has been read, and the next one. */
    boolean reachesNext() {
        return nextOffset == endOffset;
    }

    /** The end of the batches before the last returned one, whose offset only the next batch can confirm. */
    long confirmedOffset() {
        return confirmedOffset;
    }

    /** The bytes read from all segments so far. */
    long bytesRead() {
        return bytesRead;
    }

    /** Allocates no memory for a length that the CRC has not confirmed. */
    private void checkBeforeGrowing(int bytes) throws IOException {
        long baseOffset = chunk.getLong(chunk.position() + RecordBatch.BASE_OFFSET_AT);
        BatchScanner scanner = new BatchScanner(segment.channel(), position, position + bytes, baseOffset, 0);
        if (scanner.next().isEmpty()) {
            throw damaged("there is no valid batch");
        }
        bytesRead += bytes;
    }

    private void load(int bytes) throws IOException {
        if (chunk.remaining() >= bytes) {
            return;
        }
        if (bytes > chunk.capacity()) {
            chunk = ByteBuffer.allocate(bytes).put(chunk).flip();
        }
        chunk.compact();
        chunk.limit(Math.min(chunk.capacity(), chunk.position() + (segment.sealedBytes() - readUpTo)));
        int before = chunk.position();
        FileSystem.readFully(segment.channel(), chunk, readUpTo);
        readUpTo += chunk.position() - before;
        bytesRead += chunk.position() - before;
        chunk.flip();
    }

    private UncleanableException damaged(String what) {
        return new UncleanableException(what + " at position " + position + " of " + segment.path());
    }

    /** Releases the segment. */
    @Override
    public void close() {
        if (segment != null) {
            segment.release();
            segment = null;
        }
    }
}
