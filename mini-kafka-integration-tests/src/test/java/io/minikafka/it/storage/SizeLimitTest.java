package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.Dump;
import io.minikafka.it.QueueCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** {@code retention.bytes} with the default {@code segment.bytes}. */
final class SizeLimitTest extends BrokerTestBase {
    private static final int MIB = 1 << 20;
    private static final int LIMIT = 4 * MIB;
    private static final int RECORD_BYTES = MIB / 8;
    private static final String[] SETTINGS = {
        "log.retention.check.interval.ms=50", "log.cleaner.backoff.ms=50", "log.flush.offset.checkpoint.interval.ms=50"
    };

    private final NavigableMap<Long, String> committed = new TreeMap<>();
    private RawClient client;

    @Test
    void newSegmentsFollowTheLimit() throws Exception {
        start("log.retention.bytes=" + LIMIT);
        client = connect();
        createTopic(client, "jobs", 1);

        write(6);

        assertThat(log().get("segments").asInt()).isBetween(6, 8);
    }

    @Test
    void aLimitThatIsSetLaterFreesTheDiskAndKeepsTheNewestRecords() throws Exception {
        start(SETTINGS);
        client = connect();
        createTopic(client, "jobs", 1);
        write(16);

        client.call("alterConfigs", "{topics:[{name:'jobs',set:{'retention.bytes':'" + LIMIT + "'}}]}")
                .result();

        await().atMost(QueueCalls.LIMIT).until(() -> log().get("sizeBytes").asLong() < LIMIT + MIB);
        long start = QueueCalls.startOffset(client);
        assertThat(log().get("sizeBytes").asLong()).isGreaterThanOrEqualTo(LIMIT);
        assertThat(readCommitted())
                .isNotEmpty()
                .containsExactlyElementsOf(committed.tailMap(start).values());

        stop();
        Dump checked = Dump.run("--check", folder.resolve("data").toString());
        assertThat(checked.status()).as(checked.out() + checked.err()).isZero();
        start(SETTINGS);
        client = connect();

        assertThat(QueueCalls.startOffset(client)).isEqualTo(start);
        assertThat(readCommitted())
                .containsExactlyElementsOf(committed.tailMap(start).values());
        assertThat(log().has("loss")).isFalse();
    }

    /** A follower is in this state if its leader has applied the limit first. */
    @Test
    void aLimitAlsoFreesTheDiskIfTheLogStartHasMovedAlready() throws Exception {
        start(SETTINGS);
        client = connect();
        createTopic(client, "jobs", 1);
        write(15);
        long start = committed.lastKey();
        client.call("deleteRecords", "{partitions:[{topic:'jobs',partition:0,offset:" + start + "}]}")
                .result();

        client.call("alterConfigs", "{topics:[{name:'jobs',set:{'retention.bytes':'" + LIMIT + "'}}]}")
                .result();

        await().atMost(QueueCalls.LIMIT).until(() -> log().get("sizeBytes").asLong() < LIMIT);
        assertThat(readCommitted()).containsExactly(committed.get(start));
    }

    /** Writes transactions of 1.5 MiB, so that the limit falls into one. Every second one is aborted. */
    private void write(int mebibytes) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers(), "transactional.id", "writer");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int transaction = 0; transaction * 12 < mebibytes * 8; transaction++) {
                producer.beginTransaction();
                Map<Long, String> written = new TreeMap<>();
                for (int i = 0; i < 12; i++) {
                    String key = transaction + "." + i;
                    ProducerRecord<String, String> record = new ProducerRecord<>("jobs", key, "x".repeat(RECORD_BYTES));
                    written.put(producer.send(record).get().offset(), key);
                }
                if (transaction % 2 == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.putAll(written);
                }
            }
        }
    }

    private List<String> readCommitted() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", servers(), "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        TopicPartition partition = new TopicPartition("jobs", 0);
        List<String> keys = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
            }
        }
        return keys;
    }

    private String servers() {
        return "127.0.0.1:" + broker().address().getPort();
    }

    private JsonNode log() throws IOException {
        return client.call("describeLogDirs", "{topics:['jobs']}").result().at("/partitions/0");
    }
}
