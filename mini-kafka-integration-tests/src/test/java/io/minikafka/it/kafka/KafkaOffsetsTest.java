package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Offsets that Kafka's clients ask for by time and place, and the leader epochs with them. */
final class KafkaOffsetsTest extends KafkaTestBase {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Optional<Integer> EPOCH = Optional.of(0);

    @Test
    void offsetsAreFoundByTimeAndPlaceWithTheLeaderEpochOfTheRecords() throws Exception {
        long[] timestamps = {1000, 5000, 3000, 5000, 2000};
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers());
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (long timestamp : timestamps) {
                producer.send(new ProducerRecord<>("orders", 0, timestamp, null, "at " + timestamp));
            }
        }

        try (Admin admin = Admin.create(settings)) {
            assertOffset(admin, OffsetSpec.earliest(), 0, -1);
            assertOffset(admin, OffsetSpec.latest(), 5, -1);
            assertOffset(admin, OffsetSpec.forTimestamp(1001), 1, 5000);
            assertOffset(admin, OffsetSpec.maxTimestamp(), 1, 5000);
            assertOffset(admin, OffsetSpec.earliestLocal(), 0, -1);
            assertThat(list(admin, OffsetSpec.latestTiered()).offset()).isEqualTo(-1);
            assertThat(list(admin, OffsetSpec.forTimestamp(5001)).offset()).isEqualTo(-1);
        }
        Map<String, Object> committed = new HashMap<>(settings);
        committed.put("isolation.level", "read_committed");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(committed, new StringDeserializer(), new StringDeserializer())) {
            assertThat(consumer.offsetsForTimes(Map.of(ORDERS, 1001L)))
                    .containsEntry(ORDERS, new OffsetAndTimestamp(1, 5000, EPOCH));
            assertThat(consumer.endOffsets(List.of(ORDERS))).containsEntry(ORDERS, 5L);
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 4);
            ConsumerRecord<String, String> record =
                    consumer.poll(Duration.ofSeconds(25)).iterator().next();
            assertThat(record.value()).isEqualTo("at 2000");
            assertThat(record.leaderEpoch()).isEqualTo(EPOCH);
        }
    }

    private static void assertOffset(Admin admin, OffsetSpec spec, long offset, long timestamp) throws Exception {
        ListOffsetsResultInfo found = list(admin, spec);
        assertThat(found.offset()).as(spec.toString()).isEqualTo(offset);
        assertThat(found.timestamp()).as(spec.toString()).isEqualTo(timestamp);
        assertThat(found.leaderEpoch()).as(spec.toString()).isEqualTo(EPOCH);
    }

    private static ListOffsetsResultInfo list(Admin admin, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(ORDERS, spec)).partitionResult(ORDERS).get();
    }
}
