package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.clients.Clients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consumers read from the replica that is next to them. */
@Timeout(120)
final class RacksTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int RECORDS = 20;
    private static final String CLIENT = "far-from-the-leader";

    @TempDir
    Path folder;

    private TestCluster cluster;
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void startCluster() throws Exception {
        cluster = new TestCluster(folder, 3, Map.of("broker.rack", "rack-{id}"));
        cluster.start(1, 2, 3);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::rack)
                    .containsExactlyInAnyOrder("rack-1", "rack-2", "rack-3");
        }
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer());
    }

    @AfterEach
    void stopCluster() {
        producer.close();
        cluster.close();
    }

    private void send(String value) throws Exception {
        producer.send(new ProducerRecord<>("orders", "key", value)).get();
    }

    private long readFrom(int broker) throws Exception {
        return cluster.broker(broker)
                .metrics()
                .scrape()
                .get()
                .lines()
                .filter(line -> line.startsWith("minikafka_topic_sent_records_total{topic=\"orders\"}"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                .sum();
    }

    /** A consumer of any kind in rack 2, with the client id {@link #CLIENT}. */
    private interface Reader {
        /** Waits a moment for records, and returns their values. */
        List<String> poll();
    }

    private void sendAndRead(Reader reader, String value) throws Exception {
        send(value);
        await().atMost(LIMIT).until(() -> {
            List<String> read = reader.poll();
            assertThat(read).isSubsetOf(value);
            return !read.isEmpty();
        });
    }

    private void readsInItsRackAndFromTheLeaderWhenThatBrokerStops(Reader reader) throws Exception {
        for (int i = 0; i < RECORDS; i++) {
            sendAndRead(reader, "value " + i);
        }
        assertThat(readFrom(2)).isPositive();
        assertThat(readFrom(1)).isZero();
        assertThat(requestsTo(1))
                .as("the leader is not asked again before each fetch")
                .isBetween(1, RECORDS - 1);

        cluster.stop(2);
        sendAndRead(reader, "from the leader");
        assertThat(readFrom(1)).isPositive();
    }

    private int requestsTo(int broker) throws IOException {
        try (RawClient client = new RawClient(cluster.broker(broker).address())) {
            return client.call("describeBroker", "{}")
                    .result()
                    .get("connections")
                    .valueStream()
                    .filter(connection -> connection.at("/client/name").asText().contains(CLIENT))
                    .mapToInt(connection -> connection.get("requests").asInt())
                    .sum();
        }
    }

    @Test
    void kafkasConsumer() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "client.id",
                CLIENT,
                "client.rack",
                "rack-2",
                "auto.offset.reset",
                "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            readsInItsRackAndFromTheLeaderWhenThatBrokerStops(() -> {
                List<String> values = new ArrayList<>();
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values;
            });
        }
    }

    @Test
    void miniKafkasConsumer() throws Exception {
        try (MiniKafkaConsumer<String, String> consumer =
                new Clients(cluster.bootstrap()).consumer("client.id", CLIENT, "client.rack", "rack-2")) {
            consumer.assign(List.of(new io.minikafka.common.TopicPartition("orders", 0)));
            readsInItsRackAndFromTheLeaderWhenThatBrokerStops(() -> {
                List<String> values = new ArrayList<>();
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values;
            });
        }
    }
}
