package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups of unchanged Kafka consumers, in both of Kafka's group protocols. */
final class KafkaGroupsTest extends KafkaTestBase {
    private static final int PARTITIONS = 6;

    private final List<Consuming> consumers = new ArrayList<>();

    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("num.partitions", Integer.toString(PARTITIONS), "group.consumer.heartbeat.interval.ms", "200");
    }

    /** A consumer with what it was assigned and has read. */
    private static final class Consuming {
        final KafkaConsumer<String, String> consumer;
        final Set<TopicPartition> owned = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));
        final List<String> values = new ArrayList<>();

        Consuming(KafkaConsumer<String, String> consumer) {
            this.consumer = consumer;
            consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    owned.removeAll(partitions);
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    owned.addAll(partitions);
                }
            });
        }

        void poll() {
            consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
        }
    }

    private Consuming join(String protocol, String group) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "group.id",
                group,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false"));
        if (protocol.equals("consumer")) {
            settings.put("group.protocol", "consumer");
        } else {
            settings.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer." + protocol);
            settings.put("heartbeat.interval.ms", "200");
        }
        Consuming joined =
                new Consuming(new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
        consumers.add(joined);
        return joined;
    }

    private void produce(int from, int to) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers()), new StringSerializer(), new StringSerializer())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>("orders", "key " + i, "value " + i));
            }
        }
    }

    /** Polls all consumers until the condition holds; the test's time limit ends a hopeless wait. */
    private void pollUntil(java.util.function.BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            consumers.forEach(Consuming::poll);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RangeAssignor", "CooperativeStickyAssignor", "consumer"})
    void membersShareThePartitionsAndGoOnFromTheCommits(String protocol) throws Exception {
        produce(0, 100);
        try {
            Consuming first = join(protocol, "billing");
            pollUntil(() -> first.values.size() == 100);
            assertThat(first.owned).hasSize(PARTITIONS);
            first.consumer.commitSync();

            Consuming second = join(protocol, "billing");
            pollUntil(() -> first.owned.size() == PARTITIONS / 2 && second.owned.size() == PARTITIONS / 2);
            produce(100, 200);
            pollUntil(() -> first.values.size() + second.values.size() == 200);
            assertThat(first.owned).doesNotContainAnyElementsOf(second.owned);
            first.consumer.commitSync();
            second.consumer.commitSync();

            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
                ConsumerGroupDescription group = admin.describeConsumerGroups(List.of("billing"))
                        .all()
                        .get()
                        .get("billing");
                assertThat(group.type())
                        .isEqualTo(protocol.equals("consumer") ? GroupType.CONSUMER : GroupType.CLASSIC);
                assertThat(group.members())
                        .hasSize(2)
                        .allSatisfy(member -> assertThat(member.assignment().topicPartitions())
                                .hasSize(PARTITIONS / 2))
                        .extracting(MemberDescription::memberEpoch)
                        .containsOnly(group.groupEpoch());
                Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets("billing")
                        .partitionsToOffsetAndMetadata()
                        .get();
                assertThat(committed.values().stream()
                                .mapToLong(OffsetAndMetadata::offset)
                                .sum())
                        .isEqualTo(200);
            }
            second.consumer.close();
            consumers.remove(second);
            pollUntil(() -> first.owned.size() == PARTITIONS);
        } finally {
            consumers.forEach(consuming -> consuming.consumer.close());
        }
    }
}
