package io.minikafka.it.clients;

import static io.minikafka.it.clients.Clients.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary programs get the results that their authors expect, even where Kafka's clients differ. */
final class OrdinaryProgramsTest extends RunningBroker {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final Duration LONG = Duration.ofSeconds(30);

    @BeforeEach
    void createTopic() throws Exception {
        admin.createTopic("orders", 2);
    }

    @Test
    void aLoopThatEndsAtAnEmptyPollReadsPastAbortedRecords() {
        try (var producer = transactional()) {
            write(producer, 100, producer::commitTransaction);
            write(producer, 3000, producer::abortTransaction);
            write(producer, 100, producer::commitTransaction);
        }

        assertThat(readUntilEmpty(200, "isolation.level", "read_committed")).isEqualTo(200);
    }

    @Test
    void aLoopThatEndsAtAnEmptyPollReadsPastMarkers() {
        try (var producer = transactional()) {
            for (int i = 0; i < 20; i++) {
                write(producer, 5, producer::commitTransaction);
            }
        }

        assertThat(readUntilEmpty(100, "max.poll.records", "5", "max.partition.fetch.bytes", "1"))
                .isEqualTo(100);
    }

    @Test
    void positionsThatMovedWithoutRecordsAreReportedOnce() {
        try (var producer = transactional();
                var consumer = clients.consumer("isolation.level", "read_committed")) {
            write(producer, 1, producer::abortTransaction);
            consumer.assign(List.of(FIRST));
            await().pollInSameThread()
                    .untilAsserted(() -> assertThat(
                                    consumer.poll(Duration.ofMillis(100)).nextOffsets())
                            .containsEntry(FIRST, new OffsetAndMetadata(2)));
            assertThat(consumer.poll(Duration.ZERO).nextOffsets()).isEmpty();
        }
    }

    @Test
    void positionsThatMovedWithoutRecordsAreReportedWithTheRecordsOfOtherPartitions() {
        TopicPartition second = new TopicPartition("orders", 1);
        try (var producer = transactional();
                var plain = clients.producer();
                var consumer = clients.consumer()) {
            write(producer, 1, producer::abortTransaction);
            plain.send(order(1)).join();
            await().pollInSameThread()
                    .until(() -> consumer.endOffsets(List.of(FIRST)).get(FIRST) == 2);
            consumer.assign(List.of(FIRST, second));
            consumer.position(FIRST);
            consumer.position(second); // so that one fetch asks for both

            assertThat(consumer.poll(LONG).nextOffsets())
                    .isEqualTo(Map.of(FIRST, new OffsetAndMetadata(2), second, new OffsetAndMetadata(1)));
        }
    }

    @Test
    void aConsumerWhoseOffsetsGoIntoATransactionNoLongerCommitsAutomatically() throws Exception {
        try (var producer = transactional();
                var consumer = clients.consumer("group.id", "billing")) {
            write(producer, 10, producer::commitTransaction);
            consumer.subscribe(List.of("orders"));
            ConsumerRecords<String, String> orders = consumer.poll(LONG);
            producer.beginTransaction();
            orders.forEach(order -> producer.send(new ProducerRecord<>("bills", order.value())));
            producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            producer.abortTransaction();
            consumer.poll(Duration.ZERO);
        }

        assertThat(admin.committed("billing").getOrDefault(FIRST, 0L)).isZero();
    }

    @Test
    void partitionsForSeesNewPartitionsAndKeepsThemInACallbackAndWithoutABroker() {
        try (var producer = clients.producer();
                var other = new MiniKafkaAdmin(clients.settings())) {
            assertThat(producer.partitionsFor("orders")).hasSize(2);

            other.createPartitions("orders", 6).join();

            assertThat(producer.partitionsFor("orders")).hasSize(6);
            CompletableFuture<List<PartitionInfo>> inCallback = new CompletableFuture<>();
            producer.send(order(0), (written, failure) -> inCallback.complete(producer.partitionsFor("orders")));
            assertThat(inCallback).succeedsWithin(LONG).matches(partitions -> partitions.size() == 6);
            broker.close();
            assertThat(producer.partitionsFor("orders")).hasSize(6);
        }
    }

    @Test
    void aCloseWithANegativeTimeoutIsRefusedAndDropsNoRecord() {
        try (var producer = clients.producer("linger.ms", "60000")) {
            var sent = producer.send(order(0));

            assertThatThrownBy(() -> producer.close(Duration.ofMillis(-1)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("the timeout is PT-0.001S; allowed: 0 and more");

            producer.flush();
            assertThat(sent.join().offset()).isZero();
        }
    }

    @Test
    void aRecordForAMissingPartitionFailsWithoutATimeout() {
        try (var producer = clients.producer("max.block.ms", "600000")) {
            assertThat(List.of(producer.send(order(5)), producer.sendAsync(order(5))))
                    .allSatisfy(sent -> assertThatThrownBy(sent::join)
                            .cause()
                            .isInstanceOfSatisfying(
                                    BrokerException.class,
                                    e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)));
        }
    }

    @ParameterizedTest(name = "synchronous: {0}")
    @ValueSource(booleans = {true, false})
    void autoCommitKeepsTheMetadataOfAnUnchangedPosition(boolean synchronous) {
        try (var producer = clients.producer();
                var consumer = clients.consumer("group.id", "billing", "auto.commit.interval.ms", "1")) {
            producer.send(order(0)).join();
            consumer.assign(List.of(FIRST));
            assertThat(consumer.poll(LONG)).hasSize(1);
            var checkpoint = Map.of(FIRST, new OffsetAndMetadata(1, "checkpoint"));

            if (synchronous) {
                consumer.commitSync(checkpoint);
            } else {
                consumer.commitAsync(checkpoint, null);
            }

            double commits = metric(consumer, "commit-total");
            await().pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(20)).isEmpty()
                            && metric(consumer, "commit-total") > commits + 3);
            assertThat(consumer.committed(Set.of(FIRST))).isEqualTo(checkpoint);
            producer.send(order(0)).join();
            consumer.poll(LONG).forEach(order -> assertThat(order.offset()).isEqualTo(1));
            consumer.poll(Duration.ZERO);
        }
        try (var next = clients.consumer("group.id", "billing")) {
            assertThat(next.committed(Set.of(FIRST))).containsEntry(FIRST, new OffsetAndMetadata(2));
        }
    }

    private Producer<String, String> transactional() {
        Producer<String, String> producer = clients.producer("transactional.id", "writer");
        producer.initTransactions();
        return producer;
    }

    private static void write(Producer<String, String> producer, int records, Runnable end) {
        producer.beginTransaction();
        for (int i = 0; i < records; i++) {
            producer.send(order(0));
        }
        producer.flush();
        end.run();
    }

    private static ProducerRecord<String, String> order(int partition) {
        return new ProducerRecord<>("orders", partition, null, "x".repeat(1000));
    }

    /** Saves the last poll, which would only wait for its timeout. */
    private int readUntilEmpty(int expected, String... settings) {
        try (var consumer = clients.consumer(settings)) {
            consumer.assign(List.of(FIRST));
            int read = 0;
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(LONG);
                read += records.count();
            } while (!records.isEmpty() && read < expected);
            return read;
        }
    }
}
