package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@link KafkaConsumer} without a group's assignment: positions, times, waiting and limits. */
@ExtendWith(SharedBroker.class)
@Timeout(60)
@Tag("quick")
final class KafkaConsumerTest {
    private final KafkaClients clients;

    KafkaConsumerTest(KafkaClients clients) {
        this.clients = clients;
    }

    @Test
    void findsOffsetsByTimeAndReadsFromWhereItSeeks() throws Exception {
        String topic = clients.topic("times", 1);
        long first = System.currentTimeMillis() - 1000;
        try (KafkaProducer<String, String> producer = clients.producer()) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(topic, 0, first + 10L * i, "key", "value " + i))
                        .get();
            }
        }
        TopicPartition partition = new TopicPartition(topic, 0);

        try (KafkaConsumer<String, String> consumer = clients.consumer()) {
            consumer.assign(List.of(partition));

            assertThat(consumer.beginningOffsets(List.of(partition))).containsEntry(partition, 0L);
            assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 10L);
            OffsetAndTimestamp found =
                    consumer.offsetsForTimes(Map.of(partition, first + 41)).get(partition);
            assertThat(found.offset()).isEqualTo(5);
            assertThat(found.timestamp()).isEqualTo(first + 50);
            assertThat(consumer.offsetsForTimes(Map.of(partition, first + 1000)))
                    .containsEntry(partition, null);

            consumer.seek(partition, found.offset());
            assertThat(poll(consumer, 5)).first().isEqualTo("value 5");
            consumer.seekToBeginning(List.of(partition));
            assertThat(poll(consumer, 10)).first().isEqualTo("value 0");
            consumer.seekToEnd(List.of(partition));
            assertThat(consumer.position(partition)).isEqualTo(10);
        }
    }

    private static List<String> poll(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        while (values.size() < count) {
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
        }
        assertThat(values).hasSize(count);
        return values;
    }

    @Test
    void goesOnFromWhatItsGroupCommitted() throws Exception {
        String topic = clients.topic("commits", 1);
        clients.write(topic, 0, 9);
        TopicPartition partition = new TopicPartition(topic, 0);
        String group = "group.id=" + KafkaClients.unique("commits");

        try (KafkaConsumer<String, String> consumer = clients.consumer(group, "enable.auto.commit=false")) {
            consumer.assign(List.of(partition));
            assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, null);
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(4, "half way")));
        }

        try (KafkaConsumer<String, String> consumer = clients.consumer(group)) {
            consumer.assign(List.of(partition));
            assertThat(consumer.committed(Set.of(partition)))
                    .containsEntry(partition, new OffsetAndMetadata(4, "half way"));
            assertThat(poll(consumer, 6)).first().isEqualTo("4");
        }
    }

    @Test
    void aPositionThatIsGoneIsResetOrReported() throws Exception {
        String topic = clients.topic("trimmed", 1);
        clients.write(topic, 0, 9);
        TopicPartition partition = new TopicPartition(topic, 0);
        try (Admin admin = clients.admin()) {
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(7)))
                    .all()
                    .get();
        }

        try (KafkaConsumer<String, String> consumer = clients.consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 2);
            assertThat(poll(consumer, 3)).first().isEqualTo("7");
        }
        try (KafkaConsumer<String, String> consumer = clients.consumer("auto.offset.reset=none")) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 2);
            assertThatThrownBy(() -> poll(consumer, 1)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Test
    void aWaitingFetchIsAnsweredWhenARecordArrives() throws Exception {
        String topic = clients.topic("waiting", 1);
        TopicPartition partition = new TopicPartition(topic, 0);
        KafkaConsumer<String, String> consumer = clients.consumer("fetch.max.wait.ms=20000");
        try (KafkaProducer<String, String> producer = clients.producer()) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            assertThat(consumer.poll(Duration.ofMillis(300)).isEmpty()).isTrue(); // leaves its fetch with the broker

            producer.send(new ProducerRecord<>(topic, "at last")).get();

            assertThat(consumer.poll(Duration.ofSeconds(10)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("at last");
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO)); // the next fetch waits already
        }
    }

    @Test
    void smallLimitsAndManyPartitionsLoseNothing() throws Exception {
        int partitions = 40;
        String topic = clients.topic("many", partitions);
        List<TopicPartition> all =
                KafkaClients.partitions(topic, IntStream.range(0, partitions).toArray());
        try (KafkaConsumer<String, String> consumer =
                        clients.consumer("max.partition.fetch.bytes=500", "fetch.max.bytes=2000");
                KafkaProducer<String, String> producer = clients.producer()) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            for (int round = 0; round < 5; round++) { // the fetch session goes on with what has changed
                for (int partition = round; partition < partitions; partition += 3) {
                    producer.send(new ProducerRecord<>(topic, partition, "key", "x".repeat(1000) + partition));
                }
                producer.flush();

                int sent = (partitions - round + 2) / 3;
                assertThat(poll(consumer, sent)).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void readsNothingTwiceThroughAPause() throws Exception {
        String topic = clients.topic("paused", 2);
        List<TopicPartition> both = KafkaClients.partitions(topic, 0, 1);
        try (KafkaConsumer<String, String> consumer = clients.consumer("isolation.level=read_committed");
                KafkaProducer<String, String> producer = clients.producer()) {
            consumer.assign(both);
            consumer.pause(both.subList(0, 1));
            producer.send(new ProducerRecord<>(topic, 0, null, "later"));
            producer.send(new ProducerRecord<>(topic, 1, null, "now"));
            producer.flush();
            assertThat(poll(consumer, 1)).containsExactly("now");

            consumer.resume(both);

            assertThat(poll(consumer, 1)).containsExactly("later");
        }
    }
}
