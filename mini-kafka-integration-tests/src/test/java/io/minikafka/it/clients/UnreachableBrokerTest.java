package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.RecordMetadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Clients whose broker does not run. */
@Timeout(60)
final class UnreachableBrokerTest {
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.minikafka");
    private String address;

    @BeforeEach
    void nobodyListens() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + socket.getLocalPort();
        }
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stopsReadingTheLog() {
        logger.detachAppender(log);
    }

    private List<String> warnings() {
        return List.copyOf(log.list).stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .map(ILoggingEvent::getFormattedMessage)
                .filter(message -> message.contains("no connection to"))
                .toList();
    }

    @Test
    void aConsumerWarnsOnceWithAddressAndReason() {
        try (MiniKafkaConsumer<String, String> consumer =
                new Clients(address).consumer("group.id", "g", "retry.backoff.ms", "1", "retry.backoff.max.ms", "5")) {
            consumer.subscribe(List.of("orders"));
            consumer.poll(Duration.ZERO);
            await().until(() -> !warnings().isEmpty());

            consumer.poll(Duration.ofMillis(300)); // many attempts

            assertThat(warnings()).singleElement().asString().contains(address, "refused", "tries again");
        }
    }

    /** What an application sees of {@code send}: thrown or returned, the thread of the callback, and its metadata. */
    private static List<String> seen(String topic, int partition, long offset, long timestamp, int key, int value) {
        return List.of(
                Thread.currentThread().getName(), topic + partition, offset + " " + timestamp, key + " " + value);
    }

    @Test
    void sendReturnsAFailedFutureAndCallsBackAsKafkaDoes() throws InterruptedException {
        List<List<String>> calledBack = new ArrayList<>();
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", address, "max.block.ms", 3000));

        try (MiniKafkaProducer<String, String> ours =
                new MiniKafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            Future<RecordMetadata> future = ours.send(
                    new io.minikafka.producer.ProducerRecord<>("orders", "v"),
                    (m, e) -> calledBack.add(seen(
                            m.topic(),
                            m.partition(),
                            m.offset(),
                            m.timestamp(),
                            m.serializedKeySize(),
                            m.serializedValueSize())));
            assertThat(failureOf(future)).hasMessageContainingAll("max.block.ms", address);
        }
        try (KafkaProducer<String, String> kafkas = new KafkaProducer<>(
                settings,
                new org.apache.kafka.common.serialization.StringSerializer(),
                new org.apache.kafka.common.serialization.StringSerializer())) {
            Future<?> future = kafkas.send(
                    new org.apache.kafka.clients.producer.ProducerRecord<>("orders", "v"),
                    (m, e) -> calledBack.add(seen(
                            m.topic(),
                            m.partition(),
                            m.offset(),
                            m.timestamp(),
                            m.serializedKeySize(),
                            m.serializedValueSize())));
            assertThat(failureOf(future)).isInstanceOf(TimeoutException.class);
        }

        assertThat(calledBack).hasSize(2);
        assertThat(calledBack.get(0)).isEqualTo(calledBack.get(1));
    }

    private static Throwable failureOf(Future<?> future) throws InterruptedException {
        try {
            future.get(0, TimeUnit.SECONDS);
            throw new AssertionError("it has not failed");
        } catch (ExecutionException e) {
            return e.getCause();
        } catch (java.util.concurrent.TimeoutException e) {
            throw new AssertionError("it is not done", e);
        }
    }
}
