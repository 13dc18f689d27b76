package io.minikafka.common.record;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Compresses and decompresses the records of a batch. Each {@link Compression} except NONE has one implementation.
 * It is public only for the classes that {@link UnresolvedLibrary} loads.
 *
 * <p>Threads: any thread may use a codec, but only one at a time may use an encoder or a stream.
 */
public interface Codec {
    /**
     * The most decompressed bytes that a codec holds at once. A larger window is refused. Every zstd decoder
     * has to support this size (RFC 8878, 3.1.1.1.2), and it is twice the largest lz4 block.
     */
    int MAX_HELD_BYTES = 8 << 20;

    /** The caller closes the encoder. {@code level} is one of {@link Compression#levels}. */
    Encoder encoder(int level);

    /**
     * Returns a stream of the decompressed bytes. It decompresses while it is read, and never allocates memory only
     * because the compressed bytes claim a size. The reader limits how much it reads. Closing the stream frees its
     * memory outside the heap.
     *
     * @param compressed read from its position to its limit; the stream moves the position
     * @throws TooLargeException if the stream would have to hold more than {@link #MAX_HELD_BYTES}; reading can throw
     *     it too
     */
    InputStream decompress(ByteBuffer compressed) throws IOException;

    /** Compresses one byte range after the other. It reuses its memory until it is closed. */
    interface Encoder extends AutoCloseable {
        /** The largest compressed size of {@code length} bytes. {@link #encode} needs this much room. */
        long maxBytes(int length);

        /** Writes the complete compressed form to the beginning of {@code into} and returns its length. */
        int encode(byte[] source, int offset, int length, byte[] into);

        @Override
        void close();
    }

    /** The compressed bytes may be valid, but decompressing them needs more memory than allowed. */
    final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLargeException(String message) {
            super(message);
        }
    }
}
