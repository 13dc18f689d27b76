package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The batches of one partition that wait to be sent, oldest first. The last one takes more records until it is sent.
 *
 * <p>Threads: any thread may append; the event loop does the rest. The lock guards the batches. It is held for one
 * record or one look, and never while waiting.
 */
final class PartitionQueue {
    /** The delay of an empty queue. */
    static final long NEVER = Long.MAX_VALUE;
    /** The longest wait of a caller that must neither wait nor do the work of the event loop. */
    static final long NO_WAIT = -1;

    private final TopicPartition partition;
    private final Accumulator accumulator;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<ProducerBatch> batches = new ArrayDeque<>();
    private volatile int batchBytes; // written by the event loop
    private long nextOrder;
    private boolean active; // whether the event loop knows that the queue is not empty

    PartitionQueue(TopicPartition partition, Accumulator accumulator, int batchBytes) {
        this.batchBytes = batchBytes;
        this.partition = partition;
        this.accumulator = accumulator;
    }

    TopicPartition partition() {
        return partition;
    }

    /** Sets the size up to which new batches take records. */
    void limitBatches(int bytes) {
        batchBytes = bytes;
    }

    /**
     * Writes a record into the open batch. Waits for memory if the record needs a new batch.
     *
     * @param recordBytes size of a batch with this record alone
     * @param maxWaitNanos longest wait for memory, or {@link #NO_WAIT}
     */
    SendFuture append(
            long timestamp,
            byte[] key,
            byte[] value,
            List<Header> headers,
            Callback callback,
            int recordBytes,
            long maxWaitNanos)
            throws InterruptedException {
        SendFuture future;
        boolean full;
        int arrayBytes;
        lock.lock();
        try {
            accumulator.checkOpen();
            future = tryAppend(timestamp, key, value, headers, callback);
            full = future != null && batches.getLast().isFull();
            arrayBytes = future == null && maxWaitNanos > 0 ? Math.max(recordBytes, backlogBytes()) : recordBytes;
        } finally {
            lock.unlock();
        }
        if (future == null) {
            byte[] array = accumulator.allocate(arrayBytes, maxWaitNanos);
            return appendToNew(timestamp, key, value, headers, callback, recordBytes, array, maxWaitNanos != NO_WAIT);
        }
        accumulator.appended(false, recordBytes, maxWaitNanos != NO_WAIT);
        if (full) {
            accumulator.wakeSender();
        }
        return future;
    }

    /** What a batch needs that follows a backlog. It cannot grow later if the buffer is full, and small batches would keep it full. */
    private int backlogBytes() {
        ProducerBatch last = batches.peekLast();
        return last == null || last.wasSent() ? 0 : (int) Math.min(batchBytes, 2L * last.uncompressedBytes());
    }

    private SendFuture tryAppend(long timestamp, byte[] key, byte[] value, List<Header> headers, Callback callback) {
        assert lock.isHeldByCurrentThread();
        ProducerBatch last = batches.peekLast();
        return last == null || last.wasSent() ? null : last.tryAppend(timestamp, key, value, headers, callback);
    }

    private SendFuture appendToNew(
            long timestamp,
            byte[] key,
            byte[] value,
            List<Header> headers,
            Callback callback,
            int recordBytes,
            byte[] array,
            boolean maySend) {
        SendFuture future;
        boolean full;
        lock.lock();
        try {
            accumulator.checkOpen();
            future = tryAppend(
                    timestamp, key, value, headers, callback); // another thread may have added a batch meanwhile
            if (future == null) {
                future = addBatch(array, accumulator.nowNanos()).tryAppend(timestamp, key, value, headers, callback);
                array = null;
            }
            full = batches.size() > 1 || batches.getLast().isFull();
        } finally {
            lock.unlock();
            if (array != null) {
                accumulator.release(array);
            }
        }
        accumulator.appended(true, recordBytes, maySend);
        if (full && accumulator.linger.choosesItself) { // the sender may be waiting with the other batches
            accumulator.wakeSender();
        }
        return future;
    }

