package io.minikafka.common.record;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the fields of a batch's records through a window. If the batch is not compressed, the window is the batch
 * itself. Otherwise it is a small array that is refilled from the decompressing stream, or that stream's own block. No
 * read goes beyond the end of the window, of the record or of the limit for decompressed bytes. The window grows only
 * when bytes have arrived.
 */
final class RecordInput implements AutoCloseable {
    private static final int WINDOW_BYTES = 8 * 1024;
    private static final int LARGE_WINDOW_BYTES = 1 << 20;
    private static final long BETWEEN_RECORDS = Long.MAX_VALUE;

    /** What the window of a compressed batch holds. */
    enum Window {
        /** Each record completely, so that its fields can be copied later. */
        WHOLE_RECORDS,
        /** A few KiB. A search that ends early takes little of its budget. */
        SMALL,
        /** The codec's own block if it has one, which saves a copy. The whole block counts against the budget at once. */
        BLOCKS
    }

    private final RecordBatch batch;
    private final Window kind;
    private final Inflating inflating; // null if the records are not compressed

    private ByteBuffer window;
    private ByteBuffer lent; // a duplicate of the window; null until it is needed
    private int position;
    private int windowEnd;
    private long recordEnd = BETWEEN_RECORDS; // an index of the window; it may be after the window's end
    private int bound; // the lower of windowEnd and recordEnd, so that the hot path checks one limit only
    private int record = -1;
    private boolean ended;

    RecordInput(RecordBatch batch, InflateBudget budget, Window kind) {
        this.batch = batch;
        this.kind = kind;
        if (batch.compression() == Compression.NONE) {
            this.inflating = null;
            this.window = batch.storedRecords();
            this.position = window.position();
            this.windowEnd = window.limit();
        } else {
            this.inflating = new Inflating(batch, budget);
            this.window = ByteBuffer.allocate(borrowsBlocks() ? 0 : WINDOW_BYTES);
        }
        this.bound = windowEnd;
    }

    int position() {
        return position;
    }

    /** Moves to a position that is still in the window. */
    void seek(int to) {
        position = to;
    }

    /** Starts the next record and returns its length. */
    int beginRecord() {
        record++;
        int length = readVarint();
        if (inflating == null) {
            if (length < 0 || length > windowEnd - position) {
                throw corrupt("claims " + length + " bytes, " + (windowEnd - position) + " are left in the batch");
            }
        } else {
            if (length < 0) {
                throw corrupt("claims " + length + " bytes");
            }
            if (kind == Window.WHOLE_RECORDS) {
                fill(length);
            }
        }
        recordEnd = (long) position + length;
        bound = (int) Math.min(recordEnd, windowEnd);
        return length;
    }

    /** Ends the record. Throws an exception if bytes of it were not read. */
    void endRecord() {
        if (position != recordEnd) {
            throw corrupt("has " + (recordEnd - position) + " bytes left over after its last header");
        }
        recordEnd = BETWEEN_RECORDS;
        bound = windowEnd;
    }

    /** Lets {@code usual} {@linkplain UsualRecords#skip skip} records in the window, and returns their number. Between two records. */
    int skipRecords(UsualRecords usual, int offsetDelta, int most) {
        int before = usual.count();
        position = usual.skip(window, position, windowEnd, offsetDelta, most);
        int skipped = usual.count() - before;
        record += skipped;
        return skipped;
    }

    long leftInRecord() {
        return recordEnd - position;
    }

    /** Call this after the last record. Throws an exception if more bytes follow. */
    void end() {
        if (ended) {
            return;
        }
        if (position < windowEnd || (inflating != null && refill() > 0)) {
            throw corrupt("is the last one, and at least " + (windowEnd - position) + " bytes are left over after it");
        }
        ended = true;
        close();
    }

    byte readByte() {
        if (position == bound) {
            moveBound();
        }
        return window.get(position++);
    }

    int readVarint() {
        byte first = readByte();
        return Varint.unzigzag(first >= 0 ? first : readRestOfVarint(first));
    }

    long readVarlong() {
        byte first = readByte();
        return Varint.unzigzag(first >= 0 ? (long) first : readRestOfVarlong(first));
    }

    void skip(int bytes) {
        if (bytes <= bound - position) {
            position += bytes;
        } else {
            skipAcrossWindows(bytes);
        }
    }

    /** Returns a copy of bytes in the window. */
    byte[] copy(int from, int length) {
        byte[] copy = new byte[length];
        copy(from, length, copy, 0);
        return copy;
    }

    void copy(int from, int length, byte[] to, int at) {
        window.position(from);
        window.get(to, at, length);
    }

