package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apache Kafka's clients while the broker stops that coordinates them. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
final class CoordinatorFailoverTest {
    private static final int PARTITIONS = 4;

    @TempDir
    Path folder;

    private TestCluster cluster;
    private Admin admin;

    @BeforeEach
    void startCluster() throws Exception {
        cluster = TestCluster.start(folder, 3);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
        admin.createTopics(
                        List.of(new NewTopic("in", PARTITIONS, (short) 3), new NewTopic("out", PARTITIONS, (short) 3)))
                .all()
                .get();
    }

    @AfterEach
    void stopCluster() {
        admin.close();
        cluster.close();
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> configs = new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrap()));
        configs.putAll(more);
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String groupId, String protocol) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        groupId,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private ConsumerGroupDescription describe(String groupId) throws Exception {
        return admin.describeConsumerGroups(List.of(groupId)).all().get().get(groupId);
    }

    private static final class Moves implements ConsumerRebalanceListener {
        private final List<String> all = new ArrayList<>();

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            all.add("revoked "
                    + new TreeSet<>(partitions.stream().map(Object::toString).toList()));
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            all.add("assigned "
                    + new TreeSet<>(partitions.stream().map(Object::toString).toList()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerKeepsItsPartitionsAndItsOffsets(String protocol) throws Exception {
        Moves moves = new Moves();
        try (KafkaProducer<String, String> producer = producer(Map.of());
                KafkaConsumer<String, String> consumer = consumer("billing", protocol)) {
            consumer.subscribe(List.of("in"), moves);
            await().until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.assignment().size() == PARTITIONS;
            });
            int coordinator = describe("billing").coordinator().id();
            String member = describe("billing").members().iterator().next().consumerId();
            List<String> before = List.copyOf(moves.all);

            cluster.stop(coordinator);
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("in", "key " + i, "value " + i))
                        .get();
            }
            List<String> read = new ArrayList<>();
            await().atMost(Duration.ofSeconds(30)).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.size() >= 20;
            });
            consumer.commitSync();

            assertThat(read).hasSize(20).doesNotHaveDuplicates();
            assertThat(moves.all).isEqualTo(before);
            ConsumerGroupDescription after = describe("billing");
            assertThat(after.coordinator().id()).isNotEqualTo(coordinator);
            assertThat(after.members()).hasSize(1);
            assertThat(after.members().iterator().next().consumerId()).isEqualTo(member);
            assertThat(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get().values().stream()
                            .mapToLong(OffsetAndMetadata::offset)
                            .sum())
                    .isEqualTo(20);
        }
    }

    @Test
    void theCoordinatorTellsTheLagOfPartitionsThatOthersLead() throws Exception {
        try (KafkaProducer<String, String> producer = producer(Map.of())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                for (int i = 0; i < 10; i++) {
                    producer.send(new ProducerRecord<>("in", partition, "key", "value"));
                }
            }
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            offsets.put(new TopicPartition("in", partition), new OffsetAndMetadata(3L * partition));
        }
        admin.alterConsumerGroupOffsets("billing", offsets).all().get();
        int coordinator = describe("billing").coordinator().id();

        try (RawClient client = new RawClient(cluster.broker(coordinator).address())) {
            List<String> lags = new ArrayList<>();
            client.call("describeGroups", "{\"groups\":[\"billing\"]}")
                    .envelope()
                    .at("/result/groups/0/partitions")
                    .forEach(partition -> lags.add(partition.get("lag") + ", known age: " + partition.has("lagMs")));

            assertThat(lags)
                    .containsExactly(
                            "10, known age: true", "7, known age: true", "4, known age: true", "1, known age: true");
        }
        try (RawClient client =
                new RawClient(cluster.broker(coordinator % 3 + 1).address())) {
            assertThat(client.call("describeGroups", "{\"groups\":[\"billing\"]}")
                            .envelope()
                            .at("/error/message")
                            .asText())
                    .startsWith("broker " + coordinator + " leads __consumer_offsets-");
        }
    }

    @Test
    void everyRecordIsCopiedExactlyOnceWhileOneBrokerAfterTheOtherStopsAndReturns() throws Exception {
        int records = 300;
        try (KafkaProducer<String, String> source = producer(Map.of())) {
            for (int i = 0; i < records; i++) {
                source.send(new ProducerRecord<>("in", "key " + i, String.valueOf(i)));
            }
        }
        Thread stops = new Thread(() -> {
            for (int id = 1; id <= 3; id++) {
                cluster.stop(id);
                cluster.start(id);
            }
        });

        int copied = 0;
        try (KafkaConsumer<String, String> consumer = consumer("copier", "consumer");
                KafkaProducer<String, String> producer = producer(Map.of("transactional.id", "copier"))) {
            consumer.subscribe(List.of("in"));
            producer.initTransactions();
            stops.start();
            while (copied < records || stops.isAlive()) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                List<ConsumerRecord<String, String>> batch = new ArrayList<>();
                consumer.poll(Duration.ofMillis(50)).forEach(record -> {
                    batch.add(record);
                    offsets.merge(
                            new TopicPartition(record.topic(), record.partition()),
                            new OffsetAndMetadata(record.offset() + 1),
                            (one, other) -> one.offset() > other.offset() ? one : other);
                });
                if (batch.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                batch.forEach(record -> producer.send(new ProducerRecord<>("out", record.key(), record.value())));
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction();
                copied += batch.size();
            }
        }
        stops.join();

        Map<String, Integer> times = new TreeMap<>();
        try (KafkaConsumer<String, String> reader = consumer("reader", "consumer")) {
            reader.subscribe(List.of("out"));
            await().atMost(Duration.ofSeconds(30)).until(() -> {
                reader.poll(Duration.ofMillis(100)).forEach(record -> times.merge(record.value(), 1, Integer::sum));
                return times.size() == records;
            });
        }
        assertThat(times.values()).containsOnly(1);
        assertThat(times.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, records).mapToObj(String::valueOf).toList());
    }
}
