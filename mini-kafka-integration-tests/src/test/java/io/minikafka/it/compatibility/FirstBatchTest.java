package io.minikafka.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.wire.message.ProduceRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch of an idempotent producer that the partition does not know, and whose sequence is not 0. */
@Timeout(60)
final class FirstBatchTest implements RequestHook {
    /** With this setting, nearly every batch comes from a producer that the partition has forgotten. */
    private static final String FORGETFUL = "producer.id.expiration.ms=1";

    @TempDir
    private Path data;

    private final AtomicBoolean holdsFirstWrite = new AtomicBoolean();
    private final CompletableFuture<Void> refusal = new CompletableFuture<>();

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        if (request instanceof ProduceRequest && holdsFirstWrite.compareAndSet(false, true)) {
            var _ = refusal.thenRunAsync(
                    () -> exchange.failAsScripted(
                            new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "not yet the leader")),
                    exchange.client().loop());
        } else {
            handler.accept(exchange);
        }
    }

    /** KAFKA-15591. The same happens if the first batch goes to a leader that is cut off, and the second to its successor. */
    @Test
    void aSecondBatchDoesNotOvertakeTheFirst() throws Exception {
        BrokerConfig config = BrokerConfig.of(Map.of("broker.id", "1", "port", "0", "data.dir", data.toString()));
        try (Broker broker = Broker.start(config, FileSystem.local(), BrokerClock.system(), Optional.of(this))) {
            KafkaClients clients = new KafkaClients(TestBroker.addressOf(broker));
            String topic = clients.topic("orders", 1);
            try (KafkaProducer<String, String> producer =
                    clients.producer("request.timeout.ms=20000", "delivery.timeout.ms=25000")) {
                Future<?> first = producer.send(new ProducerRecord<>(topic, "first"));
                await().untilTrue(holdsFirstWrite);
                Future<?> second = producer.send(new ProducerRecord<>(topic, "second"));
                await().until(() -> sentRecords(producer) == 2);

                refusal.complete(null);
                first.get();
                second.get();
            }

            assertThat(clients.read(topic, 2)).extracting(ConsumerRecord::value).containsExactly("first", "second");
        }
    }

    @Test
    void onlyARefusedWriteMakesAnOldLeaderAskForARetry() throws Exception {
        TestClock clock = TestClock.standing();
        try (Broker broker = TestBroker.start(FileSystem.local(), clock, data);
                RawClient client = new RawClient(broker.address())) {
            String topic = new KafkaClients(TestBroker.addressOf(broker)).topic("orders", 1, "max.message.bytes=500");
            clock.advanceMs(Duration.ofMinutes(2).toMillis());

            assertThat(write(client, topic, 1, 7, "forgotten")).doesNotContain("error");
            assertThat(write(client, topic, 2, 0, "too large".repeat(100))).contains("max.message.bytes");
            assertThat(write(client, topic, 2, 1, "behind it")).contains("an earlier batch");
        }
    }

    private static String write(RawClient client, String topic, long producerId, int sequence, String value)
            throws IOException {
        ByteBuffer batch = Batches.batch(producerId, (short) 0, sequence, 0, value);
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        String request = """
                {"jsonrpc":"2.0","id":1,"method":"produce","params":{"partitions":[{"topic":"%s","partition":0,"size":%d}]}}""".formatted(topic, bytes.length);
        client.write(RawClient.frame(request.getBytes(UTF_8), bytes));
        return client.read().result().toString();
    }

    private static double sentRecords(KafkaProducer<?, ?> producer) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("record-send-total"))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .max()
                .orElse(0);
    }

    /** Writes three records to the topic {@code orders}, with only what kafka-clients has had since 2.8. */
    public static final class Writer implements UnaryOperator<String> {
        @Override
        public String apply(String address) {
            Map<String, Object> config =
                    Map.of("bootstrap.servers", address, "enable.idempotence", true, "linger.ms", 5);
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                StringBuilder offsets = new StringBuilder();
                for (String value : List.of("a", "b", "c")) {
                    offsets.append(producer.send(new ProducerRecord<>("orders", 0, "key", value))
                            .get()
                            .offset());
                }
                return offsets.toString();
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8.2", "3.9.2", "4.3.2"})
    void aForgottenProducerContinues(String version) throws Exception {
        try (Broker broker = TestBroker.start(data, FORGETFUL, "auto.create.topics.enable=true")) {
            assertThat(new KafkaVersion(version).run(Writer.class, TestBroker.addressOf(broker)))
                    .isEqualTo("012");
        }
    }

    @Test
    @Tag("foreign")
    void aForgottenProducerOfLibrdkafkaContinues() throws Exception {
        try (Broker broker = TestBroker.start(data, FORGETFUL)) {
            KafkaClients clients = new KafkaClients(TestBroker.addressOf(broker));
            String topic = clients.topic("orders", 1);
            try (Program.Running writer =
                    OtherLanguagesTest.confluentKafka("confluent_writer.py").start(clients.address(), topic)) {
                clients.read(topic, 50);
                int count = Integer.parseInt(writer.end("").getFirst());

                assertThat(clients.read(topic, count))
                        .extracting(record -> record.value().equals("python " + record.offset()))
                        .containsOnly(true);
            }
        }
    }

    @Test
    @Tag("foreign")
    void aForgottenProducerOfKafkajsContinues() throws Exception {
        try (Broker broker = TestBroker.start(data, FORGETFUL)) {
            KafkaClients clients = new KafkaClients(TestBroker.addressOf(broker));

            assertThat(OtherLanguagesTest.kafkajs("kafkajs.js")
                            .run("", clients.address(), clients.topic("orders", 1), "3"))
                    .containsExactly("partitions 1", "kafkajs none", "kafkajs gzip", "kafkajs snappy", "committed 3");
        }
    }
}
