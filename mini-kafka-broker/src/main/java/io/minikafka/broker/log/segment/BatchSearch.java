package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Reads on after a damage in a segment, and so tells an append that was interrupted from damage with valid batches after it.
 *
 * <p>A record may contain whole batches. So nothing is looked for inside a batch whose header is intact.
 *
 * <p>Threads: one.
 */
public final class BatchSearch {
    private static final int WINDOW_BYTES = 256 << 10;

    /** A valid batch after a damage. */
    public record Found(int position, long baseOffset) {}

    /** The leader epochs that the log's list of epochs allows for the damaged batch, both included. */
    public record EpochRange(int least, int greatest) {}

    private final FileChannel channel;
    private final int damagedAt;
    private final int end;
    private final long expectedOffset;
    private final ByteBuffer window;
    private int windowStart;

    /**
     * @param damagedAt where no valid batch begins
     * @param expectedOffset that of the damaged batch
     */
    public BatchSearch(FileChannel channel, int damagedAt, int end, long expectedOffset) {
        this.channel = channel;
        this.damagedAt = damagedAt;
        this.end = end;
        this.expectedOffset = expectedOffset;
        this.window =
                ByteBuffer.allocate(Math.min(WINDOW_BYTES, end - damagedAt)).limit(0);
    }

    /**
     * Returns what belongs before the CRC of the damaged batch; empty if more than that is wrong. The CRC does not cover the length
     * and the offset, but it shows where the batch ends, and the next one shows which offset this one has. Nor does it
     * cover the leader epoch, which damage that spans several fields may have reached too.
     *
     * @param gapsUpTo before this offset, offsets may be missing
     */
    public Optional<ByteBuffer> correctedStart(long gapsUpTo, EpochRange epochs) throws IOException {
        if (end - damagedAt < RecordBatch.HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer start = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        FileSystem.readFully(channel, start, damagedAt);
        start.flip();
        long nextOffset = expectedOffset + start.getInt(RecordBatch.LAST_OFFSET_DELTA_AT) + 1;
        int length = lengthByCrc(Integer.toUnsignedLong(start.getInt(RecordBatch.CRC_AT)), nextOffset, gapsUpTo);
        if (length == 0) {
            return Optional.empty();
        }
        int next = damagedAt + RecordBatch.LOG_OVERHEAD + length;
        boolean isFollowed = isHeader(next) && window.getLong(load(next) + RecordBatch.BASE_OFFSET_AT) == nextOffset;
        boolean wrongLength = isHeader(damagedAt) && length != start.getInt(RecordBatch.LENGTH_AT);
        boolean wrongOffset = start.getLong(RecordBatch.BASE_OFFSET_AT) != expectedOffset
                || start.get(RecordBatch.MAGIC_AT) != RecordBatch.MAGIC;
        if (!wrongLength && !(wrongOffset && isFollowed)) {
            return Optional.empty();
        }
        if (isFollowed && wrongOffset && length != start.getInt(RecordBatch.LENGTH_AT)) {
            int nextEpoch = window.getInt(load(next) + RecordBatch.LEADER_EPOCH_AT);
            OptionalInt epoch = leaderEpoch(start.getInt(RecordBatch.LEADER_EPOCH_AT), nextEpoch, epochs);
            if (epoch.isEmpty()) {
                return Optional.empty();
            }
            start.putInt(RecordBatch.LEADER_EPOCH_AT, epoch.getAsInt());
        }
        start.putInt(RecordBatch.LENGTH_AT, length).put(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
        if (isFollowed) {
            start.putLong(RecordBatch.BASE_OFFSET_AT, expectedOffset);
        }
        return Optional.of(start.limit(RecordBatch.CRC_AT));
    }

    /**
     * The leader epoch of the damaged batch; empty if several are possible. It is not guessed, because replicas take batches with equal
     * offsets and epochs for equal. A power cut zeroes a header up to the end of a disk block, so {@code stored} may lack its first bytes.
     */
    private static OptionalInt leaderEpoch(int stored, int ofNextBatch, EpochRange allowed) {
        boolean isInOrder = stored == ofNextBatch || (stored >= allowed.least() && stored < ofNextBatch);
        if (isInOrder && leadingZeroBytes(stored) == leadingZeroBytes(ofNextBatch)) {
            return OptionalInt.of(stored);
        }
        int greatest = Math.min(allowed.greatest(), ofNextBatch);
        return greatest <= allowed.least() ? OptionalInt.of(greatest) : OptionalInt.empty();
    }

    private static int leadingZeroBytes(int value) {
        return Integer.numberOfLeadingZeros(value) / Byte.SIZE;
    }

    /**
     * The length with which the damaged batch has this CRC; 0 if there is none. Tries only ends at which the log could go on: in a
     * large segment, a wrong CRC could fit one of the later batches by chance, and all before that would be lost.
     */
    private int lengthByCrc(long wanted, long nextOffset, long gapsUpTo) throws IOException {
        CRC32C crc = new CRC32C();
        int next = damagedAt + RecordBatch.ATTRIBUTES_AT;
        for (int at = damagedAt + RecordBatch.HEADER_BYTES; at <= end; at++) {
            if (at == end || goesOn(at, nextOffset, gapsUpTo)) {
                next = update(crc, next, at);
                if (crc.getValue() == wanted) {
                    return at - damagedAt - RecordBatch.LOG_OVERHEAD;
                }
            }
        }
        return 0;
    }

    private boolean goesOn(int position, long nextOffset, long gapsUpTo) throws IOException {
        if (!isHeader(position)) {
            return false;
        }
        long offset = window.getLong(load(position) + RecordBatch.BASE_OFFSET_AT);
        return offset == nextOffset || (offset > nextOffset && nextOffset < gapsUpTo);
    }

    private int update(CRC32C crc, int from, int to) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(Math.min(WINDOW_BYTES, to - from));
        for (int at = from; at < to; at += piece.limit()) {
            FileSystem.readFully(channel, piece.clear().limit(Math.min(piece.capacity(), to - at)), at);
            crc.update(piece.flip());
        }
        return to;
    }

    /** The first valid batch from the damage on. The damaged one itself may be valid, and only have a wrong place. */
    public Optional<Found> next() throws IOException {
        Optional<Found> damaged = batchAt(damagedAt);
        return damaged.isPresent() ? damaged : from(afterDamage());
    }

    /**
     * The same, but what looks like an intact header hides nothing, unless a valid batch follows it: it may belong to a piece of a
     * log in a record.
     */
    public Optional<Found> nextAnywhere() throws IOException {
        for (int at : new int[] {damagedAt, afterDamage()}) {
            Optional<Found> found = batchAt(at);
            if (found.isPresent()) {
                return found;
            }
        }
        return from(damagedAt + 1);
    }

    private Optional<Found> from(int position) throws IOException {
        for (int at = position; at < end; at++) {
            Optional<Found> found = batchAt(at);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Found> batchAt(int position) throws IOException {
        if (!isHeader(position)) {
            return Optional.empty();
        }
        long baseOffset = window.getLong(load(position) + RecordBatch.BASE_OFFSET_AT);
        return isValid(position, baseOffset) ? Optional.of(new Found(position, baseOffset)) : Optional.empty();
    }

    /** Reads no more than this batch: there may be many that only look like one. */
    private boolean isValid(int position, long baseOffset) throws IOException {
        long batchEnd =
                (long) position + RecordBatch.LOG_OVERHEAD + window.getInt(load(position) + RecordBatch.LENGTH_AT);
        return batchEnd >= position + RecordBatch.HEADER_BYTES
                && batchEnd <= end
                && new BatchScanner(channel, position, (int) batchEnd, baseOffset, 0)
                        .next()
                        .isPresent();
    }

    private int afterDamage() throws IOException {
        int length = isHeader(damagedAt) ? window.getInt(load(damagedAt) + RecordBatch.LENGTH_AT) : 0;
        return length < RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD
                ? damagedAt + 1
                : (int) Math.min(end, (long) damagedAt + RecordBatch.LOG_OVERHEAD + length);
    }

    /** Whether the header of a batch may be here that belongs into this log; says nothing of its length. */
    private boolean isHeader(int position) throws IOException {
        if (end - position < RecordBatch.HEADER_BYTES) {
            return false;
        }
        int at = load(position);
        if (window.get(at + RecordBatch.MAGIC_AT) != RecordBatch.MAGIC) {
            return false;
        }
        long ahead = window.getLong(at + RecordBatch.BASE_OFFSET_AT) - expectedOffset;
        int least = position == damagedAt ? 0 : 1; // the damaged batch has the expected offset
        return ahead >= least
                && ahead <= Integer.MAX_VALUE
                && window.getInt(at + RecordBatch.LAST_OFFSET_DELTA_AT) >= 0;
    }

    /** Reads until the window has the header at {@code position}. Returns where it is there. */
    private int load(int position) throws IOException {
        if (position < windowStart || position + RecordBatch.HEADER_BYTES > windowStart + window.limit()) {
            FileSystem.readFully(channel, window.clear().limit(Math.min(window.capacity(), end - position)), position);
            window.flip();
            windowStart = position;
        }
        return position - windowStart;
    }
}
