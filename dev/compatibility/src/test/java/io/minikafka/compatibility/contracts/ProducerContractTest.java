package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Sending, flushing and closing. */
final class ProducerContractTest extends ClientContract {
    private static final int LONG_LINGER_MS = 600_000;

    @Test
    void theResultHasTheRecordsTimestampOrTheBrokers() throws Exception {
        String created = topic(1);
        String appended = topic(1, "message.timestamp.type", "LogAppendTime");
        var producer = producer();
        long startMs = System.currentTimeMillis();

        RecordMetadata given = producer.send(new ProducerRecord<>(created, 0, 42L, null, "tea"))
                .get();

        assertThat(given.timestamp()).isEqualTo(42);
        assertThat(given.serializedKeySize()).isEqualTo(-1);
        assertThat(given.serializedValueSize()).isEqualTo(3);
        assertThat(send(producer, created).get().timestamp()).isGreaterThanOrEqualTo(startMs);
        assertThat(producer.send(new ProducerRecord<>(appended, 0, 42L, null, "tea"))
                        .get()
                        .timestamp())
                .isGreaterThanOrEqualTo(startMs);
    }

    @Test
    void flushEndsLingeringAndWaitsForCallbacksThatRunInOrder() {
        String topic = topic(1);
        var producer = producer("linger.ms", LONG_LINGER_MS, "batch.size", 100);
        List<Integer> called = new CopyOnWriteArrayList<>();
        List<Integer> numbers = IntStream.range(0, 30).boxed().toList();

        numbers.forEach(i -> producer.send(new ProducerRecord<>(topic, "tea"), (metadata, failure) -> called.add(i)));
        producer.flush();

        assertThat(called).isEqualTo(numbers);
    }

    @Test
    void flushInACallbackThrows() {
        var producer = producer();
        CompletableFuture<Void> flushed = new CompletableFuture<>();

        producer.send(
                new ProducerRecord<>(topic(1), "tea"),
                (metadata, failure) -> flushed.completeAsync(
                        () -> {
                            producer.flush();
                            return null;
                        },
                        Runnable::run));

        assertThatThrownBy(flushed::join).hasMessageContaining("callback");
    }

    @Test
    void aBatchThatIsTooLargeForTheTopicIsSplit() throws Exception {
        String topic = topic(1, "max.message.bytes", 10_000);
        var producer = producer("linger.ms", LONG_LINGER_MS);

        var sent = IntStream.range(0, 1000)
                .mapToObj(i -> producer.send(new ProducerRecord<>(topic, "x".repeat(100))))
                .toList();
        producer.flush();

        for (int i = 0; i < sent.size(); i++) {
            assertThat(sent.get(i).get().offset()).isEqualTo(i);
        }
    }

    @Test
    void aRefusedRecordFailsItsFutureAndItsCallback() {
        var producer = producer("max.request.size", 100);
        CompletableFuture<RecordMetadata> called = new CompletableFuture<>();

        var large = producer.send(
                new ProducerRecord<>(topic(1), "x".repeat(100)), (metadata, failure) -> called.complete(metadata));

        assertThatThrownBy(large::get).hasCauseInstanceOf(RecordTooLargeException.class);
        assertThat(called.join().hasOffset()).isFalse();
        assertThatThrownBy(send(producer, "no topic")::get).hasCauseInstanceOf(InvalidTopicException.class);
    }

    @Test
    void aValueOfTheWrongClassIsThrown() {
        var producer = producer("value.serializer", LongSerializer.class);

        assertThatThrownBy(() -> send(producer, topic(1))).isInstanceOf(SerializationException.class);
    }

    @Test
    void anInterruptedThreadSendsUnlessItHasToWait() throws Exception {
        String topic = topic(1);
        var producer = producer("linger.ms", 0);
        send(producer, topic).get();

        Thread.currentThread().interrupt();
        var sent = send(producer, topic);

        assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic, 1, null, "tea")))
                .isInstanceOf(InterruptException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(sent.get().offset()).isEqualTo(1);
    }

    @Test
    void withoutABrokerOnlyCallsThatNeedMetadataOrMemoryTimeOut() {
        String topic = topic(2);
        var producer = producer(
                "max.block.ms", 100, "buffer.memory", 1000, "batch.size", 1000, "metadata.recovery.strategy", "none");
        await().ignoreException(TimeoutException.class)
                .until(() -> !producer.partitionsFor(topic).isEmpty());

        stopBroker();

        assertThat(producer.partitionsFor(topic)).hasSize(2);
        assertThatThrownBy(() -> producer.partitionsFor("unknown")).isInstanceOf(TimeoutException.class);
        var buffered = producer.send(new ProducerRecord<>(topic, 0, null, "tea"));
        assertThatThrownBy(producer.send(new ProducerRecord<>(topic, 1, null, "tea"))::get)
                .hasCauseInstanceOf(TimeoutException.class);
        Thread.currentThread().interrupt();
        assertThatThrownBy(producer::flush).isInstanceOf(InterruptException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(buffered).isNotDone();
        // Kafka's producer waits for ever if the timeout is over before it begins to wait.
        producer.close(Duration.ofSeconds(2));
        assertThatThrownBy(buffered::get).hasCauseInstanceOf(KafkaException.class);
    }

    @Test
    void keysCanBeIgnored() {
        var record = new ProducerRecord<>(topic(2), "key", "tea");
        var producer = producer("partitioner.ignore.keys", true, "batch.size", 1);
        Set<Integer> partitions = new HashSet<>();

        await().until(() -> partitions.add(producer.send(record).get().partition()) && partitions.size() == 2);
    }

    @Test
    void closeSendsWhatLingers() throws Exception {
        var producer = producer("linger.ms", LONG_LINGER_MS);
        var sent = send(producer, topic(1));

        producer.close(Duration.ofMillis(Long.MAX_VALUE));

        assertThat(sent).isDone();
        assertThat(sent.get().offset()).isZero();
    }

    @Test
    void closeWithoutTimeWritesNothingMore() throws Exception {
        String topic = topic(1);
        var producer = producer("linger.ms", LONG_LINGER_MS);
        send(producer, topic);
        producer.flush();
        var lingering = send(producer, topic);
        var other = producer();
        send(other, topic).get(); // meanwhile the first producer has seen that its record lingers

        producer.close(Duration.ZERO);

        assertThatThrownBy(lingering::get).hasCauseInstanceOf(KafkaException.class);
        assertThat(send(other, topic).get().offset()).isEqualTo(2);
    }

    @Test
    void metricsHaveKafkasNamesAndCountRecords() throws Exception {
        String topic = topic(1);
        var producer = producer("client.id", "shop", "metric.reporters", "");
        send(producer, topic).get();

        try (var kafka = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrapServers(), "client.id", "shop"),
                new StringSerializer(),
                new StringSerializer())) {
            send(kafka, topic).get();
            assertThat(producer.metrics().keySet())
                    .filteredOn(name -> name.group().matches("producer(-topic)?-metrics"))
                    .isSubsetOf(kafka.metrics().keySet());
        }
        assertThat(producer.metrics().values())
                .filteredOn(metric -> metric.metricName().name().equals("record-send-total"))
                .map(metric -> metric.metricName().group() + " " + metric.metricValue())
                .containsExactlyInAnyOrder("producer-metrics 1.0", "producer-topic-metrics 1.0");
    }

    private static Future<RecordMetadata> send(Producer<String, String> producer, String topic) {
        return producer.send(new ProducerRecord<>(topic, "tea"));
    }
}
