package io.minikafka.common.record;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Decompresses a chunk of raw snappy piece by piece, through a ring buffer. The library only decompresses a chunk as a
 * whole, and librdkafka writes a batch of any size as one chunk.
 *
 * <p>A chunk is a sequence of elements (snappy's format_description.txt). Each is a literal, or a copy of earlier output.
 * Snappy's own compressor copies from the last 64 KiB only.
 */
final class LongSnappyChunk {
    private static final int LITERAL = 0;
    private static final int COPY_WITH_1_BYTE = 1;
    private static final int COPY_WITH_2_BYTES = 2;
    private static final int LONGEST_LITERAL_IN_TAG = 60;

    private final ByteBuffer compressed;
    private final int length;
    private final byte[] ring;
    private int written;
    private int elementLeft; // bytes that the current element has yet to write
    private int distance; // from where it copies; 0 for a literal

    /**
     * @param compressed the elements, which follow the chunk's length
     * @param length of the decompressed chunk
     * @param ring gets the pieces; a copy may reach back as far as this is long
     */
    LongSnappyChunk(ByteBuffer compressed, int length, byte[] ring) {
        this.compressed = compressed;
        this.length = length;
        this.ring = ring;
    }

    boolean hasNext() {
        return written < length;
    }

    /** Writes the next piece into the ring, from index 0 on, and returns its length. */
    int next() throws IOException {
        int end = Math.min(ring.length, length - written);
        for (int at = 0; at < end; ) {
            if (elementLeft == 0) {
                beginElement();
            }
            int bytes = Math.min(elementLeft, end - at);
            if (distance == 0) {
                compressed.get(ring, at, bytes);
            } else {
                copy(at, bytes);
            }
            at += bytes;
            written += bytes;
            elementLeft -= bytes;
        }
        if (!hasNext() && compressed.hasRemaining()) {
            throw new IOException(compressed.remaining() + " bytes are left over after the chunk");
        }
        return end;
    }

    private void beginElement() throws IOException {
        int tag = (int) readLittleEndian(1);
        int type = tag & 3;
        long bytes = (tag >> 2) + 1L;
        if (type == LITERAL) {
            distance = 0;
            if (bytes > LONGEST_LITERAL_IN_TAG) {
                bytes = readLittleEndian((int) bytes - LONGEST_LITERAL_IN_TAG) + 1;
            }
            require(bytes);
        } else if (type == COPY_WITH_1_BYTE) {
            bytes = ((tag >> 2) & 7) + 4L;
            distance = checkDistance((long) (tag >> 5) << 8 | readLittleEndian(1));
        } else {
            distance = checkDistance(readLittleEndian(type == COPY_WITH_2_BYTES ? 2 : 4));
        }
        if (bytes > length - written) {
            throw new IOException("the chunk is longer than the " + length + " bytes that it claims");
        }
        elementLeft = (int) bytes;
    }

    private int checkDistance(long back) throws IOException {
        if (back == 0 || back > written) {
            throw new IOException("a copy from " + back + " bytes back, must be 1 to " + written);
        }
        if (back > ring.length) {
            throw new Codec.TooLargeException("a copy from " + back + " bytes back, more than " + ring.length);
        }
        return (int) back;
    }

    /** Copies byte by byte, because a copy may repeat its own output. */
    private void copy(int to, int bytes) {
        int from = to >= distance ? to - distance : to - distance + ring.length;
        for (int i = 0; i < bytes; i++) {
            ring[to + i] = ring[from++];
            if (from == ring.length) {
                from = 0;
            }
        }
    }

    private long readLittleEndian(int bytes) throws IOException {
        require(bytes);
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (compressed.get() & 0xFFL) << (8 * i);
        }
        return value;
    }

    private void require(long bytes) throws IOException {
        if (bytes > compressed.remaining()) {
            throw new EOFException(bytes + " bytes should follow, " + compressed.remaining() + " are left");
        }
    }
}
