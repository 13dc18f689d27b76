package io.minikafka.it.clients;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.broker.TestCluster;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients of three brokers, of which one stops. */
@Timeout(120)
@Tag("quick")
final class ClusterClientsTest {
    private static final int RECORDS = 300;

    @TempDir
    Path folder;

    @Test
    void nothingIsLostDoubledOrReorderedWhenTheLeaderStops() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopic(new NewTopic("orders", 1)).get(30, SECONDS);
            int leader = admin.describeTopic("orders")
                    .get(30, SECONDS)
                    .partitions()
                    .get(0)
                    .leader()
                    .orElseThrow();
            Clients clients = new Clients(cluster.bootstrap());
            List<String> read = new ArrayList<>();
            CompletableFuture<Void> stopped = null;
            try (MiniKafkaProducer<String, String> producer = clients.producer("acks", "all");
                    MiniKafkaConsumer<String, String> consumer = clients.consumer("group.id", "billing")) {
                consumer.subscribe(List.of("orders"));
                for (int i = 0; i < RECORDS; i++) {
                    if (i == RECORDS / 3) {
                        stopped = CompletableFuture.runAsync(() -> cluster.stop(leader));
                    }
                    producer.send(new ProducerRecord<>("orders", "" + i)).get(60, SECONDS);
                    take(consumer, Duration.ZERO, read);
                }
                while (read.size() < RECORDS) {
                    take(consumer, Duration.ofSeconds(1), read);
                }
            }
            stopped.join();
            assertThat(read).containsExactlyElementsOf(numbers());
        }
    }

    @Test
    void theLeadersAloneAreThoseOfThePartitions() throws Exception {
        try (TestCluster cluster = TestCluster.start(folder, 3);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopic(new NewTopic("orders", 6)).get(30, SECONDS);
            cluster.awaitMetadata();

            JsonNode whole = firstTopic(admin, "{\"topics\":[\"orders\"]}");
            JsonNode brief = firstTopic(admin, "{\"topics\":[\"orders\"],\"leadersOnly\":true}");

            assertThat(whole.has("leaders")).isFalse();
            assertThat(brief.get("partitions")).isEmpty();
            assertThat(brief.at("/leaders/ids")).hasSize(6).containsExactlyElementsOf(whole.findValues("leader"));
            assertThat(brief.at("/leaders/epochs")).containsExactlyElementsOf(whole.findValues("leaderEpoch"));
        }
    }

    private static JsonNode firstTopic(MiniKafkaAdmin admin, String params) throws Exception {
        return new ObjectMapper()
                .readTree(admin.rpc("metadata", params).get(30, SECONDS))
                .at("/topics/0");
    }

    private static void take(MiniKafkaConsumer<String, String> consumer, Duration timeout, List<String> read) {
        for (ConsumerRecord<String, String> one : consumer.poll(timeout)) {
            read.add(one.value());
        }
    }

    private static List<String> numbers() {
        List<String> numbers = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            numbers.add("" + i);
        }
        return numbers;
    }
}
