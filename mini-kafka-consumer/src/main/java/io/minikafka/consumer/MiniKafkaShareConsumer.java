package io.minikafka.consumer;

import io.minikafka.common.Metric;
import io.minikafka.common.MetricName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.Deserializer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A worker of a queue. It takes records as a member of a share group: the broker locks each record for one worker, until
 * that worker acknowledges it, disconnects, or lets the lock end. A record is delivered at least once.
 *
 * <p>Threads: only one thread at a time may use a consumer; another one gets a {@link
 * java.util.ConcurrentModificationException}. Any thread may call {@link #wakeup()} and {@link #metrics()}.
 * Deserializers and the callback run inside the application's own calls.
 */
public final class MiniKafkaShareConsumer<K, V> implements ShareConsumer<K, V> {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REASON_CHARS = 1024; // the broker cuts it to as many bytes

    private final ShareConsumerConfig config;
    private final ThreadGuard guard = new ThreadGuard();
    private final Mailbox mailbox;
    private final RecordParser<K, V> parser;
    private final AcknowledgementReports reports = new AcknowledgementReports();
    private final ShareNetwork network;
    private final Acknowledger<K, V> acknowledger;
    private final SharePollLoop<K, V> pollLoop;
    private ConsumerRecords<K, V> unaccepted = ConsumerRecords.empty(); // the last poll in implicit mode
    private boolean closed;

    /**
     * Creates the deserializers that the settings name.
     *
     * @throws ConfigException naming every wrong or missing setting
     */
    public MiniKafkaShareConsumer(Properties properties) {
        this(properties, null, null);
    }

    /** As {@link #MiniKafkaShareConsumer(Properties)}. Values may have any type whose text is the setting's. */
    public MiniKafkaShareConsumer(Map<String, ?> properties) {
        this(properties, null, null);
    }

    /** As {@link #MiniKafkaShareConsumer(Properties)}, with settings from a properties file. */
    public MiniKafkaShareConsumer(Path propertiesFile) {
        this(ConsumerConfig.read(propertiesFile));
    }

    /** Uses these deserializers without configuring them, and closes them. For null, it creates the one that the settings name. */
    public MiniKafkaShareConsumer(
            Properties properties,
            @Nullable Deserializer<K> keyDeserializer,
            @Nullable Deserializer<V> valueDeserializer) {
        this(ClientSettings.of(properties), keyDeserializer, valueDeserializer);
    }

    /** Uses these deserializers without configuring them, and closes them. For null, it creates the one that the settings name. */
    public MiniKafkaShareConsumer(
            Map<String, ?> properties,
            @Nullable Deserializer<K> keyDeserializer,
            @Nullable Deserializer<V> valueDeserializer) {
        this(ClientSettings.of(properties), keyDeserializer, valueDeserializer);
    }

    private MiniKafkaShareConsumer(ClientSettings settings, Deserializer<K> keys, Deserializer<V> values) {
        this.config = ShareConsumerConfig.of(settings);
        this.parser = RecordParser.of(settings, keys, values);
        ClientLoop loop = ClientLoop.shared("mini-kafka-consumer-" + config.groupId);
        this.mailbox = new Mailbox(guard, loop);
        PollActivity activity = new PollActivity(System::nanoTime);
        Waits waits = new Waits(mailbox, activity, System::nanoTime);
        this.network = new ShareNetwork(loop, config, activity);
        network.addClusterListeners(parser.plugins());
        this.acknowledger = new Acknowledger<>(config.groupId, network, mailbox, waits, reports);
        this.pollLoop = new SharePollLoop<>(config, network, mailbox, waits, parser, acknowledger);
    }

    @Override
    public void subscribe(Collection<String> topics) {
        Arguments.topics(topics);
        if (topics.isEmpty()) {
            unsubscribe();
        } else {
            inside(() -> pollLoop.subscribe(List.copyOf(new TreeSet<>(topics))));
        }
    }

    @Override
    public void unsubscribe() {
        inside(() -> {
            releaseUnprocessed();
            pollLoop.unsubscribe(config.defaultApiTimeout);
        });
    }

    @Override
    public Set<String> subscription() {
        return inside(() -> Set.copyOf(pollLoop.topics()));
    }

    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        return inside(() -> {
            requireSubscription();
            if (config.explicit) {
                pollLoop.held()
                        .forEach(held -> held.undecided().ifPresent(record -> {
                            throw new IllegalStateException(
                                    record.topicPartition() + " at offset " + record.offset()
                                            + " is not acknowledged; in explicit mode, all records must be before the next poll");
                        }));
            }
            releaseUnprocessed();
            acceptImplicitly();
            ConsumerRecords<K, V> records = pollLoop.poll(Arguments.timeout(timeout));
            unaccepted = config.explicit ? ConsumerRecords.empty() : records;
            return records;
        });
    }

    @Override
    public ConsumerRecords<K, V> acquire(int maxRecords, Duration timeout) {
        if (maxRecords < 0) {
            throw new IllegalArgumentException("maxRecords is " + maxRecords + "; allowed: 0 and above");
        }
        return inside(() -> {
            requireExplicit("acquire");
            requireSubscription();
            commit(Acknowledger.LOST_IN_POLL);
            return pollLoop.acquire(maxRecords, Arguments.timeout(timeout));
        });
    }

    @Override
    public void acknowledge(ConsumerRecord<K, V> record) {
        acknowledge(record, AcknowledgeType.ACCEPT);
    }

    @Override
    public void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type) {
        decide(record.topicPartition(), record.offset(), type, Acknowledge.BACKOFF, "");
    }

    @Override
    public void acknowledge(String topic, int partition, long offset, AcknowledgeType type) {
        decide(new TopicPartition(topic, partition), offset, type, Acknowledge.BACKOFF, "");
    }

    @Override
    public void release(ConsumerRecord<K, V> record, Duration delay) {
        if (delay.isNegative() || delay.compareTo(Duration.ofMillis(Acknowledge.MAX_DELAY_MS)) > 0) {
            throw new IllegalArgumentException("the delay is " + delay + "; allowed: 0 to 366 days");
        }
        decide(record.topicPartition(), record.offset(), AcknowledgeType.RELEASE, delay.toMillis(), "");
    }

    @Override
    public void release(ConsumerRecord<K, V> record, String reason) {
        fail(record, AcknowledgeType.RELEASE, reason);
    }

    /** Releases a record on which no work has begun. It is available again at once, and this delivery does not count. */
    public void releaseUntried(ConsumerRecord<K, V> record) {
        decide(record.topicPartition(), record.offset(), AcknowledgeType.RELEASE, Acknowledge.UNTRIED, "");
    }

    @Override
    public void reject(ConsumerRecord<K, V> record, String reason) {
        fail(record, AcknowledgeType.REJECT, reason);
    }

    @Override
    public Map<TopicPartition, Optional<BrokerException>> commitSync() {
        return commitSync(config.defaultApiTimeout);
    }

    @Override
    public Map<TopicPartition, Optional<BrokerException>> commitSync(Duration timeout) {
        Duration limit = Arguments.timeout(timeout);
        return inside(() -> acknowledger.await(commit(Acknowledger.LOST_IN_COMMIT), limit));
    }

    @Override
    public void commitAsync() {
        inside(() -> {
            commit(Acknowledger.LOST_IN_COMMIT);
            acknowledger.report();
        });
    }

    @Override
    public void setAcknowledgementCommitCallback(AcknowledgementCommitCallback callback) {
        inside(() -> reports.setCallback(callback));
    }

    @Override
    public Optional<Integer> acquisitionLockTimeoutMs() {
        return inside(pollLoop::lockMs);
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return network.metrics.view();
    }

    @Override
    public void wakeup() {
        if (guard.isHeldByCaller()) { // the callback: as in Kafka, the next poll throws, not the one that runs it
            pollLoop.endPoll();
        }
        mailbox.wakeup();
    }

    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    @Override
    public void close(Duration timeout) {
        Arguments.timeout(timeout);
        guard.enter();
        try {
            if (!closed) {
                inside(() -> closeInside(timeout));
            }
        } finally {
            guard.exit();
        }
    }

    private void closeInside(Duration timeout) {
        closed = true;
        try (parser) {
            try (network) {
                releaseUnprocessed();
                pollLoop.leave(Collections.min(List.of(timeout, config.client.requestTimeout)));
            } catch (BrokerException e) {
                // the locks end with the connections, and the session expires
            } finally {
                pollLoop.close();
            }
        }
    }

    private List<Acknowledger.Sent<K, V>> commit(ErrorCode ifLost) {
        acceptImplicitly();
        return acknowledger.send(pollLoop.held(), ifLost);
    }

    /** If the application has left its loop early, the record at which it stopped has failed, and the later ones were not tried. */
    private void releaseUnprocessed() {
        giveBack(unaccepted.interrupted(), Acknowledge.BACKOFF);
        giveBack(unaccepted.unreached(partition -> true), Acknowledge.UNTRIED);
    }

    private void giveBack(Iterable<ConsumerRecord<K, V>> records, long delayMs) {
        for (ConsumerRecord<K, V> record : records) {
            pollLoop.held().find(record.topicPartition(), record.offset()).ifPresent(held -> held.giveBack(delayMs));
        }
    }

    private void acceptImplicitly() {
        unaccepted = ConsumerRecords.empty();
        if (!config.explicit) {
            pollLoop.held().forEach(HeldRecords::acceptReturned);
        }
    }

    private void fail(ConsumerRecord<K, V> record, AcknowledgeType type, String reason) {
        String cut = reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
        decide(record.topicPartition(), record.offset(), type, Acknowledge.BACKOFF, cut);
    }

    private void decide(TopicPartition partition, long offset, AcknowledgeType type, long delayMs, String reason) {
        inside(() -> {
            requireExplicit("acknowledging a record");
            pollLoop.held()
                    .find(partition, offset)
                    .orElseThrow(() -> new IllegalStateException(
                            "the consumer does not hold " + partition + " at offset " + offset))
                    .decide(Acknowledge.Type.valueOf(type.name()), delayMs, reason);
        });
    }

    private void requireExplicit(String what) {
        if (!config.explicit) {
            throw new IllegalStateException(what + " needs share.acknowledgement.mode=explicit");
        }
    }

    private void requireSubscription() {
        if (pollLoop.topics().isEmpty()) {
            throw new IllegalStateException("the consumer has no subscription");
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
            if (reports.isInCallback()) {
                throw new IllegalStateException("the acknowledgement callback must not call the consumer");
            }
            return action.get();
        } finally {
            guard.exit();
        }
    }
}
