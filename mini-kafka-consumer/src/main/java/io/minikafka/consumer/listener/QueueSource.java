package io.minikafka.consumer.listener;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.consumer.WakeupException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works on a queue. It asks for as many records as it has free handlers, renews their locks, and acknowledges each record as soon
 * as it is finished.
 */
final class QueueSource<K extends @Nullable Object, V extends @Nullable Object> implements Source {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final int RENEWALS_PER_LOCK = 3;

    private final ShareConsumer<K, V> consumer;
    private final SerializedKeys<K> keys;
    private final Buffer<K, V> buffer;
    private final Predicate<RecordDeserializationException> skipsUnreadable;
    /** The records that are not acknowledged yet, by partition and offset. */
    private final Map<Map.Entry<TopicPartition, Long>, Task<K, V>> held = new HashMap<>();

    private long renewedNanos; // no lock is older

    QueueSource(
            ShareConsumer<K, V> consumer,
            SerializedKeys<K> keys,
            Buffer<K, V> buffer,
            Predicate<RecordDeserializationException> skipsUnreadable) {
        this.consumer = consumer;
        this.keys = keys;
        this.buffer = buffer;
        this.skipsUnreadable = skipsUnreadable;
    }

    @Override
    public void subscribe(List<String> topics) {
        consumer.subscribe(topics);
    }

    @Override
    public void poll() {
        acknowledgeFinished();
        Duration timeout = held.isEmpty() ? TICK : renewIfDue();
        keys.pollBegins();
        try {
            consumer.acquire(buffer.demand(), timeout).forEach(this::add);
        } catch (WakeupException e) {
            // a handler has ended
        } catch (RecordDeserializationException e) {
            if (Source.isTransient(e)) {
                LOG.warn("the listener releases a record: {}", e.getMessage());
            } else if (skipsUnreadable.test(e)) {
                TopicPartition partition = e.topicPartition();
                consumer.acknowledge(partition.topic(), partition.partition(), e.offset(), AcknowledgeType.REJECT);
            } else {
                throw e;
            }
        }
    }

    @Override
    public void handlerEnded() {
        consumer.wakeup();
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return consumer.metrics();
    }

    @Override
    public void close() {
        try {
            held.values().forEach(task -> ifStillHeld(task, () -> acknowledge(task)));
        } finally {
            consumer.close(BROKER_TIMEOUT);
        }
    }

    private void add(ConsumerRecord<K, V> record) {
        if (held.isEmpty()) {
            renewedNanos = System.nanoTime();
        }
        Task<K, V> task = new Task<>(record, keys.orderKeyOf(record));
        Task<K, V> lost = held.put(Map.entry(record.topicPartition(), record.offset()), task);
        if (lost != null) {
            buffer.drop(lost::equals);
        }
        buffer.add(task);
    }

    private void acknowledgeFinished() {
        for (Iterator<Task<K, V>> tasks = held.values().iterator(); tasks.hasNext(); ) {
            Task<K, V> task = tasks.next();
            if (task.outcome != Task.Outcome.UNFINISHED) {
                tasks.remove();
                ifStillHeld(task, () -> acknowledge(task));
            }
        }
    }

    private void acknowledge(Task<K, V> task) {
        if (task.outcome == Task.Outcome.HANDLED) {
            consumer.acknowledge(task.record);
        } else if (task.outcome == Task.Outcome.SKIPPED) {
            consumer.reject(task.record, task.reason);
        } else if (!task.reason.isEmpty()) { // closing the consumer gives back the records that have not failed
            consumer.release(task.record, task.reason);
        }
    }

    /** Renews all locks in one request. Returns how long the next poll may wait. */
    private Duration renewIfDue() {
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(
                        consumer.acquisitionLockTimeoutMs().orElseThrow())
                / RENEWALS_PER_LOCK;
        long nowNanos = System.nanoTime();
        if (nowNanos - renewedNanos >= intervalNanos) {
            renewedNanos = nowNanos;
            held.values()
                    .forEach(task -> ifStillHeld(task, () -> consumer.acknowledge(task.record, AcknowledgeType.RENEW)));
        }
        return Duration.ofNanos(Math.min(TICK.toNanos(), renewedNanos + intervalNanos - nowNanos));
    }

    private void ifStillHeld(Task<K, V> task, Runnable acknowledgement) {
        try {
            acknowledgement.run();
        } catch (IllegalStateException e) {
            LOG.warn("the lock of {} is lost, so the record will be delivered again", task);
        }
    }
}
