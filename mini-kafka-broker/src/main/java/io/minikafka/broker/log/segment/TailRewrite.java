package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the end of a segment once more, in place. After a failed fsync, the operating system may show data that it could not
 * write, and never write it again. The next fsync after the rewrite shows whether that data is on the disk.
 *
 * <p>Threads: the one that syncs the log. Appends and reads may go on.
 */
public final class TailRewrite {
    private static final Logger LOG = LoggerFactory.getLogger(TailRewrite.class);
    private static final int PIECE_BYTES = 1 << 20;

    private TailRewrite() {}

    /** Rewrites the batches between two offsets, within the first {@code bytes} of the segment. The file keeps its age, by which retention may judge it. */
    public static void run(FileSystem files, Segment segment, long fromOffset, long endOffset, int bytes)
            throws IOException {
        FileChannel channel = segment.channel();
        int limit = positionOf(segment, endOffset, bytes);
        long modifiedMs = files.lastModifiedMs(segment.path());
        for (long at = positionOf(segment, fromOffset, bytes); at < limit; at += PIECE_BYTES) {
            long position = at;
            ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, limit - at));
            try {
                FileSystem.readFully(channel, piece, position);
            } catch (IOException e) {
                throw FileSystem.asSyncFailure(segment.path(), e);
            }
            files.freeRoom(() -> FileSystem.writeFully(channel, piece.rewind(), position));
        }
        try {
            files.setLastModifiedMs(segment.path(), modifiedMs);
        } catch (IOException e) { // only its owner may do that
            LOG.debug("{} looks newer than it is", segment.path(), e);
        }
    }

    private static int positionOf(Segment segment, long offset, int bytes) throws IOException {
        try {
            return segment.batches().endBefore(offset, bytes).position();
        } catch (IOException e) {
            throw FileSystem.asSyncFailure(segment.path(), e);
        }
    }
}
