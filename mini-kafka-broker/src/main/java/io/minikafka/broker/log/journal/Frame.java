package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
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

    public boolean hasRoomFor(JournalEntry entry) {
        return entry.sizeInBytes() <= buffer.remaining();
    }

    /** Reads the batches of {@code entry} from their segment, and checks them. After a failure the frame is as it was. */
    public void add(JournalEntry entry, FileChannel segment) throws IOException {
        int end = buffer.position() + entry.sizeInBytes();
        ByteBuffer batches = buffer.slice(end - entry.bytes(), entry.bytes());
        FileSystem.readFully(segment, batches, entry.position());
        int intactBytes = 0;
        for (RecordBatch batch : RecordBatches.in(batches.flip())) {
            intactBytes += batch.isCrcValid() ? batch.sizeInBytes() : 0;
        }
        if (intactBytes != entry.bytes()) {
            throw new IOException("the segment does not have what was written: " + entry);
        }
        entry.writeTo(buffer);
        buffer.position(end);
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
