package io.minikafka.broker.tool.dump;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/** Reads a file through one buffer, up to the size that the file had when it was opened. */
final class FileWindow implements AutoCloseable {
    final long end;
    final ByteBuffer bytes;
    private final FileChannel channel;
    private long start;

    FileWindow(Path file, int windowBytes) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.READ);
        try {
            end = channel.size();
        } catch (IOException e) {
            close();
            throw e;
        }
        bytes = ByteBuffer.allocate(windowBytes).limit(0);
    }

    /** Makes sure that {@link #bytes} has this range of the file, and returns its index there. */
    int load(long from, int length) throws IOException {
        if (from < start || from + length > start + bytes.limit()) {
            bytes.clear().limit((int) Math.min(bytes.capacity(), end - from));
            start = from;
            while (bytes.hasRemaining() && channel.read(bytes, from + bytes.position()) >= 0) {}
            bytes.flip();
            if (bytes.limit() < length) {
                throw new EOFException("the file has been cut to " + (from + bytes.limit()) + " bytes meanwhile");
            }
        }
        return (int) (from - start);
    }

    /** Computes the CRC-32C of the bytes from {@code from} up to {@code upTo}. */
    long crc(long from, long upTo) throws IOException {
        CRC32C crc = new CRC32C();
        for (long at = from; at < upTo; at += bytes.capacity()) {
            int length = (int) Math.min(upTo - at, bytes.capacity());
            crc.update(bytes.array(), load(at, length), length);
        }
        return crc.getValue();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
