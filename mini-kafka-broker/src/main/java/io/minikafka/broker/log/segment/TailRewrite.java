package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Repairs a log after a failed fsync, when it is opened again. The operating system may show data that it could not
 * write, and never write it again. So everything after the recovery point is read and written once more; the next
 * fsync then shows whether it is on the disk. The file {@code out-of-service} in the partition's folder requests this.
 *
 * <p>Threads: the one that opens the log; {@link #ask} the one whose fsync failed.
 */
public final class TailRewrite {
    static final String MARK = "out-of-service";

    private static final int PIECE_BYTES = 1 << 20;

    private final FileSystem files;
    private final Path mark;

    public TailRewrite(FileSystem files, Path folder) {
        this.files = files;
        this.mark = folder.resolve(MARK);
    }

    /** Writes the file, with the reason in it for the operator. A broken disk may refuse even that. */
    public void ask(String reason) throws IOException {
        files.replace(mark, (reason + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public boolean isAskedFor() {
        return files.exists(mark);
    }

    /** Reads and writes all bytes from {@code offset} on, in place. */
    public void run(LogView view, long offset) throws IOException {
        for (int i = view.indexOf(offset); i < view.segmentCount(); i++) {
            Segment segment = view.segment(i);
            int limit = view.bytesOf(i);
            segment.whileUsed(() -> {
                rewrite(segment, offset, limit);
                return null;
            });
        }
    }

    private static void rewrite(Segment segment, long offset, int limit) throws IOException {
        int from = offset <= segment.baseOffset() ? 0 : segment.batches().positionOf(offset, limit);
        for (int at = from; at < limit; at += PIECE_BYTES) {
            ByteBuffer piece = ByteBuffer.allocate(Math.min(PIECE_BYTES, limit - at));
            FileSystem.readFully(segment.channel(), piece, at);
            FileSystem.writeFully(segment.channel(), piece.flip(), at);
        }
    }

    public void done() throws IOException {
        files.delete(mark);
    }
}
