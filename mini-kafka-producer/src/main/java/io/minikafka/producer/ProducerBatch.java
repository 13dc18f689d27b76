package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Records of one partition that are sent together, and the state of their delivery.
 *
 * <p>Threads: whoever holds the lock of its queue while the batch is open; the event loop from {@link
 * #setProducerState} on.
 */
final class ProducerBatch {
    final TopicPartition partition;
    private final MemoryPool memory;
    private final int limit;
    private final RecordBatchBuilder builder;
    private final BatchFormat format;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final AtomicInteger blockedThreads = new AtomicInteger();
    private byte[] array;
    private SendFuture first;
    private SendFuture last;

    /** The time of the first record; {@code linger.ms} and {@code delivery.timeout.ms} count from here. */
    final long createdNanos;
    /** Its place among the batches of its partition, also after retries. The numbers after it are free for its parts. */
    final long order;
    /** Whether somebody waits in {@code flush}: the batch does not linger. */
    boolean flushing;

    private ByteBuffer built; // null while it is open
    private boolean arrayInUse; // a request that has ended may still read the array
    private boolean released;
    private ProducerIdAndEpoch epoch; // as written in the batch
    private int sequence = RecordBatch.NO_SEQUENCE;
    private boolean hasSequence; // whether epoch and sequence are still valid
    /** A request with this batch was not answered: the broker may have written it, or may still do so. */
    boolean outcomeUnknown;
    /** Whether it results from a {@link #split}. */
    boolean isPart;
    /** The broker may have written the batch that this one is a part of, and would not recognize the part as a duplicate. */
    boolean wholeMayBeWritten;
    /** The number of failed attempts. */
    int failures;
    /** How often the partition started a new epoch because of this batch. */
    int sequenceResets;
    /** The earliest time for a retry. Has no meaning before the first attempt. */
    long retryAtNanos;
    /** Why the last attempt failed; null without a failure. */
    BrokerException lastError;

    /** Takes ownership of {@code array}, which belongs to {@code memory}. The batch takes records up to {@code limit} bytes. */
    ProducerBatch(
            TopicPartition partition,
            MemoryPool memory,
            byte[] array,
            int limit,
            BatchFormat format,
            long createdNanos,
            long order) {
        this.partition = partition;
        this.memory = memory;
        this.array = array;
        this.limit = format.sizes.grows() ? limit : Math.min(limit, array.length);
        this.builder = new RecordBatchBuilder(array, limit, format.compressor);
        this.format = format;
        this.createdNanos = createdNanos;
        this.order = order;
    }

    /** Returns null if the batch is full. The first record always fits. */
    SendFuture tryAppend(long timestamp, byte[] key, byte[] value, List<Header> headers, Callback callback) {
        if (first != null && !makeRoom(builder.sizeWith(key, value, headers, timestamp))) {
            return null;
        }
        builder.append(timestamp, key, value, headers);
        SendFuture future =
                new SendFuture(timestamp, key == null ? -1 : key.length, value == null ? -1 : value.length, callback);
        future.batch = this;
        if (first == null) {
            first = future;
        } else {
            last.next = future;
        }
        last = future;
        return future;
    }

    /** Moves the records to a larger array if they need it. Returns false if the limit or the free memory does not allow that. */
    private boolean makeRoom(long bytes) {
        if (bytes <= array.length || bytes > limit) {
            return bytes <= limit;
        }
        byte[] larger = memory.tryAllocate(format.sizes.arrayBytes((int) bytes));
        if (larger != null) {
            builder.moveTo(larger);
            memory.release(array, true);
            array = larger;
        }
        return larger != null;
    }

    /** A thread begins to wait for one of the records. Returns whether the sender has to learn of it. Any thread may call it. */
    boolean block() {
        return blockedThreads.getAndIncrement() == 0 && built == null;
    }

    int blockedThreads() {
        return blockedThreads.get();
    }

    /**
     * Whether one more record would hardly fit: the free space is less than the average record, or less than 1/64 of
     * the batch. Such a batch does not linger, because records without a key go to other partitions by then.
     */
    boolean isFull() {
        int records = builder.recordCount();
        int bytes = builder.sizeInBytes();
        return bytes >= limit || (records > 1 && limit - bytes < Math.max(bytes / records, limit >> 6));
    }

    boolean wasSent() {
        return built != null;
    }

    int recordCount() {
        return builder.recordCount();
    }

    /** The size in bytes; without compression as long as the batch is open. */
    int sizeInBytes() {
        return built == null ? builder.sizeInBytes() : built.limit();
    }

    int uncompressedBytes() {
        return builder.sizeInBytes();
    }

    boolean hasSequence() {
        return hasSequence;
    }

    /** The epoch under which it was sent last; null if it was not sent. */
    ProducerIdAndEpoch producerIdAndEpoch() {
        return epoch;
    }

    /**
     * The next {@link #setProducerState} gives a new sequence. Only for a batch that the broker cannot have written.
     */
    void clearSequence() {
        hasSequence = false;
    }

    /**
     * Writes producer id, epoch and sequence into the batch. The first call closes it.
     *
     * @throws BrokerException if the batch cannot be compressed, and so never sent
     */
    void setProducerState(ProducerIdAndEpoch newEpoch, int newSequence) {
        if (built == null) {
            built = format.transactional
                    ? builder.buildTransactional(newEpoch.producerId, newEpoch.epoch, newSequence)
                    : builder.build(newEpoch.producerId, newEpoch.epoch, newSequence);
        } else if (sequence != newSequence || epoch != newEpoch) {
            if (arrayInUse) { // a request on a lost connection may still read these bytes
                ByteBuffer copy = ByteBuffer.allocate(built.limit());
                copy.put(built.duplicate()).flip();
                built = copy;
            }
            RecordBatch.at(built, 0).setProducer(newEpoch.producerId, newEpoch.epoch, newSequence);
        }
        epoch = newEpoch;
        sequence = newSequence;
        hasSequence = true;
    }

    /** The bytes to send. The array behind them is in use until {@link #requestCompleted}. */
    ByteBuffer bytes() {
        return built.duplicate();
    }

    /** The request with these bytes was answered or has failed. {@code arrayReleased}: the channel no longer reads them. */
    void requestCompleted(boolean arrayReleased) {
        arrayInUse |= !arrayReleased;
    }

    /**
     * Moves the records of a batch that was sent into two new batches, with their futures, sequences and memory. The second header
     * may overdraw the memory, because the event loop cannot wait.
     *
     * @throws BrokerException if the parts cannot be compressed; then nothing has changed
     */
    List<ProducerBatch> split() {
        int half = recordCount() / 2;
        List<ProducerBatch> parts = List.of(part(0, half), part(half, recordCount()));
        SendFuture rest = takeFutures();
        for (SendFuture future = rest; future != null; future = future.next) {
            future.batch = null;
        }
        for (ProducerBatch part : parts) {
            part.first = rest;
            rest = rest.cutAfter(part.recordCount());
        }
        released = true;
        memory.adjust((long) array.length - parts.get(0).array.length - parts.get(1).array.length);
        parts.get(0).done.runAfterBoth(parts.get(1).done, completing(done));
        return parts;
    }

    /** Static, so that the parts do not keep the array of the whole batch alive. */
    private static Runnable completing(CompletableFuture<Void> future) {
        return () -> future.complete(null);
    }

    private ProducerBatch part(int from, int to) {
        RecordBatchBuilder trial = new RecordBatchBuilder(new byte[uncompressedBytes()], Compression.NONE);
        copyRecords(from, to, trial); // their size depends on the first timestamp and offset
        ProducerBatch part = new ProducerBatch(
                partition, memory, new byte[trial.sizeInBytes()], limit, format, createdNanos, order + from);
        copyRecords(from, to, part.builder);
        part.setProducerState(
                epoch, sequence == RecordBatch.NO_SEQUENCE ? sequence : (sequence + from) & Integer.MAX_VALUE);
        part.isPart = true;
        part.wholeMayBeWritten = outcomeUnknown;
        part.outcomeUnknown = outcomeUnknown;
        part.failures = failures;
        part.lastError = lastError;
        part.retryAtNanos = createdNanos;
        return part;
    }

    private void copyRecords(int from, int to, RecordBatchBuilder target) {
        try (RecordCursor cursor = RecordBatch.at(built, 0).records(uncompressedBytes())) {
            for (int i = 0; i < to && cursor.next(); i++) {
                if (i >= from) {
                    target.append(cursor.timestamp(), cursor.key(), cursor.value(), cursor.headers());
                }
            }
        }
    }

    /** Completes after all futures and callbacks of the records. */
    CompletableFuture<Void> done() {
        return done;
    }

    boolean isDone() {
        return first == null;
    }

    /** Completes the records, unless they are done. {@code baseOffset} is -1 if the broker did not tell it. */
    void succeed(long baseOffset, long logAppendTimeMs) {
        SendFuture futures = takeFutures();
        format.callbacks.execute(() -> succeedAll(futures, baseOffset, logAppendTimeMs));
    }

    private void succeedAll(SendFuture futures, long baseOffset, long logAppendTimeMs) {
        long offset = baseOffset;
        for (SendFuture future = futures; future != null; ) {
            SendFuture next = future.next;
            future.next = null;
            future.batch = null;
            future.succeed(partition, offset, logAppendTimeMs);
            offset += baseOffset < 0 ? 0 : 1;
            future = next;
        }
        done.complete(null);
    }

    /** Fails the records, unless they are done. */
    void fail(BrokerException cause) {
        SendFuture futures = takeFutures();
        if (futures != null) {
            format.onFailed.accept(partition.topic(), recordCount());
        }
        format.callbacks.execute(() -> failAll(futures, cause));
    }

    private void failAll(SendFuture futures, BrokerException cause) {
        for (SendFuture future = futures; future != null; ) {
            SendFuture next = future.next;
            future.next = null;
            future.batch = null;
            future.fail(partition, cause);
            future = next;
        }
        done.complete(null);
    }

    /** Returns the memory, once. Must not be called while a request is in flight. */
    void release() {
        if (!released) {
            released = true;
            memory.release(array, !arrayInUse);
        }
    }

    private SendFuture takeFutures() {
        SendFuture taken = first;
        first = null;
        last = null;
        return taken;
    }

    /** Names the batch and its size in error messages. */
    @Override
    public String toString() {
        int records = recordCount();
        return records + (records == 1 ? " record" : " records") + " in a batch of " + sizeInBytes() + " bytes for "
                + "topic " + partition.topic() + " partition " + partition.partition();
    }
}
