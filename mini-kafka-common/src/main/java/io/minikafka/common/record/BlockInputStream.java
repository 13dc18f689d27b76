package io.minikafka.common.record;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Decompresses one block at a time into an array and returns its bytes. It uses heap memory only. */
abstract class BlockInputStream extends InputStream {
    private static final byte[] NONE = new byte[0];
    private static final int SPARE_BYTES = 64 << 10;
    /**
     * Each thread's spare array for blocks. It is null while a stream uses it; the stream returns it when it is closed.
     * Without this, allocating and clearing an array for each lz4 batch took a tenth of the broker's CPU, because lz4
     * does not store the decompressed length of a block.
     */
    private static final ThreadLocal<byte[]> SPARE = new ThreadLocal<>();

    private final ByteBuffer compressed;
    private byte[] copy = NONE;
    private byte[] block = NONE;
    private boolean closed;
    private int position;
    private int end;

    /** Reads {@code compressed} from its position on, and moves the position. */
    BlockInputStream(ByteBuffer compressed) {
        this.compressed = compressed;
    }

    /** Decompresses the next block into the array from {@link #room} and returns its length, or -1 at the end. */
    abstract int nextBlock() throws IOException;

    /**
     * Returns an array for a block of at most {@code bytes}. The caller has checked this number. The block starts at
     * index 0.
     */
    final byte[] room(int bytes) {
        if (block.length < bytes) {
            giveBack();
            block = bytes <= SPARE_BYTES ? spare() : new byte[bytes];
        }
        return block;
    }

    private static byte[] spare() {
        byte[] spare = SPARE.get();
        SPARE.set(null);
        return spare == null ? new byte[SPARE_BYTES] : spare;
    }

    private void giveBack() {
        if (block.length == SPARE_BYTES) {
            SPARE.set(block);
        }
        block = NONE;
    }

    final int remaining() {
        return compressed.remaining();
    }

    /** Reads the next four bytes in the buffer's byte order. */
    final int readInt() throws IOException {
        require(Integer.BYTES);
        return compressed.getInt();
    }

    final byte readByte() throws IOException {
        require(1);
        return compressed.get();
    }

    final void skip(int bytes) throws IOException {
        require(bytes);
        compressed.position(compressed.position() + bytes);
    }

    /** Returns a view of the next {@code bytes} bytes, and stays before them. */
    final ByteBuffer peek(int bytes) throws IOException {
        require(bytes);
        return compressed.slice().limit(bytes);
    }

    /**
     * Returns the next {@code bytes} bytes on the heap, without a copy if possible. They are valid until the next call.
     */
    final ByteBuffer take(int bytes) throws IOException {
        require(bytes);
        ByteBuffer taken;
        if (compressed.hasArray()) {
            taken = ByteBuffer.wrap(compressed.array(), compressed.arrayOffset() + compressed.position(), bytes);
        } else {
            copy = copy.length < bytes ? new byte[bytes] : copy;
            compressed.duplicate().get(copy, 0, bytes);
            taken = ByteBuffer.wrap(copy, 0, bytes);
        }
        skip(bytes);
        return taken;
    }

    private void require(int bytes) throws IOException {
        if (bytes < 0 || bytes > compressed.remaining()) {
            throw new EOFException(
                    Integer.toUnsignedString(bytes) + " bytes should follow, " + compressed.remaining() + " are left");
        }
    }

    @Override
    public final int read(byte[] into, int offset, int length) throws IOException {
        requireOpen();
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int bytes = Math.min(length, end - position);
        System.arraycopy(block, position, into, offset, bytes);
        position += bytes;
        return bytes;
    }

    /**
     * Reads the next block without a copy, in place of {@link #read}. It begins at index 0, and is valid until the next call. At the end
     * of the stream it is empty.
     */
    final ByteBuffer lendBlock() throws IOException {
        requireOpen();
        int bytes = hasMore() ? end : 0;
        position = end;
        return ByteBuffer.wrap(block, 0, bytes);
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the stream is closed");
        }
    }

    private boolean hasMore() throws IOException {
        while (position == end) {
            int bytes = nextBlock();
            if (bytes < 0) {
                return false;
            }
            position = 0;
            end = bytes;
        }
        return true;
    }

    @Override
    public final void close() {
        closed = true;
        giveBack();
    }

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }
}
