package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.FileSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/**
 * Appends frames to a new file. Each is on the disk before the next one begins, so a power cut can tear only the last. After a failure
 * it must be closed.
 */
public final class JournalWriter implements Closeable {
    private final FileSystem files;
    private final JournalFile file;
    private final FileChannel channel;
    private int sizeInBytes;

    private JournalWriter(FileSystem files, JournalFile file, FileChannel channel) {
        this.files = files;
        this.file = file;
        this.channel = channel;
    }

    /** The caller syncs the folder. */
    public static JournalWriter create(FileSystem files, JournalFile file) throws IOException {
        return new JournalWriter(
                files, file, files.open(file.path(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    public void append(Frame frame) throws IOException {
        write(frame.bytes());
    }

    /** Appends an empty frame, which tells a reader that the file is whole. */
    public void finish() throws IOException {
        write(ByteBuffer.allocate(Frame.HEADER_BYTES));
    }

    private void write(ByteBuffer frame) throws IOException {
        long found = files.size(file.path()); // by name, because writes to a deleted file succeed
        if (found != sizeInBytes) {
            throw new IOException(file.path() + " has " + found + " bytes, although " + sizeInBytes + " were written");
        }
        Frame.writeHeader(frame, file.id(), sizeInBytes);
        FileSystem.writeFully(channel, frame, sizeInBytes);
        channel.force(false);
        sizeInBytes += frame.limit();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
