package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/**
 * Collects records until they are sent: a queue of batches for each partition, and the memory of these batches.
 *
 * <p>Threads: any thread may find a topic's queues and append. Only the event loop adds partitions. It replaces the map
 * and the arrays and never changes them, so reading them needs no lock.
 */
final class Accumulator {
    /** Compressing, encrypting and writing a larger record would delay the application's thread too long. */
    private static final int MAX_DIRECT_BYTES = 16 << 10;

    final Linger linger;

    private final MemoryPool memory;
    private final BatchFormat format;
    private final LongSupplier nanoClock;
    private final SenderSignal sender;
    private final Runnable wakeSender;
    private final Optional<TransactionManager> transactions;
    private final Queue<PartitionQueue> activated = new ConcurrentLinkedQueue<>();
    private volatile Map<String, PartitionQueue[]> topics = Map.of(); // written by the event loop
    private volatile boolean closed; // written by the event loop

    Accumulator(
            BatchFormat format,
            Linger linger,
            MemoryPool memory,
            LongSupplier nanoClock,
            SenderSignal sender,
            Optional<TransactionManager> transactions) {
        this.memory = memory;
        this.format = format;
        this.linger = linger;
        this.nanoClock = nanoClock;
        this.sender = sender;
        this.wakeSender = sender::request;
        this.transactions = transactions;
    }

    /**
     * The queues of a topic's partitions, in order. Null if the topic is not known. Callers must not change the array.
     */
    PartitionQueue[] queues(String topic) {
        return topics.get(topic);
    }

    Set<String> topicNames() {
        return topics.keySet();
    }

    /**
     * Adjusts the queues to the topic's number of partitions and largest batch. On the event loop. Records of a partition that no longer
     * exists stay in its queue.
     */
    void update(String topic, int partitionCount, int maxBatchBytes) {
        PartitionQueue[] known = topics.getOrDefault(topic, new PartitionQueue[0]);
        int batchBytes = format.sizes.maxBytes(maxBatchBytes);
        for (PartitionQueue queue : known) {
            queue.limitBatches(batchBytes);
        }
        if (known.length == partitionCount) {
            return;
        }
        PartitionQueue[] resized = Arrays.copyOf(known, partitionCount);
        for (int partition = known.length; partition < partitionCount; partition++) {
            resized[partition] = new PartitionQueue(new TopicPartition(topic, partition), this, batchBytes);
        }
        Map<String, PartitionQueue[]> changed = new HashMap<>(topics);
        changed.put(topic, resized);
        topics = changed;
    }

    /** The next queue that has become non-empty; null if there is none. On the event loop. */
    PartitionQueue pollActivated() {
        return activated.poll();
    }

    /**
     * Rejects further records with an {@link IllegalStateException}, also those that wait for memory. After this, every
     * accepted record is in its queue and no batch lingers. On the event loop.
     */
    void close() {
        closed = true;
        memory.close();
        awaitAppends();
    }

    /**
     * Returns when every record that was accepted until now is in its queue. On the event loop.
     */
    void awaitAppends() {
        for (PartitionQueue[] queues : topics.values()) {
            for (PartitionQueue queue : queues) {
                // Waits for the lock: a thread that has called checkOpen has appended its record then.
                queue.forEach(batch -> {});
            }
        }
    }

    /** Throws an exception if no record is accepted now. */
    void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        if (transactions.isPresent()) {
            transactions.get().checkInTransaction("send");
        }
    }

    void activated(PartitionQueue queue) {
        activated.add(queue);
    }

    void wakeSender() {
        wakeSender.run();
    }

    /**
     * A record is in its batch. The caller holds no lock, because it may send the batch itself.
     *
     * @param isFirst whether it has begun the batch
     * @param maySend false if the caller must not do the work of the event loop
     */
    void appended(boolean isFirst, int recordBytes, boolean maySend) {
        if (!linger.needsSender(isFirst)) {
            return;
        }
        if (maySend && recordBytes <= MAX_DIRECT_BYTES) {
            sender.runOrRequest();
        } else {
            sender.request();
        }
    }

    /** A thread waits for a record of an open batch. */
    void threadBlocked() {
        if (linger.endsForBlockedThread()) {
            sender.request();
        }
    }

    /** Whether batches are sent without waiting for {@code linger.ms}. */
    boolean skipsLinger() {
        return closed || memory.hasWaiting();
    }

    long nowNanos() {
        return nanoClock.getAsLong();
    }

    /** An array for a batch that needs so many bytes. */
    byte[] allocate(int bytes, long maxWaitNanos) throws InterruptedException {
        return memory.allocate(format.sizes.arrayBytes(bytes), maxWaitNanos, wakeSender);
    }

    void release(byte[] array) {
        memory.release(array, true);
    }

    ProducerBatch newBatch(TopicPartition partition, byte[] array, int limit, long createdNanos, long order) {
        return new ProducerBatch(partition, memory, array, limit, format, createdNanos, order);
    }
}
