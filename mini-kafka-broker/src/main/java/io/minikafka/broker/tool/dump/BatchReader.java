package io.minikafka.broker.tool.dump;

import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads batches of a segment by position. It trusts no length: it allocates memory for a large batch only after its CRC
 * was checked. Bytes that are appended after the file was opened are ignored.
 */
final class BatchReader implements AutoCloseable {
    /** For reading the whole file. */
    static final int FAR_BYTES = 256 << 10;
    /** For reading single headers. */
    static final int NEAR_BYTES = 4096;

    private final FileWindow window;
    private long position;
    private BatchHeader header;

    BatchReader(Path file, int windowBytes) throws IOException {
        window = new FileWindow(file, windowBytes);
    }

    /** The size of the file when it was opened. */
    long end() {
        return window.end;
    }

    /**
     * Goes to {@code batchPosition}. Returns why there is no batch; empty if there is one, which {@link #header} then
     * returns.
     */
    Optional<String> flawAt(long batchPosition) throws IOException {
        long left = window.end - batchPosition;
        if (batchPosition < 0 || left <= 0) {
            return Optional.of("nothing lies here: the file ends");
        }
        if (left < RecordBatch.HEADER_BYTES) {
            return Optional.of("the file ends inside the header of a batch");
        }
        position = batchPosition;
        header = BatchHeader.at(window.bytes, window.load(batchPosition, RecordBatch.HEADER_BYTES));
        if (header.length() < RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD) {
            return Optional.of("a batch cannot have length " + header.length());
        }
        if (header.magic() != RecordBatch.MAGIC) {
            return Optional.of("a batch has magic " + header.magic() + ", must be " + RecordBatch.MAGIC);
        }
        return header.length() > left - RecordBatch.LOG_OVERHEAD
                ? Optional.of("a batch of length " + header.length() + " does not end in the file")
                : Optional.empty();
    }

    BatchHeader header() {
        return header;
    }

    /** Computes the CRC-32C of the current batch. */
    long computedCrc() throws IOException {
        return window.crc(position + RecordBatch.ATTRIBUTES_AT, position + header.sizeInBytes());
    }

    /** The current batch, valid until the next call. Its CRC must have been checked. */
    RecordBatch whole() throws IOException {
        int bytes = header.sizeInBytes();
        if (bytes <= window.bytes.capacity()) {
            return RecordBatch.at(window.bytes, window.load(position, bytes));
        }
        ByteBuffer batch = ByteBuffer.allocate(bytes);
        for (long from = position; batch.hasRemaining(); ) {
            int piece = Math.min(batch.remaining(), window.bytes.capacity());
            batch.put(window.bytes.array(), window.load(from, piece), piece);
            from += piece;
        }
        return RecordBatch.at(batch.flip(), 0);
    }

    @Override
    public void close() throws IOException {
        window.close();
    }
}
