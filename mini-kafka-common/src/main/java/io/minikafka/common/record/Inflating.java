package io.minikafka.common.record;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Decompresses the records of one batch within a budget. Invalid bytes, an exceeded budget and a failing library all
 * cause a {@link BrokerException} and close this object.
 */
final class Inflating implements AutoCloseable {
    private final RecordBatch batch;
    private final Compression compression;
    private final InflateBudget budget;
    private InputStream stream; // null if it could not be opened
    private long inflatedBytes;

    private interface Step<T> {
        T run() throws IOException;
    }

    Inflating(RecordBatch batch, InflateBudget budget) {
        this.batch = batch;
        this.compression = batch.compression();
        this.budget = budget;
        Codec codec = compression.codec();
        try {
            this.stream = codec.decompress(batch.storedRecords());
        } catch (Codec.TooLargeException e) {
            throw tooLarge("cannot be inflated: " + e.getMessage());
        } catch (IOException | RuntimeException e) { // libraries throw many types for invalid bytes
            throw notInflatable(e);
        } catch (LinkageError e) {
            throw compression.unusable(e);
        }
    }

    /** Whether {@link #lendBlock} can be called. */
    boolean hasBlocks() {
        return stream instanceof BlockInputStream;
    }

    /** See {@link BlockInputStream#lendBlock}. */
    ByteBuffer lendBlock() {
        ByteBuffer block = decompress(((BlockInputStream) stream)::lendBlock);
        count(block.remaining());
        return block;
    }

    /** Writes at most {@code length} bytes into the array and returns their number; 0 or less means the end. */
    int read(byte[] into, int offset, int length) {
        int bytes = decompress(() -> stream.read(into, offset, length));
        count(bytes);
        return bytes;
    }

    private <T> T decompress(Step<T> step) {
        try {
            return step.run();
        } catch (Codec.TooLargeException e) {
            throw tooLarge("cannot be inflated: " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            throw notInflatable(e);
        } catch (LinkageError e) {
            close();
            throw compression.unusable(e);
        }
    }

    private void count(int bytes) {
        if (bytes > 0) {
            inflatedBytes += bytes;
            budget.take(bytes);
        }
        if (inflatedBytes > budget.batchBytes()) {
            throw tooLarge("inflate to more than the limit of " + budget.batchBytes() + " bytes");
        }
        if (budget.isSpent()) {
            throw spent();
        }
    }

    /** Fails if so many bytes are more than the budget for all batches has left, before it decompresses them. */
    void require(int bytes) {
        if (bytes > budget.leftBytes()) {
            budget.take(bytes);
            throw spent();
        }
    }

    @Override
    public void close() {
        if (stream == null) {
            return;
        }
        try {
            stream.close();
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory cannot fail on close", e);
        }
    }

    private BrokerException spent() {
        return tooLarge("inflate, with those before it, to more than the limit of " + budget.totalBytes()
                + " bytes for " + budget.scope());
    }

    private BrokerException tooLarge(String what) {
        close();
        return new BrokerException(ErrorCode.MESSAGE_TOO_LARGE, theRecords() + " " + what);
    }

    private BrokerException notInflatable(Exception e) {
        close();
        return new BrokerException(
                ErrorCode.CORRUPT_MESSAGE,
                theRecords() + " cannot be inflated as " + compression.configName() + " after " + inflatedBytes
                        + " bytes: " + e.getMessage(),
                e);
    }

    private String theRecords() {
        return "the records of the batch at offset " + batch.baseOffset() + ", stored in " + batch.sizeInBytes()
                + " bytes,";
    }
}
