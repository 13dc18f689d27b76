package io.minikafka.broker.log.journal;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A reusable buffer for the entries of one fsync. The header has the id of the file, the position in it, the size of the entries, and
 * a CRC-32C of that size and the entries.
 */
public final class Frame {
    static final int MAX_BYTES = 2 << 20;
    static final int POSITION_AT = 8;
    static final int CRC_AT = 12;
    static final int LENGTH_AT = 16;
    static final int HEADER_BYTES = 20;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_BYTES).position(HEADER_BYTES);

    /** Returns false if the frame is full. Does not move {@code batches}. */
    public boolean add(JournalEntry entry, ByteBuffer batches) {
        if (entry.sizeInBytes() > buffer.remaining()) {
            return false;
        }
        entry.writeTo(buffer);
        buffer.put(batches.duplicate());
        return true;
    }

    public int sizeInBytes() {
        return buffer.position();
    }

    public void clear() {
        buffer.clear().position(HEADER_BYTES);
    }

    /** The entries, after space for the header. */
    ByteBuffer bytes() {
        return buffer.duplicate().flip();
    }

    static void writeHeader(ByteBuffer frame, long fileId, int position) {
        frame.putLong(0, fileId).putInt(POSITION_AT, position).putInt(LENGTH_AT, frame.limit() - HEADER_BYTES);
        frame.putInt(CRC_AT, crcOf(frame));
    }

    static int crcOf(ByteBuffer frame) {
        CRC32C crc = new CRC32C();
        crc.update(frame.duplicate().position(LENGTH_AT));
        return (int) crc.getValue();
    }
}
