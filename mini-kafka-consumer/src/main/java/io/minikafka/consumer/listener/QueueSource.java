package io.minikafka.consumer.listener;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.WakeupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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

    private final MiniKafkaShareConsumer<K, V> consumer;
    private final Tasks<K, V> tasks;
    private final Buffer<K, V> buffer;
    private final Unreadables unreadables;
    /** The records that are not acknowledged yet, by partition and offset. */
    private final Map<Map.Entry<TopicPartition, Long>, Task<K, V>> held = new HashMap<>();

    private long renewedNanos; // no lock is older

    QueueSource(
            MiniKafkaShareConsumer<K, V> consumer, Tasks<K, V> tasks, Buffer<K, V> buffer, Unreadables unreadables) {
        this.consumer = consumer;
        this.tasks = tasks;
        this.buffer = buffer;
        this.unreadables = unreadables;
    }

    @Override
    public void subscribe(List<String> topics) {
        consumer.subscribe(topics);
    }

    @Override
    public void poll() {
        acknowledgeFinished();
        if (buffer.isPaused()) {
            buffer.drop(task -> !task.taken && !task.tried).forEach(this::giveBack);
        }
        Duration timeout = held.isEmpty() ? TICK : renewIfDue();
        tasks.pollBegins();
        try {
            List<Task<K, V>> acquired = new ArrayList<>();
            consumer.acquire(buffer.demand(), timeout).forEach(record -> acquired.add(tasks.of(record)));
            add(acquired);
        } catch (WakeupException e) {
            // a handler has ended
        } catch (RecordDeserializationException e) {
            unreadable(e);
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

    private void unreadable(RecordDeserializationException failure) {
        ConsumerRecord<K, V> record = tasks.standInFor(failure);
        consumer.release(record, failure.toString()); // unless a decision below replaces this one
        if (Source.isTransient(failure)) {
            LOG.warn("the listener releases a record: {}", failure.getMessage());
        } else if (unreadables.action == Unreadables.Action.SKIP) {
            unreadables.onSkip.accept(failure);
            consumer.reject(record, failure.toString());
            buffer.countSkipped();
        } else if (unreadables.action == Unreadables.Action.DEAD_LETTER) {
            consumer.acknowledge(record, AcknowledgeType.RENEW);
            add(List.of(tasks.of(failure)));
        } else {
            throw failure;
        }
    }

    private void add(List<Task<K, V>> acquired) {
        if (held.isEmpty()) {
            renewedNanos = System.nanoTime();
        }
        for (Task<K, V> task : acquired) {
            Task<K, V> lost = held.put(Map.entry(task.partition(), task.record.offset()), task);
            if (lost != null) {
                buffer.drop(lost::equals);
            }
        }
        buffer.add(acquired);
    }

    private void giveBack(Task<K, V> task) {
        held.remove(Map.entry(task.partition(), task.record.offset()));
        ifStillHeld(task, () -> acknowledge(task));
    }

    private void acknowledgeFinished() {
        for (Iterator<Task<K, V>> all = held.values().iterator(); all.hasNext(); ) {
            Task<K, V> task = all.next();
            if (task.outcome != Task.Outcome.UNFINISHED) {
                all.remove();
                ifStillHeld(task, () -> acknowledge(task));
            }
        }
    }

    private void acknowledge(Task<K, V> task) {
        if (task.outcome == Task.Outcome.HANDLED || task.outcome == Task.Outcome.DEAD_LETTER) {
            consumer.acknowledge(task.record);
        } else if (task.outcome == Task.Outcome.SKIPPED) {
            consumer.reject(task.record, task.reason);
        } else if (!task.tried) {
            consumer.releaseUntried(task.record);
        } else if (!task.reason.isEmpty()) { // closing the consumer releases the records of interrupted handlers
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
