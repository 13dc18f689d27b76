package io.minikafka.consumer.listener;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.Consumer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.CorruptRecordException;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.WakeupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads as a member of a consumer group. It keeps polling while it can take no records. */
final class GroupSource<K extends @Nullable Object, V extends @Nullable Object> implements Source {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration CHANGING_TICK = Duration.ofMillis(20);
    private static final Duration ERROR_BACKOFF = Duration.ofSeconds(1);

    private final Consumer<K, V> consumer;
    private final Tasks<K, V> tasks;
    private final Buffer<K, V> buffer;
    private final Shutdown shutdown;
    private final String groupId;
    private final Unreadables unreadables;
    private final Committer commits;
    private final Assignment assignment;
    private long backoffEndNanos = System.nanoTime();
    private @Nullable RuntimeException unreadable; // stops the listener when the records before it are finished

    GroupSource(
            Consumer<K, V> consumer,
            Tasks<K, V> tasks,
            Buffer<K, V> buffer,
            Shutdown shutdown,
            ListenerConfig config,
            Unreadables unreadables,
            Committer commits) {
        this.consumer = consumer;
        this.tasks = tasks;
        this.buffer = buffer;
        this.shutdown = shutdown;
        this.groupId = config.groupId;
        this.unreadables = unreadables;
        this.commits = commits;
        this.assignment = new Assignment(consumer, buffer, commits, config);
    }

    @Override
    public void subscribe(List<String> topics) {
        consumer.subscribe(topics, assignment);
    }

    @Override
    public void poll() {
        if (unreadable != null && buffer.awaitIdle(task -> true, Duration.ZERO)) {
            throw unreadable;
        }
        try {
            assignment.rewindRefuted();
            commits.commitIfDue(assignment.cursors());
            if (shutdown.hasBegun() || unreadable != null || System.nanoTime() - backoffEndNanos < 0) {
                assignment.holdBack();
            } else {
                assignment.admit();
            }
            if (!shutdown.hasBegun()) {
                assignment.refreshLagIfDue();
            }
            if (!buffer.takeRefill()) {
                read(assignment.isChanging() ? CHANGING_TICK : TICK);
            }
        } catch (WakeupException e) {
            // a partition has room again, or the next transaction can begin
        } catch (RecordDeserializationException | BrokerException e) {
            recover(e);
        }
    }

    @Override
    public void handlerEnded() {
        if (buffer.takeRefill()) {
            consumer.wakeup();
        }
    }

    @Override
    public long commitWaitNanos() {
        return commits.waitNanos();
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return consumer.metrics();
    }

    @Override
    public void close() {
        try {
            assignment.close();
        } finally {
            consumer.close(BROKER_TIMEOUT);
        }
    }

    private void read(Duration timeout) {
        tasks.pollBegins();
        ConsumerRecords<K, V> records = consumer.poll(timeout);
        List<Task<K, V>> unfinished = new ArrayList<>(records.count());
        for (ConsumerRecord<K, V> record : records) {
            Task<K, V> task = tasks.of(record);
            if (!assignment.skips(task, tasks.hashOf(record))) {
                unfinished.add(task);
            }
        }
        buffer.add(unfinished);
        assignment.advance(records.nextOffsets());
    }

    private void recover(RuntimeException failure) {
        if (Source.isTransient(failure)) {
            LOG.warn("the listener of group {} reads again after: {}", groupId, failure.toString());
            backoffEndNanos = System.nanoTime() + ERROR_BACKOFF.toNanos();
        } else if (failure instanceof RecordDeserializationException && unreadables.action != Unreadables.Action.STOP) {
            pass((RecordDeserializationException) failure);
        } else if (failure instanceof RecordDeserializationException || failure instanceof CorruptRecordException) {
            unreadable = failure;
        } else {
            throw failure;
        }
    }

    /** The cursor moves last, so that no commit passes the record if the application's callback throws. */
    private void pass(RecordDeserializationException failure) {
        Cursor cursor = assignment.cursor(failure.topicPartition());
        long offset = failure.offset();
        consumer.seek(cursor.partition, offset + 1);
        Task<K, V> task = tasks.of(failure);
        if (!cursor.skips(task, tasks.hashOf(failure))) {
            if (unreadables.action == Unreadables.Action.DEAD_LETTER) {
                buffer.add(List.of(task));
            } else {
                unreadables.onSkip.accept(failure);
                buffer.countSkipped();
            }
        }
        cursor.moveTo(offset + 1);
    }
}