    /** A view of bytes in the window, until that moves. */
    ByteBuffer view(int from, int length) {
        ByteBuffer view = window.duplicate();
        view.limit(from + length).position(from);
        return view;
    }

    /** As {@link #view}, but each call returns the same object as long as the window is the same. */
    ByteBuffer lend(int from, int length) {
        if (lent == null) {
            lent = window.duplicate();
        }
        return lent.limit(from + length).position(from);
    }

    /** Whether the next bytes, which are in the window, are these. */
    boolean continuesWith(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (window.get(position + i) != bytes[i]) {
                return false;
            }
        }
        return true;
    }

    /** Replaces a large window, between two records. */
    void release() {
        int left = windowEnd - position;
        if (inflating != null && window.capacity() > LARGE_WINDOW_BYTES && left < LARGE_WINDOW_BYTES) {
            byte[] small = new byte[Math.max(left, WINDOW_BYTES)];
            System.arraycopy(window.array(), position, small, 0, left);
            window = ByteBuffer.wrap(small);
            lent = null;
            position = 0;
            windowEnd = left;
            bound = left;
        }
    }

    /** Closes this input and returns the exception for an invalid record. */
    BrokerException corrupt(String what) {
        close();
        return new BrokerException(ErrorCode.CORRUPT_MESSAGE, here() + " " + what);
    }

    @Override
    public void close() {
        if (inflating != null) {
            inflating.close();
        }
    }

    private int readRestOfVarint(byte first) {
        int raw = first & 0x7F;
        for (int shift = 7; shift < 7 * Varint.MAX_INT_BYTES; shift += 7) {
            byte next = readByte();
            raw |= (next & 0x7F) << shift;
            if (next >= 0) {
                if (shift == 28 && next > 0x0F) {
                    break;
                }
                return raw;
            }
        }
        throw corrupt("has a varint of more than 32 bits");
    }

    private long readRestOfVarlong(byte first) {
        long raw = first & 0x7F;
        for (int shift = 7; shift < 7 * Varint.MAX_LONG_BYTES; shift += 7) {
            byte next = readByte();
            raw |= (next & 0x7FL) << shift;
            if (next >= 0) {
                if (shift == 63 && next > 1) {
                    break;
                }
                return raw;
            }
        }
        throw corrupt("has a varint of more than 64 bits");
    }

    private void moveBound() {
        if (position == recordEnd) {
            throw corrupt("ends inside a field");
        }
        if (inflating == null || refill() <= 0) {
            throw corrupt("is missing: the batch ends before or inside it, after " + record + " whole records");
        }
    }

    private void skipAcrossWindows(int bytes) {
        if (bytes > recordEnd - position) {
            throw corrupt("has a field of " + bytes + " bytes where " + (recordEnd - position) + " are left");
        }
        int left = bytes;
        while (left > windowEnd - position) {
            left -= windowEnd - position;
            position = windowEnd;
            moveBound();
        }
        position += left;
    }

    /** Replaces the window after it was read to its end. Returns its new number of bytes; 0 means the end. */
    private int refill() {
        recordEnd -= recordEnd == BETWEEN_RECORDS ? 0 : windowEnd;
        position = 0;
        windowEnd = 0;
        if (borrowsBlocks()) {
            window = inflating.lendBlock();
            windowEnd = window.limit();
        } else {
            inflate();
        }
        bound = (int) Math.min(recordEnd, windowEnd);
        return windowEnd;
    }

    private boolean borrowsBlocks() {
        return kind == Window.BLOCKS && inflating.hasBlocks();
    }

    /** Loads the next {@code length} bytes into the window. The window doubles its size while the bytes arrive. */
    private void fill(int length) {
        int missing = length - (windowEnd - position);
        if (missing <= 0) {
            return;
        }
        inflating.require(missing);
        System.arraycopy(window.array(), position, window.array(), 0, windowEnd - position);
        windowEnd -= position;
        position = 0;
        while (windowEnd < length) {
            if (windowEnd == window.capacity()) {
                int grown = (int) Math.min(length, windowEnd * 2L);
                window = ByteBuffer.wrap(Arrays.copyOf(window.array(), grown));
                lent = null;
            }
            if (inflate() <= 0) {
                throw corrupt("claims " + length + " bytes, " + windowEnd + " are left in the batch");
            }
        }
    }

    private int inflate() {
        int bytes = inflating.read(window.array(), windowEnd, window.capacity() - windowEnd);
        windowEnd += Math.max(0, bytes);
        return bytes;
    }

    private String here() {
        return "record " + record + " of " + batch.recordCount() + " in the batch at offset " + batch.baseOffset();
    }
}
