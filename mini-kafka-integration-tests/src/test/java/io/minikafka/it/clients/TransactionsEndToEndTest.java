package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.security.Access;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerFencedException;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transactions of our clients. */
@Tag("quick")
final class TransactionsEndToEndTest extends RunningBroker {
    private static final TopicPartition OUT = new TopicPartition("out", 0);
    private static final int TIMEOUT_MS = 20_000;

    private final TestClock clock = TestClock.ticking();

    @Override
    BrokerClock brokerClock() {
        return clock;
    }

    @BeforeEach
    void topics() throws Exception {
        admin.createTopic("in", 2);
        admin.createTopic("out", 2);
    }

    private MiniKafkaProducer<String, String> begun(String transactionalId, String... settings) {
        List<String> all = new ArrayList<>(List.of("transactional.id", transactionalId));
        all.addAll(List.of(settings));
        MiniKafkaProducer<String, String> producer = clients.producer(all.toArray(new String[0]));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static ProducerRecord<String, String> record(String value) {
        return new ProducerRecord<>("out", 0, null, value);
    }

    /** What a committed reader gets until there is nothing more. */
    private List<String> committed() {
        List<String> values = new ArrayList<>();
        try (MiniKafkaConsumer<String, String> consumer = clients.consumer("isolation.level", "read_committed")) {
            consumer.assign(List.of(OUT));
            long end = consumer.endOffsets(List.of(OUT)).get(OUT);
            while (consumer.position(OUT) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    @Test
    void aCommittedTransactionIsReadAndAnAbortedOneIsNot() {
        try (MiniKafkaProducer<String, String> producer = begun("a")) {
            producer.send(record("aborted"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(record("first"));
            producer.send(record("second"));
            producer.flush();
            assertThat(committed()).isEmpty();

            producer.commitTransaction();

            assertThat(committed()).containsExactly("first", "second");
        }
    }

    @Test
    void aSecondProducerFencesTheFirstAndAbortsItsTransaction() {
        try (MiniKafkaProducer<String, String> old = begun("a")) {
            old.send(record("lost"));
            old.flush();
            try (MiniKafkaProducer<String, String> producer = begun("a")) {
                producer.send(record("kept"));
                producer.commitTransaction();
            }

            old.send(record("late"));

            assertThatThrownBy(() -> {
                        try {
                            old.commitTransaction();
                        } catch (ProducerFencedException e) {
                            throw e;
                        } catch (BrokerException e) {
                            old.abortTransaction();
                        }
                    })
                    .isInstanceOf(ProducerFencedException.class);
        }
        assertThat(committed()).containsExactly("kept");
    }

    @Test
    void aTransactionThatTakesTooLongIsAbortedAndTheProducerGoesOn() {
        try (MiniKafkaProducer<String, String> producer =
                begun("a", "transaction.timeout.ms", Integer.toString(TIMEOUT_MS))) {
            producer.send(record("slow"));
            producer.flush();
            clock.advanceMs(TIMEOUT_MS);
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> transactionState("a").equals("completeAbort"));

            assertThatThrownBy(producer::commitTransaction).isInstanceOf(BrokerException.class);
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(record("quick"));
            producer.commitTransaction();

            assertThat(committed()).containsExactly("quick");
        }
    }

    private String transactionState(String transactionalId) {
        return broker.state()
                .transactions()
                .describe(Access.BROKER, transactionalId)
                .join()
                .state()
                .text();
    }

    @Test
    void offsetsAreCommittedWithTheTransactionOnly() {
        Set<TopicPartition> partitions = Set.of(OUT);
        try (MiniKafkaProducer<String, String> producer = begun("a");
                MiniKafkaConsumer<String, String> consumer = clients.consumer("group.id", "copiers")) {
            producer.sendOffsetsToTransaction(Map.of(OUT, new OffsetAndMetadata(7)), consumer.groupMetadata());
            producer.abortTransaction();
            assertThat(consumer.committed(partitions).get(OUT)).isNull();

            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(OUT, new OffsetAndMetadata(8)), consumer.groupMetadata());
            producer.commitTransaction();

            assertThat(consumer.committed(partitions).get(OUT).offset()).isEqualTo(8);
        }
    }

    @Test
    void everyRecordIsCopiedOnceWhileAReaderFollows() {
        int count = 500;
        List<String> values =
                IntStream.range(0, count).mapToObj(Integer::toString).toList();
        try (MiniKafkaProducer<String, String> producer = clients.producer()) {
            values.forEach(value -> producer.send(new ProducerRecord<>("in", value.hashCode() & 1, null, value)));
        }
        PollingConsumer reader = new PollingConsumer(
                clients.consumer("group.id", "readers", "isolation.level", "read_committed"), "out");
        try (TransactionalCopier one = new TransactionalCopier(clients, "a", "in", "out", new Random(1));
                TransactionalCopier other = new TransactionalCopier(clients, "b", "in", "out", new Random(2))) {
            await().atMost(Duration.ofSeconds(40)).until(() -> reader.count() >= count);
            assertThat(one.commits() + other.commits()).isPositive();
        }
        reader.close();

        assertThat(reader.records()).extracting(ConsumerRecord::value).containsExactlyInAnyOrderElementsOf(values);
    }
}
