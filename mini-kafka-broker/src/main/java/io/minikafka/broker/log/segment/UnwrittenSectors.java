package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Recognizes an append that a power cut has interrupted. The file has its new size then, but some sectors lack what was appended to them.
 * They have zeros from the old end of the data to their own end.
 */
public final class UnwrittenSectors {
    private static final int SECTOR_BYTES = 512;

    /** A batch begins with the zeros of its offset. It ends with one if its last record has no headers, and with more if the value does. */
    private static final int MIN_ZEROS = 8;

    private UnwrittenSectors() {}

    /**
     * Whether the invalid batch at {@code position} lies in such a sector, wholly or in part.
     *
     * @param isPowerCutKnown then the last sector of the file counts, however few bytes it has
     */
    public static boolean explainDamage(FileChannel segment, int position, boolean isPowerCutKnown) throws IOException {
        long size = segment.size();
        long batchEnd = position + (long) RecordBatch.HEADER_BYTES;
        if (batchEnd <= size) {
            int length = read(segment, position + RecordBatch.LENGTH_AT, Integer.BYTES)
                    .getInt(0);
            long announcedEnd = position + (long) RecordBatch.LOG_OVERHEAD + length;
            batchEnd = announcedEnd <= size ? Math.max(batchEnd, announcedEnd) : batchEnd;
        }
        for (long from = position; from < Math.min(batchEnd, size); ) {
            long upTo = Math.min(size, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
            int bytes = (int) (upTo - from);
            if ((bytes >= MIN_ZEROS || (isPowerCutKnown && upTo == size))
                    && read(segment, from, bytes).equals(ByteBuffer.allocate(bytes))) {
                return true;
            }
            from = upTo;
        }
        return false;
    }

    private static ByteBuffer read(FileChannel segment, long position, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes);
        FileSystem.readFully(segment, content, position);
        return content.flip();
    }
}
