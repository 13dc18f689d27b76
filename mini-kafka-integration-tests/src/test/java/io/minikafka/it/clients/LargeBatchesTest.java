package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.it.cli.CliTestBase;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The batches to which a backlog grows without {@code batch.size} harm no reader. */
final class LargeBatchesTest extends CliTestBase {
    private static final Duration PATIENCE = Duration.ofSeconds(50);
    private static final List<String> VALUES = IntStream.range(0, 12_000)
            .mapToObj(number -> (number + " ").repeat(50).substring(0, 100))
            .toList();

    private static Map<String, Object> settings(Map<String, ?> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", address());
        return all;
    }

    /** Writes the values as a backlog, and returns the size of the largest batch. */
    private static double write(String topic, Map<String, ?> own) {
        Map<String, Object> all = settings(own);
        all.put("linger.ms", 60_000);
        try (var producer = new MiniKafkaProducer<>(all, new StringSerializer(), new StringSerializer())) {
            VALUES.forEach(value -> producer.send(new ProducerRecord<>(topic, value)));
            producer.flush();
            Map<String, Object> metrics = new HashMap<>();
            producer.metrics().forEach((name, metric) -> metrics.put(name.name(), metric.metricValue()));
            assertThat(metrics.get("batch-split-total")).isEqualTo(0.0);
            return (Double) metrics.get("batch-size-max");
        }
    }

    private static List<String> read(String topic, Map<String, ?> own) {
        Map<String, Object> all = settings(own);
        all.put("group.id", topic);
        List<String> values = new ArrayList<>();
        try (var consumer = new MiniKafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await().atMost(PATIENCE)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                        return values.size() >= VALUES.size();
                    });
        }
        return values;
    }

    @ParameterizedTest
    @CsvSource({"none, all", "none, 0", "zstd, all"})
    void aTopicWithASmallLimitGetsBatchesThatFit(String codec, String acks) {
        String topic = "small-" + codec + "-" + acks;
        create(topic, 1);
        ok(run("configs", "set", topic, "max.message.bytes=5000"));

        assertThat(write(topic, Map.of("compression.type", codec, "acks", acks)))
                .isLessThanOrEqualTo(5000);

        assertThat(read(topic, Map.of())).isEqualTo(VALUES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void aReaderWhoseFetchesAreSmallerThanABatchGetsEverything(String codec) {
        String topic = "fetched-" + codec;
        create(topic, 1);
        write(topic, Map.of("compression.type", codec));

        assertThat(read(topic, Map.of("fetch.max.bytes", 1000, "max.partition.fetch.bytes", 1000)))
                .isEqualTo(VALUES);
    }

    @Test
    void aReaderWhoseQuotaIsSmallerThanABatchGetsEverything() {
        create("throttled", 1);
        ok(run("quotas", "set", "--client-id", "slow", "consumer_byte_rate=400000"));
        assertThat(write("throttled", Map.of())).isGreaterThan(1_000_000);

        assertThat(read("throttled", Map.of("client.id", "slow"))).isEqualTo(VALUES);
    }

    /** Nobody would learn that a larger batch was refused, for example after its topic's limit was lowered. */
    @Test
    void batchesStaySmallWithoutAcknowledgements() {
        create("unacknowledged", 1);

        assertThat(write("unacknowledged", Map.of("acks", "0"))).isLessThanOrEqualTo(16 << 10);
    }

    @Test
    void theTopicOfAQueueKeepsSmallBatches() {
        ok(run("queues", "create", "mailers", "mails"));

        assertThat(write("mails", Map.of())).isLessThanOrEqualTo(16 << 10);
    }

    @Test
    void batchesAreNoLargerThanTheSegmentsOfTheirTopic() {
        create("segmented", 1);
        ok(run("configs", "set", "segmented", "segment.bytes=400000"));

        assertThat(write("segmented", Map.of())).isLessThanOrEqualTo(400_000);
    }

    /** No worker finishes a job. Each gets what it has asked for, and not the rest of the batch. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void eightWorkersShareOneLargeBatch(String codec) {
        String topic = "shared-" + codec;
        create(topic, 1);
        write(topic, Map.of("compression.type", codec));
        List<MiniKafkaShareConsumer<String, String>> workers = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                var worker = new MiniKafkaShareConsumer<>(
                        settings(Map.of("group.id", topic, "max.poll.records", 10)),
                        new StringDeserializer(),
                        new StringDeserializer());
                workers.add(worker);
                worker.subscribe(List.of(topic));

                assertThat(worker.poll(PATIENCE).count()).isEqualTo(10);
            }
        } finally {
            workers.forEach(MiniKafkaShareConsumer::close);
        }
    }
}
