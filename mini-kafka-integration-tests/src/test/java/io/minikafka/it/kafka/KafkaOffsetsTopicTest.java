package io.minikafka.it.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.consumer.MiniKafkaConsumer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kafka's consumer reads {@code __consumer_offsets} as a lag monitor does, and Kafka's own classes decode the records. */
final class KafkaOffsetsTopicTest extends KafkaTestBase {
    private static final String OFFSETS = "__consumer_offsets";
    private static final List<TopicPartition> ALL_OFFSETS =
            List.of(new TopicPartition(OFFSETS, 0), new TopicPartition(OFFSETS, 1));
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private Admin admin;

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("offsets.topic.num.partitions", "2", "offset.metadata.max.bytes", "30000");
    }

    @BeforeEach
    void createOrders() throws Exception {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
        admin.createTopics(List.of(new NewTopic("orders", 40, (short) 1))).all().get();
    }

    @AfterEach
    void disconnect() {
        admin.close();
    }

    private KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.putAll(Map.of(
                "bootstrap.servers", bootstrapServers(),
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false",
                "fetch.max.wait.ms", "100"));
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private KafkaConsumer<byte[], byte[]> monitor() {
        KafkaConsumer<byte[], byte[]> monitor = consumer(Map.of());
        monitor.assign(ALL_OFFSETS);
        return monitor;
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrapServers());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** Ends only if the consumer also gets past the records that are left out. */
    private static List<ConsumerRecord<byte[], byte[]>> readToTheEnd(KafkaConsumer<byte[], byte[]> consumer) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        consumer.endOffsets(consumer.assignment()).forEach((partition, end) -> {
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
            }
        });
        return records;
    }

    private static OffsetCommitKey key(ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer bytes = ByteBuffer.wrap(record.key());
        assertThat(bytes.getShort()).isEqualTo(new OffsetCommitKey().apiKey());
        OffsetCommitKey key = new OffsetCommitKey(new ByteBufferAccessor(bytes), (short) 0);
        assertThat(bytes.remaining()).isZero();
        return key;
    }

    private static OffsetCommitValue value(ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer bytes = ByteBuffer.wrap(record.value());
        assertThat(bytes.getShort()).isEqualTo((short) 3);
        OffsetCommitValue value = new OffsetCommitValue(new ByteBufferAccessor(bytes), (short) 3);
        assertThat(bytes.remaining()).isZero();
        return value;
    }

    private static String describe(ConsumerRecord<byte[], byte[]> record) {
        OffsetCommitKey key = key(record);
        return key.group() + " " + key.topic() + "-" + key.partition() + " "
                + (record.value() == null ? "deleted" : value(record).offset());
    }

    private static List<String> news(KafkaConsumer<byte[], byte[]> monitor) {
        return readToTheEnd(monitor).stream()
                .map(KafkaOffsetsTopicTest::describe)
                .toList();
    }

    /** Commits offset 7 of so many partitions in one batch, with 30 kB of metadata for each. */
    private void commitMuch(String group, int partitions) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        IntStream.range(0, partitions)
                .forEach(p ->
                        offsets.put(new TopicPartition("orders", p), new OffsetAndMetadata(7, "m".repeat(30_000))));
        admin.alterConsumerGroupOffsets(group, offsets).all().get();
    }

    @Test
    void aMonitorSeesCommitsAndTheirDeletionButNoMembers() throws Exception {
        try (KafkaConsumer<byte[], byte[]> monitor = monitor()) {
            long before = System.currentTimeMillis();
            try (KafkaConsumer<byte[], byte[]> member =
                    consumer(Map.of("group.id", "büro", "group.protocol", "consumer"))) {
                member.subscribe(List.of("orders"));
                while (member.assignment().isEmpty()) {
                    member.poll(Duration.ofMillis(20));
                }
                member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(42, Optional.of(0), "größe \"1\"")));
            }
            long after = System.currentTimeMillis();

            List<ConsumerRecord<byte[], byte[]>> records = readToTheEnd(monitor);
            assertThat(records).map(KafkaOffsetsTopicTest::describe).containsExactly("büro orders-0 42");
            OffsetCommitValue value = value(records.get(0));
            assertThat(value.leaderEpoch()).isZero();
            assertThat(value.metadata()).isEqualTo("größe \"1\"");
            assertThat(value.commitTimestamp()).isBetween(before, after);
            assertIsStoredAsJson(records.get(0));

            admin.deleteConsumerGroups(List.of("büro")).all().get();
            assertThat(news(monitor)).containsExactly("büro orders-0 deleted");
        }
    }

    /** Our own consumer gets the stored record, which has the same offset and timestamp. */
    private void assertIsStoredAsJson(ConsumerRecord<byte[], byte[]> translated) {
        String strings = io.minikafka.common.serialization.StringDeserializer.class.getName();
        io.minikafka.common.TopicPartition partition =
                new io.minikafka.common.TopicPartition(OFFSETS, translated.partition());
        try (MiniKafkaConsumer<String, String> ours = new MiniKafkaConsumer<>(Map.of(
                "bootstrap.servers", bootstrapServers(), "key.deserializer", strings, "value.deserializer", strings))) {
            ours.assign(List.of(partition));
            ours.seek(partition, translated.offset());
            var stored = ours.poll(Duration.ofSeconds(30)).iterator().next();

            assertThat(stored.key())
                    .isEqualTo("{\"type\":\"offset\",\"group\":\"büro\",\"topic\":\"orders\",\"partition\":0}");
            assertThat(stored.offset()).isEqualTo(translated.offset());
            assertThat(stored.timestamp()).isEqualTo(translated.timestamp());
        }
    }

    @Test
    void anOffsetOfATransactionIsSeenOnlyWhenItCommits() {
        try (KafkaConsumer<byte[], byte[]> monitor = monitor();
                KafkaConsumer<byte[], byte[]> copier = consumer(Map.of("group.id", "copiers"));
                KafkaProducer<String, String> producer = producer(Map.of("transactional.id", "copier"))) {
            ConsumerGroupMetadata group = copier.groupMetadata();
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(1)), group);
            producer.abortTransaction();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(2)), group);
            assertThat(news(monitor)).isEmpty();

            producer.commitTransaction();
            assertThat(copier.committed(Set.of(ORDERS)).get(ORDERS).offset())
                    .isEqualTo(2); // waits for the end of the transaction

            assertThat(news(monitor)).containsExactly("copiers orders-0 2");
        }
    }

    @Test
    void otherTopicsOfTheSameFetchAreUnchanged() throws Exception {
        List<String> sent = List.of("small", "large".repeat(10_000));
        try (KafkaProducer<String, String> producer = producer(Map.of());
                KafkaConsumer<byte[], byte[]> consumer = consumer(Map.of())) {
            producer.send(new ProducerRecord<>("orders", 0, null, sent.get(0))).get();
            producer.send(new ProducerRecord<>("orders", 1, null, sent.get(1))).get();
            commitMuch("a", 1);
            admin.alterConsumerGroupOffsets("b", Map.of(ORDERS, new OffsetAndMetadata(3)))
                    .all()
                    .get();
            consumer.assign(List.of(ORDERS, ALL_OFFSETS.get(0), ALL_OFFSETS.get(1), new TopicPartition("orders", 1)));

            assertThat(readToTheEnd(consumer))
                    .map(record ->
                            record.topic().equals(OFFSETS) ? describe(record) : new String(record.value(), UTF_8))
                    .containsExactlyInAnyOrder(sent.get(0), sent.get(1), "a orders-0 7", "b orders-0 3");
        }
    }

    @Test
    void aResponseHasAtMostOneMegabyteAndTheNextOnesHaveTheRest() throws Exception {
        commitMuch("a", 40); // one batch that exceeds the limit, in partition 1
        commitMuch("b", 20); // three that exceed it together, in partition 0
        commitMuch("d", 10);
        commitMuch("f", 10);

        try (RawKafka client = new RawKafka(broker().address())) {
            List<AbstractRequest> pipelined = List.of(fetchWithoutLimits(0, 1), fetchWithoutLimits(1, 0));
            for (AbstractResponse response : client.call(pipelined)) {
                List<PartitionData> partitions =
                        ((FetchResponse) response).data().responses().get(0).partitions();
                assertThat(partitions).hasSize(2);
                assertThat(partitions.stream()
                                .mapToInt(FetchResponse::recordsSize)
                                .sum())
                        .isBetween(900_000, 1_000_000);
            }
        }
        try (KafkaConsumer<byte[], byte[]> monitor = monitor()) {
            assertThat(news(monitor)).hasSize(80).doesNotHaveDuplicates();
        }
    }

    private static FetchRequest fetchWithoutLimits(int... partitions) {
        FetchTopic topic = new FetchTopic()
                .setTopic(OFFSETS)
                .setPartitions(IntStream.of(partitions)
                        .mapToObj(p -> new FetchPartition().setPartition(p).setPartitionMaxBytes(Integer.MAX_VALUE))
                        .toList());
        return new FetchRequest(new FetchRequestData().setTopics(List.of(topic)), (short) 4);
    }
}
