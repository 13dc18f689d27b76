package io.minikafka.compatibility.contracts;

import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.compatibility.adapters.ConsumerAdapter;
import io.minikafka.compatibility.adapters.ProducerAdapter;
import io.minikafka.compatibility.adapters.ShareConsumerAdapter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs each test of a subclass with Kafka's clients and with ours. The tests of a class share one broker, and each has its own group.
 * Settings are given as a name, its value, the next name and so on; the value {@code null} removes a default.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(ClientContract.Kind.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class ClientContract {
    enum Kind {
        KAFKA,
        NATIVE
    }

    @Parameter
    Kind kind;

    private final AtomicInteger names = new AtomicInteger();
    private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "port",
            "0",
            "num.network.threads",
            "1",
            "offsets.topic.num.partitions",
            "1",
            "group.initial.rebalance.delay.ms",
            "0",
            "group.consumer.heartbeat.interval.ms",
            "100"));
    private Broker broker;
    private Admin admin;
    private String group = unique("group");

    /** Further settings of the broker, for a subclass to override. */
    Map<String, String> brokerSettings() {
        return Map.of();
    }

    @BeforeAll
    final void start(@TempDir Path data) throws IOException {
        settings.putAll(brokerSettings());
        settings.put("broker.id", "1");
        settings.put("data.dir", data.toString());
        startBroker();
        settings.put("port", Integer.toString(broker.address().getPort()));
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    }

    @AfterEach
    final void closeClients() throws IOException {
        Thread.interrupted(); // tests of interrupts leave the flag set
        group = unique("group");
        startBroker();
        while (!closers.isEmpty()) {
            Utils.closeQuietly(closers.pop()::run, "a client of the test");
        }
    }

    @AfterAll
    final void stop() {
        admin.close(Duration.ZERO);
        stopBroker();
    }

    /** Starts a stopped broker again, with its port and its data. */
    final void startBroker() throws IOException {
        if (broker == null) {
            broker = Broker.start(BrokerConfig.of(settings));
        }
    }

    final void stopBroker() {
        if (broker != null) {
            broker.close();
            broker = null;
        }
    }

    final String bootstrapServers() {
        return "127.0.0.1:" + settings.get("port");
    }

    final Admin admin() {
        return admin;
    }

    /** The default {@code group.id} in this test. */
    final String group() {
        return group;
    }

    final String unique(String prefix) {
        return prefix + "-" + names.incrementAndGet();
    }

    /** Creates a topic, and returns its name. */
    final String topic(int partitions, Object... configs) {
        Map<String, String> texts = new HashMap<>();
        with(Map.of(), configs).forEach((name, value) -> texts.put(name, value.toString()));
        NewTopic topic = new NewTopic(unique("topic"), partitions, (short) 1).configs(texts);
        admin.createTopics(List.of(topic))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        return topic.name();
    }

    final Producer<String, String> producer(Object... overrides) {
        Map<String, Object> configs = with(
                Map.of(
                        "bootstrap.servers",
                        bootstrapServers(),
                        "retry.backoff.ms",
                        10,
                        "key.serializer",
                        StringSerializer.class,
                        "value.serializer",
                        StringSerializer.class),
                overrides);
        Producer<String, String> producer =
                kind == Kind.KAFKA ? new KafkaProducer<>(configs) : new ProducerAdapter<>(configs);
        closers.push(() -> producer.close(Duration.ZERO));
        return producer;
    }

    final Consumer<String, String> consumer(Object... overrides) {
        Map<String, Object> configs = with(
                with(
                        consumerDefaults(),
                        "group.protocol",
                        "consumer",
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false),
                overrides);
        Consumer<String, String> consumer =
                kind == Kind.KAFKA ? new KafkaConsumer<>(configs) : new ConsumerAdapter<>(configs);
        closers.push(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        return consumer;
    }

    final ShareConsumer<String, String> shareConsumer(Object... overrides) {
        Map<String, Object> configs = with(consumerDefaults(), overrides);
        ShareConsumer<String, String> consumer =
                kind == Kind.KAFKA ? new KafkaShareConsumer<>(configs) : new ShareConsumerAdapter<>(configs);
        closers.push(() -> consumer.close(Duration.ZERO));
        return consumer;
    }

    /** Writes records without keys, and waits for their acknowledgements. */
    final void write(String topic, int partition, String... values) {
        try (Producer<String, String> producer = producer()) {
            for (Future<RecordMetadata> sent : Stream.of(values)
                    .map(value -> producer.send(new ProducerRecord<>(topic, partition, null, value)))
                    .toList()) {
                sent.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("could not write to " + topic, e);
        }
    }

    /** Calls {@code poll} on this thread until it has returned at least {@code count} records. */
    static List<ConsumerRecord<String, String>> read(
            Function<Duration, ConsumerRecords<String, String>> poll, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            poll.apply(Duration.ofMillis(50)).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    private Map<String, Object> consumerDefaults() {
        return Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "group.id",
                group,
                "retry.backoff.ms",
                10,
                "fetch.max.wait.ms",
                50,
                "key.deserializer",
                StringDeserializer.class,
                "value.deserializer",
                StringDeserializer.class);
    }

    private static Map<String, Object> with(Map<String, Object> defaults, Object... overrides) {
        Map<String, Object> all = new HashMap<>(defaults);
        for (int i = 0; i < overrides.length; i += 2) {
            all.put((String) overrides[i], overrides[i + 1]);
        }
        all.values().removeIf(Objects::isNull);
        return all;
    }
}
