package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever temporary error the broker meets in whatever API, Kafka's clients get one that they retry. */
@Timeout(120)
final class HandledErrorsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final List<ErrorCode> TEMPORARY = List.of(
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NETWORK_EXCEPTION,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.ILLEGAL_SASL_STATE);

    @TempDir
    private Path data;

    /** For each method, the errors with which its next requests fail. */
    private final Map<String, Queue<ErrorCode>> failures = new HashMap<>();

    private Broker startFailing() throws IOException {
        RequestHook hook = new RequestHook() {
            @Override
            public <R> void serve(String id, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
                Optional.ofNullable(failures.get(exchange.method()))
                        .map(Queue::poll)
                        .ifPresentOrElse(
                                error -> exchange.fail(new BrokerException(error, "as shared code fails")),
                                () -> handler.accept(exchange));
            }
        };
        Map<String, String> settings = Map.of(
                "broker.id", "1", "port", "0", "data.dir", data.toString(), "group.initial.rebalance.delay.ms", "0");
        return Broker.start(BrokerConfig.of(settings), FileSystem.local(), BrokerClock.system(), Optional.of(hook));
    }

    private static Map<String, Object> settings(Broker broker, String... pairs) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", TestBroker.addressOf(broker));
        Stream.of("retry.backoff.ms", "retry.backoff.max.ms", "reconnect.backoff.ms", "reconnect.backoff.max.ms")
                .forEach(name -> settings.put(name, "1"));
        for (int i = 0; i < pairs.length; i += 2) {
            settings.put(pairs[i], pairs[i + 1]);
        }
        return settings;
    }

    private static KafkaProducer<String, String> producer(Broker broker) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                settings(broker, "transactional.id", "shop"), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static KafkaConsumer<String, String> consumer(Broker broker, String... pairs) {
        Map<String, Object> settings = settings(broker, pairs);
        settings.putAll(Map.of(
                "auto.offset.reset", "earliest", "isolation.level", "read_committed", "enable.auto.commit", "false"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static List<String> poll(KafkaConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
        return values;
    }

    private static List<String> awaitRecords(KafkaConsumer<String, String> consumer) {
        return await().atMost(LIMIT).pollInSameThread().until(() -> poll(consumer), values -> !values.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"classic, joinGroup syncGroup", "consumer, consumerGroupHeartbeat"})
    void clientsOutliveEachTemporaryErrorInEachApi(String protocol, String ofMembers) throws Exception {
        String ofAll =
                "findCoordinator initProducerId produce endTxn txnOffsetCommit offsetFetch listOffsets fetch offsetCommit ";
        for (String method : (ofAll + ofMembers).split(" ", -1)) {
            failures.put(method, new ConcurrentLinkedQueue<>(TEMPORARY));
        }
        try (Broker broker = startFailing();
                KafkaProducer<String, String> producer = producer(broker);
                KafkaConsumer<String, String> consumer =
                        consumer(broker, "group.id", "billing", "group.protocol", protocol)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "one")).get();
            producer.commitTransaction();
            consumer.subscribe(List.of("orders"));
            assertThat(awaitRecords(consumer)).containsExactly("one");
            consumer.commitSync();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(7)), consumer.groupMetadata());
            producer.commitTransaction();

            assertThat(consumer.committed(Set.of(ORDERS)).get(ORDERS).offset()).isEqualTo(7);
            assertThat(failures)
                    .allSatisfy((method, left) -> assertThat(left).as(method).isEmpty());
        }
    }

    @Test
    void anErrorOutsideTheTableIsSentAndLoggedAsABug() throws Exception {
        failures.put("listOffsets", new ConcurrentLinkedQueue<>(List.of(ErrorCode.NON_EMPTY_GROUP)));
        try (Broker broker = startFailing();
                KafkaConsumer<String, String> consumer = consumer(broker)) {
            consumer.endOffsets(List.of(ORDERS));
        }

        assertThat(OnlyHandledErrors.take()).contains(BrokerProcess.UNHANDLED_ERROR, "NON_EMPTY_GROUP in ListOffsets");
    }

    @Test
    void aReadCommittedConsumerWaitsWhileTheOpenTransactionsAreReadFromTheLog() throws Exception {
        try (Broker broker = TestBroker.start(data, "log.segment.bytes=1048576");
                KafkaProducer<String, String> producer = producer(broker)) {
            producer.beginTransaction();
            for (int i = 0; i < 36; i++) { // more than a broker reads before it serves
                producer.send(new ProducerRecord<>("orders", i == 0 ? "first" : "x".repeat(500_000)));
            }
            producer.commitTransaction();
        }
        try (Stream<Path> files = Files.list(data.resolve("orders-0"))) {
            for (Path snapshot :
                    files.filter(file -> file.toString().endsWith(".snapshot")).toList()) {
                Files.delete(snapshot);
            }
        }
        CompletableFuture<Void> refused = new CompletableFuture<>();
        FileSystem disk = withStorageThreadHeldUntil(refused);

        try (Broker broker = TestBroker.start(disk, BrokerClock.system(), data);
                KafkaConsumer<String, String> consumer = consumer(broker)) {
            try {
                consumer.assign(List.of(ORDERS));
                consumer.seek(ORDERS, 0);
                await().atMost(LIMIT).pollInSameThread().until(() -> {
                    assertThat(poll(consumer)).isEmpty();
                    return broker.metrics()
                            .scrape()
                            .get()
                            .contains("error=\"NOT_LEADER_OR_FOLLOWER\",method=\"fetch\"");
                });
            } finally {
                refused.complete(null);
            }

            assertThat(awaitRecords(consumer)).startsWith("first");
        }
    }

    /** The local files, whose channels can be sent from. The storage thread waits before it opens a segment. */
    private static FileSystem withStorageThreadHeldUntil(CompletableFuture<Void> released) {
        FileSystem local = FileSystem.local();
        InvocationHandler holding = (proxy, method, arguments) -> {
            if (method.getName().equals("open")
                    && arguments[0].toString().endsWith(".log")
                    && Thread.currentThread().getName().contains("storage")) {
                released.join();
            }
            try {
                return method.invoke(local, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (FileSystem)
                Proxy.newProxyInstance(FileSystem.class.getClassLoader(), new Class<?>[] {FileSystem.class}, holding);
    }
}
