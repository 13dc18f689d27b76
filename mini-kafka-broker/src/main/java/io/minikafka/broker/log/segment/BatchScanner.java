package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Checks the batches of a segment: size, magic, CRC, and that each begins with the offset at which the one before
 * ended. Only compaction leaves gaps between offsets, so in other logs a gap counts as damage.
 *
 * <p>Threads: one.
 */
public final class BatchScanner {
    private static final int CHUNK_BYTES = 256 << 10;

    private final FileChannel channel;
    private final int end;
    private final long gapsUpTo;
    private final ByteBuffer chunk; // from its position on: bytes that were read and not yet checked
    private int position;
    private int readUpTo;
    private long expectedOffset;
    private int leaderEpoch = RecordBatch.NO_LEADER_EPOCH;
    private String damage = "";
    private boolean endsInBatch;

    /**
     * Scans the bytes from {@code start} to {@code end}.
     *
     * @param expectedOffset the base offset of the first batch
     * @param gapsUpTo before this offset, offsets may be missing
     */
    public BatchScanner(FileChannel channel, int start, int end, long expectedOffset, long gapsUpTo) {
        this(channel, start, end, expectedOffset, gapsUpTo, CHUNK_BYTES);
    }

    /** The same, reading at most {@code chunkBytes} at a time. */
    public BatchScanner(FileChannel channel, int start, int end, long expectedOffset, long gapsUpTo, int chunkBytes) {
        this.channel = channel;
        this.end = end;
        this.gapsUpTo = gapsUpTo;
        this.position = start;
        this.readUpTo = start;
        this.expectedOffset = expectedOffset;
        this.chunk = ByteBuffer.allocate(Math.max(0, Math.min(chunkBytes, end - start)))
                .limit(0);
    }

    /** Whether the batch at which {@code walker} stands has the right CRC. */
    public static boolean isIntact(FileChannel segment, BatchWalker walker) throws IOException {
        return new BatchScanner(segment, walker.position(), walker.nextPosition(), walker.baseOffset(), 0)
                .next()
                .isPresent();
    }

    /**
     * Returns the next valid batch. Only its header is sure to be in memory, until the next call. Empty at the end, and
     * at the first damage; the scan then cannot go on.
     */
    public Optional<RecordBatch> next() throws IOException {
        if (position == end) {
            return Optional.empty();
        }
        if (end - position < RecordBatch.HEADER_BYTES) {
            endsInBatch = true;
            return damaged("the file ends inside the header of a batch");
        }
        load(RecordBatch.HEADER_BYTES);
        int length = chunk.getInt(chunk.position() + RecordBatch.LENGTH_AT);
        if (length < RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD) {
            return damaged("a batch cannot have length " + length);
        }
        if (length > end - position - RecordBatch.LOG_OVERHEAD) {
            endsInBatch = true;
            return damaged("a batch of length " + length + " does not end in the file");
        }
        byte magic = chunk.get(chunk.position() + RecordBatch.MAGIC_AT);
        if (magic != RecordBatch.MAGIC) {
            return damaged("a batch has magic " + magic);
        }
        int bytes = RecordBatch.LOG_OVERHEAD + length;
        if (bytes > chunk.capacity()) {
            return checkPiecewise(bytes);
        }
        load(bytes);
        RecordBatch batch = RecordBatch.at(chunk, chunk.position());
        chunk.position(chunk.position() + bytes);
        return check(batch, batch.isCrcValid(), bytes);
    }

    /** Allocates no memory for a length that the CRC has not confirmed. */
    private Optional<RecordBatch> checkPiecewise(int bytes) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        header.put(chunk.duplicate().limit(chunk.position() + RecordBatch.HEADER_BYTES));
        header.flip().putInt(RecordBatch.LENGTH_AT, RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD);
        CRC32C crc = new CRC32C();
        chunk.position(chunk.position() + RecordBatch.ATTRIBUTES_AT);
        for (int left = bytes - RecordBatch.ATTRIBUTES_AT; left > 0; ) {
            load(1);
            ByteBuffer piece = chunk.duplicate().limit(chunk.position() + Math.min(left, chunk.remaining()));
            left -= piece.remaining();
            crc.update(piece);
            chunk.position(piece.position());
        }
        RecordBatch batch = RecordBatch.at(header, 0);
        return check(batch, crc.getValue() == batch.crc(), bytes);
    }

    private Optional<RecordBatch> check(RecordBatch batch, boolean crcValid, int bytes) {
        if (!crcValid) {
            return damaged("a batch has a wrong CRC");
        }
        boolean follows = batch.baseOffset() == expectedOffset
                || (batch.baseOffset() > expectedOffset && expectedOffset < gapsUpTo);
        if (!follows || batch.lastOffsetDelta() < 0) {
            return damaged("a batch has offset " + batch.baseOffset() + " where " + expectedOffset + " belongs");
        }
        if (batch.partitionLeaderEpoch() < leaderEpoch) {
            return damaged("leader epoch " + batch.partitionLeaderEpoch() + " follows " + leaderEpoch);
        }
        leaderEpoch = batch.partitionLeaderEpoch();
        expectedOffset = batch.nextOffset();
        position += bytes;
        return Optional.of(batch);
    }

    /** The position after the last valid batch. */
    public int position() {
        return position;
    }

    /** Describes the damage at {@link #position}; empty if there is none. */
    public String damage() {
        return damage;
    }

    /** Whether the damage looks like an append that was interrupted. */
    public boolean endsInBatch() {
        return endsInBatch;
    }

    private Optional<RecordBatch> damaged(String what) {
        damage = what;
        return Optional.empty();
    }

    /** Reads until the chunk has {@code bytes} bytes. The file must have them, and they must fit. */
    private void load(int bytes) throws IOException {
        if (chunk.remaining() >= bytes) {
            return;
        }
        chunk.compact();
        chunk.limit(Math.min(chunk.capacity(), chunk.position() + (end - readUpTo)));
        int before = chunk.position();
        FileSystem.readFully(channel, chunk, readUpTo);
        readUpTo += chunk.position() - before;
        chunk.flip();
    }
}
