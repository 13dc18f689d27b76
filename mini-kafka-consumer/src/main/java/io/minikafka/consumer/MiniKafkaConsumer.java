package io.minikafka.consumer;

import io.minikafka.common.ConsumerGroupMetadata;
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
import java.util.Properties;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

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
 * <p>Auto commit commits the records of earlier polls: in the next poll, before a revocation and in {@link #close()}.
 * An application that fails while it processes records, and wants to read them again, must turn auto commit off.
 *
 * <p>Threads: only one thread at a time may use a consumer; another one gets a {@link
 * java.util.ConcurrentModificationException}. Any thread may call {@link #wakeup()}.
 *
 * <p>Calls that wait throw {@link BrokerException} with {@link ErrorCode#REQUEST_TIMED_OUT} after their timeout ({@code
 * default.api.timeout.ms} by default), {@link WakeupException} and {@link InterruptException}.
 */
@SuppressWarnings("InlineMeSuggester") // its annotation would be a dependency of every application
public final class MiniKafkaConsumer<K, V> implements Consumer<K, V> {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final ConsumerConfig config;
    private final ThreadGuard guard = new ThreadGuard();
    private final Subscription subscription = new Subscription();
    private final Partitions partitions = new Partitions(guard);
    private final Mailbox mailbox;
    private final Waits waits;
    private final Network network;
    private final RecordParser<K, V> parser;
    private final FetchCollector<K, V> source;
    private final Seeker seeker;
    private final OffsetCommitter commits;
    private final Subscriber subscriber;
    private final Queries queries;
    private final PollLoop<K, V> pollLoop;
    private boolean closing; // listeners and callbacks may still use the consumer
    private boolean closed;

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
        this(config, RecordParser.of(config.originals, keys, values), nanoClock);
    }

    private MiniKafkaConsumer(ConsumerConfig config, RecordParser<K, V> parser, LongSupplier nanoClock) {
        this(config, parser, nanoClock, Network.startLoop(config));
    }

    /** Takes ownership of the loop. */
    MiniKafkaConsumer(ConsumerConfig config, RecordParser<K, V> parser, LongSupplier nanoClock, ClientLoop loop) {
        this.config = config;
        this.parser = parser;
        PollActivity activity = new PollActivity(nanoClock);
        PollPace pace = new PollPace();
        this.mailbox = new Mailbox(guard, Optional.of(loop));
        this.waits = new Waits(mailbox, activity, nanoClock);
        this.network = Network.start(loop, config, nanoClock, activity, this::post, mailbox::signal);
        PositionResolver positions = new PositionResolver(subscription, partitions, network, mailbox, waits, config);
        this.source = new FetchCollector<>(partitions, positions, network, parser, pace, config);
        this.seeker = new Seeker(partitions, positions, source, waits);
        Optional<AssignmentHandler> group =
                network.group().map(g -> new AssignmentHandler(subscription, partitions, network, mailbox, waits));
        IntSupplier memberEpochSource =
                () -> subscription.isGroup() ? group.orElseThrow().incarnation() : OffsetClient.Commit.NO_MEMBER;
        this.commits = new OffsetCommitter(partitions, network, mailbox, waits, memberEpochSource, config);
        this.subscriber = new Subscriber(subscription, partitions, network, group, commits, config);
        this.queries = new Queries(network, waits, config);
        this.pollLoop = new PollLoop<>(mailbox, waits, subscriber, commits, positions, source, pace);
    }

    @Override
    public void subscribe(Collection<String> topics) {
        inside(() -> subscriber.subscribe(topics, Optional.empty()));
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        inside(() -> subscriber.subscribe(topics, Optional.of(listener)));
    }

    @Override
    public void subscribe(Pattern pattern) {
        inside(() -> subscriber.subscribe(pattern, Optional.empty()));
    }

    @Override
    public void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
        inside(() -> subscriber.subscribe(pattern, Optional.of(listener)));
    }

    @Override
    public void unsubscribe() {
        inside(subscriber::unsubscribe);
    }

    @Override
    public void assign(Collection<TopicPartition> newPartitions) {
        Set<TopicPartition> wanted = Set.copyOf(newPartitions);
        inside(() -> subscriber.assign(wanted));
    }

    @Override
    public Set<TopicPartition> assignment() {
        return inside(partitions::assigned);
    }

    @Override
    public Set<String> subscription() {
        return inside(subscription::topics);
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        return inside(() -> {
            if (subscription.mode() == Subscription.Mode.NONE) {
                throw new IllegalStateException("the consumer has neither a subscription nor assigned partitions");
            }
            return pollLoop.poll(timeout);
        });
    }

    @Override
    public void commitSync() {
        commitSync(config.defaultApiTimeout);
    }

    @Override
    public void commitSync(Duration timeout) {
        inside(() -> commitSyncInside(commits.positions(), timeout));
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
        inside(() -> commitAsyncInside(forApplication(commits.positions()), callback));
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
        inside(() -> seeker.seek(partition, offset));
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> chosen) {
        inside(() -> seeker.seekTo(chosen, ListOffsets.EARLIEST));
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> chosen) {
        inside(() -> seeker.seekTo(chosen, ListOffsets.LATEST));
    }

    @Override
    public long position(TopicPartition partition) {
        return position(partition, config.defaultApiTimeout);
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        return inside(() -> seeker.position(partition, timeout));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> chosen) {
        return committed(chosen, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> chosen, Duration timeout) {
        Set<TopicPartition> copy = Set.copyOf(chosen);
        return inside(() -> {
            subscriber.requireGroup();
            return forApplication(queries.committed(copy, timeout));
        });
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps) {
        return offsetsForTimes(timestamps, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestamps, Duration timeout) {
        timestamps.forEach((partition, timestamp) -> {
            if (timestamp < 0) {
                throw new IllegalArgumentException(
                        "the time for " + partition + " is " + timestamp + "; allowed: 0 and more");
            }
        });
        Map<TopicPartition, Long> copy = Map.copyOf(timestamps);
        return inside(() -> queries.offsets(copy, timeout));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> chosen) {
        return beginningOffsets(chosen, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> chosen, Duration timeout) {
        return inside(() -> queries.bounds(chosen, ListOffsets.EARLIEST, timeout));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> chosen) {
        return endOffsets(chosen, config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> chosen, Duration timeout) {
        return inside(() -> queries.bounds(chosen, ListOffsets.LATEST, timeout));
    }

    @Override
    public void pause(Collection<TopicPartition> chosen) {
        inside(() -> seeker.pause(chosen));
    }

    @Override
    public void resume(Collection<TopicPartition> chosen) {
        inside(() -> seeker.resume(chosen));
    }

    @Override
    public Set<TopicPartition> paused() {
        return inside(seeker::paused);
    }

    @Override
    public void wakeup() {
        mailbox.wakeup();
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        return partitionsFor(topic, config.defaultApiTimeout);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return inside(() -> queries.partitionsFor(topic, timeout));
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics() {
        return listTopics(config.defaultApiTimeout);
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        return inside(() -> queries.listTopics(timeout));
    }

    @Override
    public String memberId() {
        return inside(() -> subscriber.requireGroup().memberId());
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return inside(subscriber::groupMetadata);
    }

    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    @Override
    public void close(Duration timeout) {
        guard.enter();
        try {
            if (!closing) {
                closing = true;
                waits.ignoreWakeups();
                closeInside(timeout);
            }
        } finally {
            guard.exit();
        }
    }

    /**
     * As {@link #commitSync(Map)}. Pass nothing for {@code none}: it only tells the two methods apart.
     *
     * @deprecated use a map of {@link io.minikafka.common.OffsetAndMetadata}
     */
    @Deprecated
    public void commitSync(Map<TopicPartition, io.minikafka.consumer.OffsetAndMetadata> offsets, Void... none) {
        commitSync(Map.<TopicPartition, OffsetAndMetadata>copyOf(offsets));
    }

    /**
     * As {@link #commitSync(Map, Duration)}. Pass nothing for {@code none}.
     *
     * @deprecated use a map of {@link io.minikafka.common.OffsetAndMetadata}
     */
    @Deprecated
    public void commitSync(
            Map<TopicPartition, io.minikafka.consumer.OffsetAndMetadata> offsets, Duration timeout, Void... none) {
        commitSync(Map.<TopicPartition, OffsetAndMetadata>copyOf(offsets), timeout);
    }

    /**
     * As {@link #commitAsync(Map, OffsetCommitCallback)}. Pass nothing for {@code none}.
     *
     * @deprecated use a map of {@link io.minikafka.common.OffsetAndMetadata}
     */
    @Deprecated
    public void commitAsync(
            Map<TopicPartition, io.minikafka.consumer.OffsetAndMetadata> offsets,
            OffsetCommitCallback callback,
            Void... none) {
        commitAsync(Map.<TopicPartition, OffsetAndMetadata>copyOf(offsets), callback);
    }

    /**
     * As {@link #seek(TopicPartition, long)}.
     *
     * @deprecated pass an {@link io.minikafka.common.OffsetAndMetadata}
     */
    @Deprecated
    public void seek(TopicPartition partition, io.minikafka.consumer.OffsetAndMetadata offset) {
        seek(partition, offset.offset());
    }

    @SuppressWarnings("deprecation") // the application may know only the deprecated class
    private static Map<TopicPartition, OffsetAndMetadata> forApplication(
            Map<TopicPartition, OffsetAndMetadata> offsets) {
        return io.minikafka.consumer.OffsetAndMetadata.copies(offsets);
    }

    private void closeInside(Duration timeout) {
        AssignmentHandler.ListenerCalls calls = new AssignmentHandler.ListenerCalls();
        try {
            mailbox.runTasks();
            subscriber.close(waits, timeout, calls);
            calls.run(commits::runCallbacks);
        } catch (BrokerException | InterruptException e) {
            calls.run(commits::runCallbacks); // the session expires on the broker
        } finally {
            closed = true;
            network.close();
            mailbox.close();
            mailbox.runTasks();
            partitions.clear();
            parser.close();
        }
        calls.throwFirst();
    }

    private void commitSyncInside(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        subscriber.requireGroup();
        commits.runCallbacks();
        commits.commitSync(offsets, timeout, Waits.Wakeup.THROWN);
        commits.runCallbacks();
    }

    private void commitAsyncInside(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        subscriber.requireGroup();
        mailbox.runTasks();
        commits.runCallbacks();
        commits.commitAsync(offsets, callback);
    }

    /** On the event loop. */
    private void post(List<FetchResult> answers) {
        if (!mailbox.post(() -> source.onAnswers(answers))) {
            answers.forEach(FetchResult::close);
        }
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
            if (closed) {
                throw new IllegalStateException("the consumer is closed");
            }
            return action.get();
        } finally {
            guard.exit();
        }
    }
}
