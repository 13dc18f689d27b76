package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * The last bytes that a segment had at some moment. If something else cuts the file, the next write leaves a hole there and
 * gives the file its size again; then only these bytes tell.
 */
final class WrittenEnd {
    static final WrittenEnd NONE = new WrittenEnd(0, new byte[0]);

    /** Enough not to be all zeros, as the end of a record often is. */
    static final int MOST_BYTES = 16;

    private final int position;
    private final byte[] bytes;

    private WrittenEnd(int position, byte[] bytes) {
        this.position = position;
        this.bytes = bytes;
    }

    /** The end after the remaining bytes of {@code batches} are written at {@code position}. */
    static WrittenEnd after(ByteBuffer batches, int position) {
        byte[] end = new byte[Math.min(MOST_BYTES, batches.remaining())];
        batches.get(batches.limit() - end.length, end);
        return new WrittenEnd(position + batches.remaining(), end);
    }

    /** This one if it is at {@code sizeInBytes}. After a start or a failed write it is not, and the end is read from the file. */
    WrittenEnd orRead(Segment segment, int sizeInBytes) throws IOException {
        if (position == sizeInBytes) {
            return this;
        }
        int endBytes = Math.min(MOST_BYTES, sizeInBytes);
        return new WrittenEnd(
                sizeInBytes,
                read(segment.channel(), sizeInBytes - endBytes, endBytes).array());
    }

    /** Fails if the segment has other bytes there now. If they cannot be read, the sync that asks has failed. */
    void requireIn(Segment segment) throws IOException {
        FileChannel channel = segment.channel();
        ByteBuffer found;
        try {
            found = read(channel, position - bytes.length, bytes.length);
        } catch (IOException e) {
            throw FileSystem.asSyncFailure(segment.path(), e);
        }
        if (!found.flip().equals(ByteBuffer.wrap(bytes))) {
            throw SegmentChangedException.content(segment.path(), position);
        }
    }

    /** The same without a read if that place is in {@code recent}: bytes that were just read, and that end at {@code recentEnd}. */
    void requireIn(Segment segment, ByteBuffer recent, int recentEnd) throws IOException {
        int index = recent.limit() - (recentEnd - position) - bytes.length;
        if (position > recentEnd || index < 0) {
            requireIn(segment);
        } else if (!recent.slice(index, bytes.length).equals(ByteBuffer.wrap(bytes))) {
            throw SegmentChangedException.content(segment.path(), position);
        }
    }

    private static ByteBuffer read(FileChannel channel, int from, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        channel.read(buffer, from);
        return buffer;
    }
}
