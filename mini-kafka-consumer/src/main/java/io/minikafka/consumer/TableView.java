package io.minikafka.consumer;

import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.Deserializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest value of each key of a compacted topic in memory. It reads all partitions, also those that are added later, and
 * needs no group. If a key is in several partitions, as after the topic has grown, its record with the latest timestamp counts.
 * For that, a deleted key stays in memory for one to two hours.
 *
 * <p>The table waits out an outage of the brokers, also at its start, and keeps its values meanwhile. It fails rather than have wrong values: at an
 * unreadable record, if the topic is deleted, or if records are deleted before it has read them.
 *
 * <p>Threads: any thread may call the methods. The table reads, runs the callbacks and completes its futures on a daemon thread of
 * its own. Code that waits there for one of these futures gets an {@code IllegalStateException}.
 */
@NullMarked
public final class TableView<K, V> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TableView.class);
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration PARTITIONS_INTERVAL = Duration.ofSeconds(1);
    private static final Duration ENDS_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TOMBSTONE_TIME = Duration.ofHours(1);

    private final MiniKafkaConsumer<K, V> consumer;
    private final String topic;
    private final Thread reader;
    private final Map<K, Row<V>> rows = new ConcurrentHashMap<>(); // written by the reader
    private final Map<TopicPartition, Long> ends = new HashMap<>(); // of the reader; empty until known for catchingUp
    private final List<BiConsumer<? super K, Optional<V>>> callbacks = new ArrayList<>(); // of the reader
    private final Queue<BiConsumer<? super K, Optional<V>>> newCallbacks = new ConcurrentLinkedQueue<>();
    /** Shared by the refreshes that the reader has not begun; null without any. */
    private final AtomicReference<@Nullable CompletableFuture<@Nullable Void>> requested = new AtomicReference<>();

    private final CompletableFuture<@Nullable Void> loaded;
    private final CompletableFuture<@Nullable Void> stopped;
    private volatile boolean isClosing;
    private @Nullable CompletableFuture<@Nullable Void> catchingUp; // of the reader; the refresh that it has begun
    private boolean isDue = true; // of the reader; whether to ask the brokers at once
    private long askedNanos; // of the reader
    private int timesMissing; // of the reader
    private long sweptNanos = System.nanoTime(); // of the reader

    private TableView(MiniKafkaConsumer<K, V> consumer, String topic) {
        this.consumer = consumer;
        this.topic = topic;
        this.reader = new Thread(this::run, "mini-kafka-table-" + topic);
        this.loaded = new TableFuture<>(reader, topic);
        this.stopped = new TableFuture<>(reader, topic);
        this.catchingUp = loaded;
    }

    /**
     * Starts loading, and returns at once.
     *
     * @param settings the {@code Properties} or the map of a consumer. The table ignores {@code group.id}, {@code auto.offset.reset} and
     *     {@code allow.auto.create.topics}
     * @param keys its results must implement {@code equals}
     */
    public static <K, V> TableView<K, V> open(
            Map<?, ?> settings, String topic, Deserializer<K> keys, Deserializer<V> values) {
        Map<String, Object> own = new HashMap<>(ClientSettings.byName(settings));
        own.putAll(Map.of("group.id", "", "auto.offset.reset", "none", "allow.auto.create.topics", "false"));
        TableView<K, V> table = new TableView<>(new MiniKafkaConsumer<>(own, keys, values), topic);
        table.reader.setDaemon(true);
        table.reader.start();
        return table;
    }

    /** Completes when the table has all records that were written before it was opened. It waits for their transactions to end. */
    public CompletableFuture<@Nullable Void> loaded() {
        return loaded.copy();
    }

    /**
     * Completes when the table has all records that were acknowledged with {@code acks=all} before this call, and the callbacks have
     * seen them. It waits for open transactions and outages to end, and fails if the table stops.
     */
    public CompletableFuture<@Nullable Void> refresh() {
        CompletableFuture<@Nullable Void> own = new TableFuture<>(reader, topic);
        CompletableFuture<@Nullable Void> shared = requested.compareAndExchange(null, own);
        if (shared != null) {
            return shared.copy();
        }
        consumer.wakeup();
        return own.copy();
    }

    /**
     * Calls {@code callback} with each entry of the loaded table, and then with each later change, which is empty for a deleted key.
     * If it throws, the table stops.
     *
     * @return completes when the callback has seen the entries
     */
    public CompletableFuture<@Nullable Void> listen(BiConsumer<? super K, Optional<V>> callback) {
        newCallbacks.add(Objects.requireNonNull(callback, "the callback is null"));
        return refresh();
    }

    /** Completes when the table is closed, or fails with the reason why it has stopped. */
    public CompletableFuture<@Nullable Void> stopped() {
        return stopped.copy();
    }

    /**
     * The value of a key; empty if it has none.
     *
     * @throws IllegalStateException before the table has loaded, and after it has stopped, with the failure as the cause
     */
    public Optional<V> get(K key) {
        Objects.requireNonNull(key, "the key is null; a table has no such key");
        return Optional.ofNullable(currentRows().get(key)).map(row -> row.value);
    }

    /** A copy of all entries, which may include changes that arrive during the call. Throws as {@link #get}. */
    public Map<K, V> toMap() {
        Map<K, V> copy = new HashMap<>();
        currentRows().forEach((key, row) -> copy.put(key, row.value));
        copy.values().removeIf(Objects::isNull);
        return copy;
    }

    /** Stops reading, and waits for the table's thread unless it is called there. */
    @Override
    public void close() {
        isClosing = true;
        consumer.wakeup();
        if (!Thread.currentThread().equals(reader)) {
            stopped.exceptionally(failure -> null).join();
        }
    }

    private Map<K, Row<V>> currentRows() {
        if (stopped.isDone()) {
            throw new IllegalStateException(
                    "the table of topic " + topic + " has stopped",
                    stopped.handle((none, failure) -> failure).join());
        } else if (!loaded.isDone() || loaded.isCompletedExceptionally()) {
            throw new IllegalStateException("the table of topic " + topic + " has not loaded; wait for loaded()");
        }
        return rows;
    }

    private void run() {
        try (consumer) {
            while (!isClosing) {
                try {
                    step();
                } catch (WakeupException e) {
                    isDue = true;
                }
            }
        } catch (NoOffsetForPartitionException e) { // the consumer drops its positions only for this reason
            fail(new BrokerException(ErrorCode.UNKNOWN_TOPIC_ID, "topic " + topic + " was deleted and created again"));
        } catch (Throwable t) {
            fail(t);
        }
        stopped.complete(null);
        failWaiting(new CancellationException("the table of topic " + topic + " was closed"));
    }

    private void step() {
        if (catchingUp == null) {
            catchingUp = requested.getAndSet(null);
            isDue |= catchingUp != null;
        }
        if (isDue || System.nanoTime() - askedNanos > PARTITIONS_INTERVAL.toNanos()) {
            askBrokers();
            askedNanos = System.nanoTime();
            isDue = false;
        }
        if (!ends.isEmpty() && ends.keySet().stream().allMatch(this::hasReachedEnd)) {
            ends.clear();
            loaded.complete(null);
            startNewCallbacks();
            catchingUp.complete(null);
            catchingUp = null;
        } else if (consumer.assignment().isEmpty()) {
            isDue = true;
        } else {
            read();
        }
    }

    /** Finds new partitions, and the ends that a refresh waits for. */
    private void askBrokers() {
        try {
            assignNewPartitions();
            if (catchingUp != null) {
                // Committed records may follow an open transaction. An end moves back if a broker has lost records.
                Map<TopicPartition, Long> found = consumer.highWatermarks(topic, ENDS_TIMEOUT);
                if (consumer.assignment().containsAll(found.keySet())
                        && !found.containsValue(PartitionProgress.UNKNOWN)) {
                    found.forEach((partition, end) -> ends.merge(partition, end, Math::min));
                }
            }
        } catch (BrokerException e) {
            if (!e.retriable() || timesMissing > 1) {
                throw e;
            }
        }
    }

    private void assignNewPartitions() {
        Set<TopicPartition> before = consumer.assignment();
        Set<TopicPartition> all = new HashSet<>(before);
        List<PartitionInfo> found = consumer.partitionsFor(topic);
        found.forEach(info -> all.add(new TopicPartition(topic, info.partition())));
        timesMissing = found.isEmpty() ? timesMissing + 1 : 0;
        if (timesMissing > 1) { // a single answer may come from a broker whose metadata lags
            throw new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic + " does not exist");
        }
        if (all.size() > before.size()) {
            consumer.assign(all);
            all.removeAll(before);
            consumer.seekToBeginning(all);
        }
    }

    private void read() {
        try {
            consumer.poll(catchingUp == null ? PARTITIONS_INTERVAL : TICK).forEach(this::apply);
        } catch (RecordDeserializationException e) {
            if (!BrokerException.of(e.getCause()).retriable()) { // else the schema registry did not answer
                throw e;
            }
        }
        if (loaded.isDone() && System.nanoTime() - sweptNanos > TOMBSTONE_TIME.toNanos()) {
            rows.values().removeIf(row -> row.value == null && row.readNanos - sweptNanos < 0);
            sweptNanos = System.nanoTime();
        }
    }

    private boolean hasReachedEnd(TopicPartition partition) {
        return consumer.progress(partition).position >= ends.get(partition);
    }

    private void startNewCallbacks() {
        while (!newCallbacks.isEmpty()) {
            BiConsumer<? super K, Optional<V>> callback = newCallbacks.remove();
            toMap().forEach((key, value) -> callback.accept(key, Optional.of(value)));
            callbacks.add(callback);
        }
    }

    /** A tombstone is kept, because an older value may still come from another partition. */
    private void apply(ConsumerRecord<K, V> record) {
        K key = record.key();
        if (key == null || key.getClass().isArray()) {
            throw new IllegalArgumentException("the key at offset " + record.offset() + " of " + topic + "-"
                    + record.partition() + " is null or an array; allowed: keys that implement equals");
        }
        Row<V> before = rows.get(key);
        if (before == null || before.partition == record.partition() || before.timestamp <= record.timestamp()) {
            rows.put(key, new Row<>(record));
            if (record.value() != null || (before != null && before.value != null)) {
                callbacks.forEach(callback -> callback.accept(key, Optional.ofNullable(record.value())));
            }
        }
    }

    private void fail(Throwable cause) {
        LOG.error("the table of topic {} has stopped", topic, cause);
        stopped.completeExceptionally(cause);
        failWaiting(cause);
    }

    /** Leaves a failed future for later refreshes. */
    private void failWaiting(Throwable cause) {
        Stream.of(catchingUp, requested.updateAndGet(next -> next == null ? new CompletableFuture<>() : next))
                .filter(Objects::nonNull)
                .forEach(waiting -> waiting.completeExceptionally(cause));
    }

    private static final class Row<V> {
        final V value;
        final int partition;
        final long timestamp;
        final long readNanos = System.nanoTime();

        Row(ConsumerRecord<?, V> record) {
            this.value = record.value();
            this.partition = record.partition();
            this.timestamp = record.timestamp();
        }
    }
}
