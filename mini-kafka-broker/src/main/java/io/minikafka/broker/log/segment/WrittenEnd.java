package io.minikafka.broker.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The last bytes that a segment had at some moment. If something else cuts the file, the next write leaves a hole there and
 * gives the file its size again; then only these bytes tell.
 */
final class WrittenEnd {
    static final WrittenEnd NONE = new WrittenEnd(0, new byte[0]);

    /** Enough not to be all zeros, as the end of a record often is. */
    private static final int MOST_BYTES = 16;

    /** To copy so many bytes costs less than a second read. */
    private static final int NEAR_BYTES = 4096;

    private final int position;
    private final byte[] bytes;

    private WrittenEnd(int position, byte[] bytes) {
        this.position = position;
        this.bytes = bytes;
    }

    /** Reads the new end of a segment. Fails as {@link #requireIn} does, or if the file has more or less than {@code sizeInBytes}. */
    WrittenEnd next(Segment segment, int sizeInBytes) throws IOException {
        int endBytes = Math.min(MOST_BYTES, sizeInBytes);
        boolean isNear = position <= sizeInBytes && sizeInBytes - position <= NEAR_BYTES;
        int from = isNear ? position - bytes.length : sizeInBytes - endBytes;
        int expected = sizeInBytes - from;
        ByteBuffer found = read(segment, from, expected + 1); // one more, which must not be there
        if (isNear) {
            requireAtStartOf(found, segment);
        } else {
            requireIn(segment);
        }
        if (found.position() != expected) {
            throw SegmentChangedException.size(
                    segment.path(), sizeInBytes, segment.channel().size());
        }
        byte[] end = new byte[endBytes];
        found.get(expected - endBytes, end);
        return new WrittenEnd(sizeInBytes, end);
    }

    /** Fails if the segment has other bytes there now. */
    void requireIn(Segment segment) throws IOException {
        requireAtStartOf(read(segment, position - bytes.length, bytes.length), segment);
    }

    private void requireAtStartOf(ByteBuffer found, Segment segment) throws IOException {
        if (found.position() < bytes.length || !found.slice(0, bytes.length).equals(ByteBuffer.wrap(bytes))) {
            throw SegmentChangedException.content(segment.path(), position);
        }
    }

    private static ByteBuffer read(Segment segment, int from, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        segment.channel().read(buffer, from);
        return buffer;
    }
}
