package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A range of whole batches in a file, ready for a file transfer to a socket. Its owner closes it after the transfer.
 * Until then the file stays open, even if the log is closed or deleted. Batches that were made for one response are
 * {@link #inMemory} instead.
 *
 * <p>Threads: one owner at a time, any thread.
 */
public final class LogRegion implements AutoCloseable {
    /**
     * A region that names aborted transactions ends after the markers of so many. A megabyte can have thousands, and the answer needs
     * memory for each.
     */
    public static final int MANY_ABORTED = 1000;

    private static final LogRegion EMPTY = new LogRegion(null, null, 0, 0, 0, Transactions.NONE);

    private final Segment segment; // null in the empty region, and in memory
    private final FileChannel channel;
    private final ByteBuffer memory; // null unless the region is in memory
    private final int position;
    private final int sizeInBytes;
    private final long offsetCount;
    private final Transactions transactions;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The transactions with records in a region, as far as the reader wants to know. */
    record Transactions(List<AbortedTransaction> aborted, List<AbortedTransaction> open) {
        static final Transactions NONE = new Transactions(List.of(), List.of());
    }

    /** Takes over a reference to {@code segment} and releases it in {@link #close}. */
    LogRegion(
            Segment segment,
            FileChannel channel,
            int position,
            int sizeInBytes,
            long offsetCount,
            Transactions transactions) {
        this.segment = segment;
        this.channel = channel;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
        this.offsetCount = offsetCount;
        this.transactions = transactions;
        this.memory = null;
    }

    private LogRegion(ByteBuffer memory) {
        this.segment = null;
        this.channel = null;
        this.position = 0;
        this.sizeInBytes = memory.remaining();
        this.offsetCount = 0;
        this.transactions = Transactions.NONE;
        this.memory = memory;
    }

    /** Takes over batches that are in no file, so that they can be sent. The region counts no offsets, and closing it has no effect. */
    public static LogRegion inMemory(ByteBuffer batches) {
        return new LogRegion(batches);
    }

    /** Whether the bytes are in the heap. Then there is no {@link #channel}. */
    public boolean isInMemory() {
        return memory != null;
    }

    /** A region without bytes. Closing it has no effect. */
    public static LogRegion empty() {
        return EMPTY;
    }

    public boolean isEmpty() {
        return sizeInBytes == 0;
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /**
     * The number of offsets from the requested one to the end; the number of records, unless compaction removed some.
     */
    public long offsetCount() {
        return offsetCount;
    }

    /**
     * The aborted transactions with records in this region, which a {@code read_committed} consumer skips. Empty if it was read
     * with another isolation level.
     */
    public List<AbortedTransaction> abortedTransactions() {
        return transactions.aborted;
    }

    /** For one pass over the batches. Knows no transactions if the region was read for {@code read_uncommitted}. */
    public RegionTransactions transactions() {
        return new RegionTransactions(transactions.aborted, transactions.open);
    }

    /** Whether regions hold so many files open that a response should take no further one. */
    public boolean areFilesScarce() {
        return segment != null && segment.areFilesScarce();
    }

    /** The position of the first batch in {@link #channel}. */
    public long position() {
        return position;
    }

    /** The open file, for positional reads only; the caller must not close it. The empty region has none. */
    public FileChannel channel() {
        if (channel == null) {
            throw new IllegalStateException("a region that is empty or in memory has no file");
        }
        return channel;
    }

    /** Gives this region away for one with only the batches between two positions of the file, which have so many offsets. */
    LogRegion narrowTo(int start, int end, long offsets) {
        closed.set(true);
        return new LogRegion(segment, channel, start, end - start, offsets, transactions);
    }

    /** Copies the bytes into a new buffer. */
    public ByteBuffer readFully() {
        ByteBuffer bytes = ByteBuffer.allocate(sizeInBytes);
        readFully(bytes);
        return bytes.flip();
    }

    /**
     * Copies all its bytes to where {@code target} is.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR naming the file, where it cannot be read or is too short
     */
    public void readFully(ByteBuffer target) {
        if (memory != null) {
            target.put(memory.duplicate());
        }
        if (segment == null) {
            return;
        }
        ByteBuffer bytes = target.slice(target.position(), sizeInBytes);
        try {
            FileSystem.readFully(segment.channel(), bytes, position);
        } catch (IOException e) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "reading " + sizeInBytes + " bytes at position " + position + " of " + segment.path() + ": "
                            + e.getMessage(),
                    e);
        }
        target.position(target.position() + sizeInBytes);
    }

    @Override
    public void close() {
        if (segment != null && closed.compareAndSet(false, true)) {
            segment.release();
        }
    }
}