    /**
     * Appends a record that was accepted earlier, even if the producer accepts no new ones. On the event loop.
     *
     * @param newArray for a new batch, if the record needs one
     */
    void append(DeferredRecord record, Supplier<byte[]> newArray) {
        Callback callback = record.completion(partition);
        lock.lock();
        try {
            if (tryAppend(record.timestamp, record.key, record.value, record.headers, callback) == null) {
                addBatch(newArray.get(), record.acceptedNanos)
                        .tryAppend(record.timestamp, record.key, record.value, record.headers, callback);
            }
        } finally {
            lock.unlock();
        }
    }

    private ProducerBatch addBatch(byte[] array, long createdNanos) {
        int limit = batchBytes;
        ProducerBatch batch = accumulator.newBatch(partition, array, limit, createdNanos, nextOrder);
        nextOrder += Math.max(limit, array.length); // more than it can have records, and therefore parts
        batches.addLast(batch);
        activate();
        return batch;
    }

    private void activate() {
        assert lock.isHeldByCurrentThread();
        if (!active) {
            active = true;
            accumulator.activated(this);
        }
    }

    /** The time until the first batch may be sent: 0 if it may be sent now, {@link #NEVER} without a batch. */
    long delayNanos(long nowNanos, Optional<BrokerConnection> leader) {
        lock.lock();
        try {
            ProducerBatch first = batches.peekFirst();
            if (first == null) {
                return NEVER;
            }
            if (first.wasSent()) {
                return Math.max(0, first.retryAtNanos - nowNanos);
            }
            if (batches.size() > 1 || first.isFull() || first.flushing || accumulator.skipsLinger()) {
                return 0;
            }
            return accumulator.linger.delayNanos(first, leader, nowNanos);
        } finally {
            lock.unlock();
        }
    }

    /** Whether there is a next batch, and it meets the condition. */
    boolean nextIs(Predicate<ProducerBatch> condition) {
        lock.lock();
        try {
            return !batches.isEmpty() && condition.test(batches.getFirst());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes out the first batch if it meets the condition; else returns null. The batch takes no more records.
     */
    ProducerBatch pollIf(Predicate<ProducerBatch> condition) {
        lock.lock();
        try {
            ProducerBatch first = batches.peekFirst();
            return first != null && condition.test(first) ? batches.pollFirst() : null;
        } finally {
            lock.unlock();
        }
    }

    /** The age of the oldest batch; -1 without a batch. */
    long ageNanos(long nowNanos) {
        lock.lock();
        try {
            return batches.isEmpty() ? -1 : Math.max(0, nowNanos - batches.getFirst().createdNanos);
        } finally {
            lock.unlock();
        }
    }

    /** Puts a batch that is to be retried back to its place in the order. */
    void reenqueue(ProducerBatch batch) {
        lock.lock();
        try {
            Deque<ProducerBatch> before = new ArrayDeque<>();
            while (!batches.isEmpty() && batches.getFirst().order < batch.order) {
                before.push(batches.pollFirst());
            }
            batches.addFirst(batch);
            before.forEach(batches::addFirst);
            activate();
        } finally {
            lock.unlock();
        }
    }

    /** Whether a batch that is older than {@code batch} waits here. */
    boolean hasBefore(ProducerBatch batch) {
        return nextIs(first -> first.order < batch.order);
    }

    /** Calls {@code action} under the lock; it must return quickly. */
    void forEach(Consumer<ProducerBatch> action) {
        lock.lock();
        try {
            batches.forEach(action);
        } finally {
            lock.unlock();
        }
    }

    /** Takes out the batches that meet the condition. */
    List<ProducerBatch> pollAll(Predicate<ProducerBatch> condition) {
        lock.lock();
        try {
            List<ProducerBatch> taken = new ArrayList<>(batches);
            taken.removeIf(condition.negate());
            batches.removeIf(condition);
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Returns true if the queue is empty. Then the next record activates it again. */
    boolean deactivateIfEmpty() {
        lock.lock();
        try {
            active = !batches.isEmpty();
            return !active;
        } finally {
            lock.unlock();
        }
    }
}
