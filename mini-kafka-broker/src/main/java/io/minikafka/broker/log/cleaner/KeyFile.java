package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The temporary file of a pass whose keys do not fit into memory. It holds sequences of numbers, whose checksums stay in memory. Every
 * release deletes it at a start, because of its suffix.
 *
 * <p>Threads: one.
 */
final class KeyFile implements AutoCloseable {
    private static final String NAME = "keys" + SegmentFiles.CLEANED;
    private static final int BUFFER_BYTES = 64 << 10;

    private final PartitionLog log;
    private final Path path;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.nativeOrder());
    private final EarlySyncs syncs;
    private FileChannel channel; // null unless the file is open
    private long size;
    private long bytesMoved;

    KeyFile(PartitionLog log) {
        this.log = log;
        this.path = log.folder().resolve(NAME);
        this.syncs = new EarlySyncs(log.appends.pacing(), Long.MAX_VALUE); // it need not reach the disk
    }

    void create() throws IOException {
        boolean isOpen = log.whileOpen(() -> channel = log.files()
                .open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE));
        if (!isOpen) {
            throw new IOException(log.partition() + " is closed");
        }
    }

    /** Begins an empty sequence at the end of the file. The one before it must not grow any more. */
    Sequence newSequence() {
        return new Sequence(size);
    }

    /** What the file takes on the disk. */
    long size() {
        return channel == null ? 0 : size;
    }

    /** The bytes that were read and written so far. */
    long bytesMoved() {
        return bytesMoved;
    }

    /** Deletes the file. If the log is closed, its name may belong to another log, so the file is only emptied. */
    @Override
    public void close() throws IOException {
        if (channel == null) {
            return;
        }
        try (FileChannel open = channel) {
            channel = null;
            open.truncate(0);
        }
        log.whileOpen(() -> log.files().delete(path));
    }

    /** Numbers that are written in order, and then read in order. */
    final class Sequence {
        private final long start;
        private final CRC32C written = new CRC32C();
        private final CRC32C read = new CRC32C();
        private int length;
        private int nextToRead;

        private Sequence(long start) {
            this.start = start;
        }

        /** Begins an empty sequence in the place of this one. It may grow as far as this one has been read. */
        Sequence replacement() {
            return new Sequence(start);
        }

        void append(long[] numbers, int from, int count) throws IOException {
            for (int done = 0; done < count; ) {
                int piece = Math.min(count - done, BUFFER_BYTES / Long.BYTES);
                buffer.clear().limit(piece * Long.BYTES).asLongBuffer().put(numbers, from + done, piece);
                written.update(buffer.array(), 0, buffer.limit());
                long position = start + (long) length * Long.BYTES;
                if (position == size) {
                    log.files().requireRoom(DiskUse.RECORDS, buffer.limit());
                    size += buffer.limit();
                }
                FileSystem.writeFully(channel, buffer, position);
                syncs.written(channel, buffer.limit());
                bytesMoved += buffer.limit();
                length += piece;
                done += piece;
            }
        }

        /**
         * Reads the next numbers, and returns how many: fewer than {@code most} only at the end. Damage shows only at the end, so no
         * record may be removed before that.
         */
        int read(long[] numbers, int from, int most) throws IOException {
            int count = Math.min(most, length - nextToRead);
            for (int done = 0; done < count; ) {
                int piece = Math.min(count - done, BUFFER_BYTES / Long.BYTES);
                FileSystem.readFully(
                        channel, buffer.clear().limit(piece * Long.BYTES), start + (long) nextToRead * Long.BYTES);
                read.update(buffer.array(), 0, buffer.limit());
                buffer.flip().asLongBuffer().get(numbers, from + done, piece);
                bytesMoved += buffer.limit();
                nextToRead += piece;
                done += piece;
            }
            if (nextToRead == length && read.getValue() != written.getValue()) {
                throw new IOException(path + " has a wrong CRC in the part that begins at position " + start);
            }
            return count;
        }

        /** Reads the whole sequence to the start of {@code numbers}, and returns its length. */
        int readAll(long[] numbers) throws IOException {
            nextToRead = 0;
            read.reset();
            return read(numbers, 0, length);
        }
    }
}
