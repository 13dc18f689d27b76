package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.StringSerializer;
import io.netty.util.LeakPresenceDetector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** A scripted broker, and producers of strings that are closed after each test. */
@Timeout(60)
abstract class ProducerTestBase {
    final ScriptedBroker broker = ScriptedBroker.start();
    private final List<MiniKafkaProducer<String, String>> producers = new ArrayList<>();
    private final AtomicLong passedNanos = new AtomicLong();

    @AfterEach
    void everythingIsClosedAndReleased() {
        producers.forEach(producer -> leavingFailuresToFutures(() -> producer.close(Duration.ZERO)));
        broker.close();
        LeakPresenceDetector.check();
    }

    /** Settings are name, value, name, value; short waits unless they say otherwise. */
    MiniKafkaProducer<String, String> producer(Object... settings) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "bootstrap.servers", broker.address(),
                "linger.ms", 0,
                "retry.backoff.ms", 2,
                "retry.backoff.max.ms", 20,
                "max.block.ms", 30_000));
        for (int i = 0; i < settings.length; i += 2) {
            all.put((String) settings[i], settings[i + 1]);
        }
        MiniKafkaProducer<String, String> producer = new MiniKafkaProducer<>(
                all, new StringSerializer(), new StringSerializer(), () -> System.nanoTime() + passedNanos.get());
        producers.add(producer);
        return producer;
    }

    /** Lets the producer's clock jump, and the producer see it. Ends when its records are sent, or have expired. */
    void pass(Duration time, MiniKafkaProducer<String, String> producer) {
        passedNanos.addAndGet(time.toNanos());
        leavingFailuresToFutures(producer::flush);
    }

    /** Runs a flush or close before a test looks at its futures, or after a test that has left records unsent. */
    static void leavingFailuresToFutures(Runnable call) {
        try {
            call.run();
        } catch (BrokerException e) {
            assertThat(e).hasMessageContaining("no callback or future has reported it");
        }
    }

    static RecordMetadata get(CompletableFuture<RecordMetadata> future) {
        try {
            return future.get(40, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw (RuntimeException) e.getCause();
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    static void assertFailed(CompletableFuture<RecordMetadata> future, ErrorCode code, String text) {
        assertThatThrownBy(() -> get(future))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessageContaining(text);
    }

    /** A metric of the group {@code producer-metrics}. */
    static double metric(Producer<?, ?> producer, String name) {
        return (Double) producer.metrics().values().stream()
                .filter(metric -> metric.metricName().group().equals("producer-metrics")
                        && metric.metricName().name().equals(name))
                .findFirst()
                .orElseThrow()
                .metricValue();
    }

    static void awaitEmptyBuffer(Producer<?, ?> producer) {
        await().untilAsserted(() -> assertThat(metric(producer, "buffer-available-bytes"))
                .isEqualTo(metric(producer, "buffer-total-bytes")));
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    List<String> values(String topic, int partition) {
        return broker.records(topic, partition).stream()
                .map(FakeLog.Stored::text)
                .toList();
    }
}
