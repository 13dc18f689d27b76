package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The records whose sender could not wait for metadata or a schema, in a queue for each topic. While a topic has such a queue, all its records
 * go through it, which keeps their order. They count against {@code buffer.memory}, and expire after {@code delivery.timeout.ms}.
 *
 * <p>Threads: any thread may call {@link #has} and {@link #add}; the rest belongs to the event loop. It removes a record only after
 * that is in its batch, so that no later record can overtake it.
 */
final class DeferredRecords {
    /** About what the objects of a waiting record take. */
    private static final int OVERHEAD_BYTES = 160;

    private final Accumulator accumulator;
    private final MemoryPool memory;
    private final TopicMetadata metadata;
    private final BatchFormat format;
    private final RecordSizes sizes;
    private final long deliveryTimeoutMs;
    private final Consumer<BrokerException> onFailed;

    private final ReentrantLock lock = new ReentrantLock(); // guards adding a record, and removing a topic
    private final Map<String, Deque<DeferredRecord>> topics = new ConcurrentHashMap<>(); // no queue is empty
    /** By schema, the one callback that wakes the sender at its arrival, however many records wait for it and expire. */
    private final IdentityHashMap<CompletableFuture<?>, CompletableFuture<?>> wakeups = new IdentityHashMap<>();
    /** The memory of the records that have just left. It pays for their batches, so an accepted record never lacks memory. */
    private long creditBytes;

    /** {@code onFailed} is called for each record that fails here, before its callback. */
    DeferredRecords(
            Accumulator accumulator,
            MemoryPool memory,
            TopicMetadata metadata,
            BatchFormat format,
            ProducerConfig config,
            Consumer<BrokerException> onFailed) {
        this.accumulator = accumulator;
        this.memory = memory;
        this.metadata = metadata;
        this.format = format;
        this.sizes = new RecordSizes(config);
        this.deliveryTimeoutMs = config.deliveryTimeoutMs;
        this.onFailed = onFailed;
    }

    boolean has(String topic) {
        return topics.containsKey(topic);
    }

    /** Accepts a record, or throws as {@link MemoryPool#allocate} and {@link Accumulator#checkOpen} do. */
    void add(String topic, DeferredRecord record, long maxWaitNanos) throws InterruptedException {
        long bytes = Math.min(memory.limitBytes(), (long) record.batchBytes() + OVERHEAD_BYTES);
        record.chargedBytes = (int) Math.min(Integer.MAX_VALUE, bytes);
        memory.charge(record.chargedBytes, maxWaitNanos, accumulator::wakeSender);
        lock.lock();
        try {
            accumulator.checkOpen();
            record.acceptedNanos = accumulator.nowNanos();
            if (has(topic)) {
                topics.get(topic).addLast(record);
            } else {
                topics.put(topic, new ConcurrentLinkedDeque<>(List.of(record)));
                accumulator.wakeSender();
            }
        } catch (RuntimeException e) {
            memory.adjust(record.chargedBytes);
            throw e;
        } finally {
            lock.unlock();
        }
    }

    boolean isEmpty() {
        return lastRecords().isEmpty();
    }

    /** Moves records into batches, or fails them. Returns the longest time until the next call, in nanoseconds. */
    long run() {
        if (topics.isEmpty()) {
            return PartitionQueue.NEVER;
        }
        removeWhile(this::tryFinish);
        long delayNanos = PartitionQueue.NEVER;
        for (Deque<DeferredRecord> records : topics.values()) {
            DeferredRecord first = records.getFirst();
            boolean waits = first.isDraft()
                    ? wakeups.containsKey(first.missingSchema())
                    : first.metadata != null && !first.metadata.isDone();
            delayNanos = Math.min(delayNanos, waits ? untilExpiryNanos(first) : 0);
        }
        return delayNanos;
    }

    /** Calls {@code flushBatches} now, and again for each topic when its present records have left. Completes after all calls. */
    CompletableFuture<Void> flush(Supplier<CompletableFuture<Void>> flushBatches) {
        List<CompletableFuture<Void>> flushes = new ArrayList<>(List.of(flushBatches.get()));
        for (DeferredRecord last : lastRecords().values()) {
            if (last.left == null) {
                last.left = new CompletableFuture<>();
            }
            flushes.add(last.left.thenCompose(none -> flushBatches.get()));
        }
        return Futures.allOf(flushes);
    }

    void failAll(BrokerException cause) {
        removeWhile((topic, record) -> {
            fail(topic, record, cause);
            return true;
        });
    }

    /** The newest record of each topic. Waits for a thread that has passed {@link Accumulator#checkOpen}. */
    private Map<String, DeferredRecord> lastRecords() {
        lock.lock();
        try {
            Map<String, DeferredRecord> last = new HashMap<>();
            topics.forEach((topic, records) -> last.put(topic, records.getLast()));
            return last;
        } finally {
            lock.unlock();
        }
    }

    /** Leaves out records that come meanwhile, so that neither callbacks nor fast senders can keep the event loop here. */
    private void removeWhile(BiPredicate<String, DeferredRecord> finished) {
        lastRecords().forEach((topic, last) -> {
            Deque<DeferredRecord> records = topics.get(topic);
            DeferredRecord removed = null;
            while (removed != last && finished.test(topic, records.getFirst())) {
                removed = removeFirst(topic, records);
            }
        });
        memory.adjust(creditBytes);
        creditBytes = 0;
    }

    @SuppressWarnings("ReferenceEquality") // the same instance is meant
    private DeferredRecord removeFirst(String topic, Deque<DeferredRecord> records) {
        DeferredRecord record;
        DeferredRecord next;
        lock.lock();
        try {
            record = records.removeFirst();
            next = records.peekFirst();
            if (next == null) {
                topics.remove(topic);
            }
        } finally {
            lock.unlock();
        }
        if (record.metadata != null && (next == null || next.metadata != record.metadata)) {
            record.metadata.cancel(false); // no record needs the answer any more
        }
        if (record.left != null) {
            format.callbacks.execute(() -> record.left.complete(null));
        }
        return record;
    }

    /** Returns false if the record has to wait longer. */
    private boolean tryFinish(String topic, DeferredRecord record) {
        CompletableFuture<?> schema = record.missingSchema();
        if (schema != null) {
            return awaitSchema(topic, record, schema);
        }
        PartitionQueue[] queues = accumulator.queues(topic);
        int count = queues == null ? 0 : queues.length;
        int partition;
        try {
            if (record.isDraft()) {
                finishDraft(topic, record);
            }
            partition = count == 0 ? 0 : record.partition.of(record.key, record.value, count);
        } catch (Throwable t) { // also of a serializer or partitioner: the other records must still complete
            fail(topic, record, t instanceof Exception ? (Exception) t : BrokerException.of(t));
            return true;
        }
        if (partition < count) {
            creditBytes += record.chargedBytes;
            queues[partition].append(record, () -> newArray(record));
        } else if (record.metadata != null && record.metadata.isDone()) {
            fail(
                    topic,
                    record,
                    record.metadata
                            .handle((known, refusal) -> refusal == null
                                    ? TopicLookup.noSuchPartition(topic, partition, count)
                                    : BrokerException.of(refusal))
                            .join());
        } else if (untilExpiryNanos(record) == 0) {
            fail(topic, record, metadata.timedOut(topic, deliveryTimeoutMs + " ms (delivery.timeout.ms)"));
        } else {
            if (record.metadata == null) {
                CompletableFuture<Cluster.Topic> asked = metadata.awaitForRecords(topic);
                topics.get(topic).forEach(waiting -> waiting.metadata = asked);
            }
            return false;
        }
        return true;
    }

    /** Returns whether the record has expired instead. */
    private boolean awaitSchema(String topic, DeferredRecord record, CompletableFuture<?> schema) {
        if (untilExpiryNanos(record) == 0) {
            String message = "the schema registry did not answer for a record of topic " + topic + " within "
                    + deliveryTimeoutMs + " ms (delivery.timeout.ms)"
                    + record.schemaFailure
                            .get()
                            .map(last -> "; last error: " + last.getMessage())
                            .orElse("");
            fail(topic, record, new BrokerException(ErrorCode.REQUEST_TIMED_OUT, message));
            return true;
        }
        if (!wakeups.containsKey(schema)) {
            wakeups.keySet().removeIf(CompletableFuture::isDone);
            wakeups.put(schema, schema.whenComplete((found, refusal) -> accumulator.wakeSender()));
        }
        return false;
    }

    /** A conversion to the latest version of the schema may make the record larger than its share of the memory. */
    private void finishDraft(String topic, DeferredRecord record) {
        record.finish();
        int bytes = sizes.check(topic, RecordMetadata.UNKNOWN_PARTITION, record.key, record.value, record.headers);
        if (bytes > record.chargedBytes) {
            if (!memory.tryCharge(bytes - record.chargedBytes)) {
                throw new BufferExhaustedException("a record for topic " + topic + " has grown to " + bytes
                        + " bytes with its schema, and buffer.memory has no room for that");
            }
            record.chargedBytes = bytes;
        }
    }

    /** If the buffer is full, the batch is only as large as the credit allows. */
    private byte[] newArray(DeferredRecord record) {
        int bytes = format.sizes.arrayBytes(record.batchBytes());
        if (creditBytes >= bytes || !memory.tryCharge(bytes)) {
            bytes = (int) Math.min(bytes, creditBytes);
            creditBytes -= bytes;
        }
        return new byte[bytes];
    }

    private long untilExpiryNanos(DeferredRecord record) {
        return Math.max(
                0, TimeUnit.MILLISECONDS.toNanos(deliveryTimeoutMs) - (accumulator.nowNanos() - record.acceptedNanos));
    }

    private void fail(String topic, DeferredRecord record, Exception cause) {
        memory.adjust(record.chargedBytes);
        onFailed.accept(BrokerException.of(cause));
        format.callbacks.execute(
                () -> record.future.fail(new TopicPartition(topic, RecordMetadata.UNKNOWN_PARTITION), cause));
    }
}
