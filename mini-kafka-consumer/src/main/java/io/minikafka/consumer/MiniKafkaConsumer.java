package io.minikafka.consumer;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.Deserializer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads records, as a member of a group that shares the partitions of topics ({@link #subscribe(Collection)}), or alone
 * from chosen partitions ({@link #assign}).
 *
 * <p>It works like Kafka's consumer. The first {@link #poll} joins the group. Listeners and commit callbacks run inside
 * the application's own calls. Heartbeats continue while the application processes records, for at most {@code
 * max.poll.interval.ms}.
 *
 * <p>{@link #poll} returns records only while their partition is certain to belong to this consumer. If the broker was
 * not reached for {@code session.timeout.ms}, for example because the process was suspended, {@code poll} first waits
 * for a heartbeat.
 *
 * <p>Auto commit takes the records of a poll as processed when the application polls again. {@link #close()} commits none of
 * the last poll, so call {@link #commitSync()} when they are processed. After an exception in a loop over the {@link ConsumerRecords},
 * another poll returns those that the loop has not reached. Auto commit ends when {@link #groupMetadata()} is passed to a transaction.
 *
 * <p>Threads: only one thread at a time may use a consumer; another one gets a {@link
 * java.util.ConcurrentModificationException}. Any thread may call {@link #wakeup()} and {@link #metrics()}.
 *
 * <p>Calls that wait throw {@link BrokerException} with {@link ErrorCode#REQUEST_TIMED_OUT} after their timeout ({@code
 * default.api.timeout.ms} by default), {@link WakeupException} and {@link InterruptException}.
 */
@SuppressWarnings("InlineMeSuggester") // its annotation would be a dependency of every application
public final class MiniKafkaConsumer<K, V> implements Consumer<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(MiniKafkaConsumer.class);

    private final ConsumerConfig config;
    private final ThreadGuard guard = new ThreadGuard();
    private final ConsumerParts<K, V> parts;

    /**
     * Creates the deserializers that the settings name.
     *
     * @throws ConfigException naming every wrong or missing setting
     */
    public MiniKafkaConsumer(Properties properties) {
        this(properties, null, null);
    }

    /** As {@link #MiniKafkaConsumer(Properties)}. Values may have any type whose text is the setting's. */
    public MiniKafkaConsumer(Map<String, ?> properties) {
        this(properties, null, null);
    }

    /** As {@link #MiniKafkaConsumer(Properties)}, with settings from a properties file. */
    public MiniKafkaConsumer(Path propertiesFile) {
        this(ConsumerConfig.read(propertiesFile));
    }

    /** Uses these deserializers without configuring them, and closes them. For null, the settings name the class. */
    public MiniKafkaConsumer(
            Properties properties, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this(ClientSettings.byName(properties), keyDeserializer, valueDeserializer);
    }

    /** Uses these deserializers without configuring them. The consumer closes them. */
    public MiniKafkaConsumer(
            Map<String, ?> properties, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this(properties, keyDeserializer, valueDeserializer, System::nanoTime);
    }

    /** Uses these deserializers without configuring them. The consumer closes them. */
    public MiniKafkaConsumer(Path propertiesFile, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this(ConsumerConfig.read(propertiesFile), keyDeserializer, valueDeserializer);
    }

    /** With a clock for all times that the consumer measures. */
    MiniKafkaConsumer(
            Map<String, ?> properties,
            Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer,
            LongSupplier nanoClock) {
        this(ConsumerConfig.of(properties), keyDeserializer, valueDeserializer, nanoClock);
    }

    private MiniKafkaConsumer(
            ConsumerConfig config, Deserializer<K> keys, Deserializer<V> values, LongSupplier nanoClock) {
        this(config, RecordParser.of(config.originals, keys, values), nanoClock, Network.startLoop(config));
    }

    /** Takes ownership of the loop. */
    MiniKafkaConsumer(ConsumerConfig config, RecordParser<K, V> parser, LongSupplier nanoClock, ClientLoop loop) {
        this.config = config;
        this.parts = new ConsumerParts<>(config, parser, nanoClock, loop, guard);
        inside(parts::loadInterceptors);
    }

    @Override
    public void subscribe(Collection<String> topics) {
        inside(() -> parts.subscriber.subscribe(topics, Optional.empty()));
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        inside(() -> parts.subscriber.subscribe(topics, Optional.of(Arguments.notNull("listener", listener))));
    }

    @Override
    public void subscribe(Pattern pattern) {
        inside(() -> parts.subscriber.subscribe(pattern, Optional.empty()));
    }

    @Override
    public void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
        inside(() -> parts.subscriber.subscribe(pattern, Optional.of(Arguments.notNull("listener", listener))));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern) {
        inside(() -> parts.subscriber.subscribe(pattern, Optional.empty()));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener listener) {
        inside(() -> parts.subscriber.subscribe(pattern, Optional.of(Arguments.notNull("listener", listener))));
    }

    @Override
    public void unsubscribe() {
        inside(parts.subscriber::unsubscribe);
    }

    @Override
    public void assign(Collection<TopicPartition> newPartitions) {
        Set<TopicPartition> wanted = Arguments.partitions(newPartitions);
        inside(() -> parts.subscriber.assign(wanted));
    }

    @Override
    public Set<TopicPartition> assignment() {
        return inside(parts.partitions::assigned);
    }

    @Override
    public Set<String> subscription() {
        return inside(parts.subscription::topics);
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        return inside(() -> parts.poll(Arguments.timeout(timeout)));
    }

    @Override
    public void commitSync() {
        commitSync(config.defaultApiTimeout);
    }

    @Override
    public void commitSync(Duration timeout) {
        inside(() -> commitSyncInside(parts.commits.positions(), timeout));
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitSync(offsets, config.defaultApiTimeout);
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        Map<TopicPartition, OffsetAndMetadata> copy = Map.copyOf(offsets);
        inside(() -> commitSyncInside(copy, timeout));
    }

    @Override
    public void commitAsync() {
        commitAsync(null);
    }

    @Override
    public void commitAsync(OffsetCommitCallback callback) {
        inside(() -> commitAsyncInside(parts.commits.positions(), callback));
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        Map<TopicPartition, OffsetAndMetadata> copy = Map.copyOf(offsets);
        inside(() -> commitAsyncInside(copy, callback));
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        seek(partition, new OffsetAndMetadata(offset));
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
        inside(() -> parts.seeker.seek(partition, offset));
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> chosen) {
        inside(() -> parts.seeker.seekTo(chosen, ListOffsets.EARLIEST));
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> chosen) {
        inside(() -> parts.seeker.seekTo(chosen, ListOffsets.LATEST));
    }

    @Override
    public long position(TopicPartition partition) {
        return position(partition, config.defaultApiTimeout);
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        return inside(() -> parts.seeker.position(partition, Arguments.timeout(timeout)));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> chosen) {
        return committed(chosen, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> chosen, Duration timeout) {
        Set<TopicPartition> copy = Set.copyOf(chosen);
        return inside(() -> {
            parts.subscriber.requireGroup();
            return parts.queries.committed(copy, Arguments.timeout(timeout));
        });
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps) {
        return offsetsForTimes(timestamps, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestamps, Duration timeout) {
        return inside(() -> parts.queries.offsetsForTimes(timestamps, Arguments.timeout(timeout)));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> chosen) {
        return beginningOffsets(chosen, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> chosen, Duration timeout) {
        return inside(() -> parts.queries.bounds(chosen, ListOffsets.EARLIEST, Arguments.timeout(timeout)));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> chosen) {
        return endOffsets(chosen, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> chosen, Duration timeout) {
        return inside(() -> parts.queries.endOffsets(chosen, Arguments.timeout(timeout)));
    }

    @Override
    public void pause(Collection<TopicPartition> chosen) {
        inside(() -> parts.seeker.pause(chosen));
    }

    @Override
    public void resume(Collection<TopicPartition> chosen) {
        inside(() -> parts.seeker.resume(chosen));
    }

    @Override
    public Set<TopicPartition> paused() {
        return inside(parts.seeker::paused);
    }

    @Override
    public void wakeup() {
        parts.mailbox.wakeup();
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        return partitionsFor(topic, config.defaultApiTimeout);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return inside(() -> parts.queries.partitionsFor(topic, Arguments.timeout(timeout)));
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics() {
        return listTopics(config.defaultApiTimeout);
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        return inside(() -> parts.queries.listTopics(Arguments.timeout(timeout)));
    }

    @Override
    public String memberId() {
        return inside(() -> parts.subscriber.requireGroup().memberId());
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return inside(parts.subscriber::groupMetadata);
    }

    @Override
    public OptionalLong currentLag(TopicPartition partition) {
        return inside(() -> parts.queries.currentLag(partition));
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return parts.metrics.view();
    }

    @Override
    public void enforceRebalance(String reason) {
        LOG.warn("enforceRebalance has no effect, because the broker computes the assignment");
    }

    @Override
    public void close() {
        close(CloseOptions.timeout(null));
    }

    @Override
    public void close(Duration timeout) {
        close(CloseOptions.timeout(timeout));
    }

    @Override
    public void close(CloseOptions options) {
        guard.enter();
        try {
            parts.close(options);
        } finally {
            guard.exit();
        }
    }

    Map<TopicPartition, Long> highWatermarks(String topic, Duration timeout) {
        return inside(() -> parts.queries.highWatermarks(topic, timeout));
    }

    PartitionProgress progress(TopicPartition partition) {
        return inside(() -> parts.partitions.get(partition).progress);
    }

    private void commitSyncInside(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        parts.subscriber.requireGroup();
        parts.commits.commitSync(offsets, Arguments.timeout(timeout));
    }

    private void commitAsyncInside(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        parts.subscriber.requireGroup();
        parts.commits.commitAsync(offsets, callback);
    }

    private void inside(Runnable action) {
        inside(() -> {
            action.run();
            return null;
        });
    }

    private <T> T inside(Supplier<T> action) {
        guard.enter();
        try {
            if (parts.isClosed()) {
                throw new IllegalStateException("the consumer is closed");
            }
            return action.get();
        } finally {
            guard.exit();
        }
    }
}
