package io.minikafka.it.kafka;

import static org.apache.kafka.clients.admin.TransactionState.EMPTY;
import static org.apache.kafka.clients.admin.TransactionState.ONGOING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.transaction.TransactionState;
import io.minikafka.it.compatibility.KafkaTool;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.tools.ClosedTransactionsCommand;
import org.junit.jupiter.api.Test;

/** What clients see of transactions that end in another way than they wish, or not yet. */
final class KafkaTransactionsTest extends KafkaTestBase {
    private static final TopicPartition OUT = new TopicPartition("out", 0);
    private static final int TIMEOUT_MS = 20_000;

    private final TestClock clock = TestClock.ticking();

    @Override
    BrokerClock brokerClock() {
        return clock;
    }

    private KafkaProducer<String, String> producer(String... settings) {
        Map<String, Object> all =
                new HashMap<>(Map.of("bootstrap.servers", bootstrapServers(), "transactional.id", "copier"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** Begins a transaction, and lets its timeout pass. */
    private void beginAndMissTheTimeout(KafkaProducer<String, String> producer) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("out", "late")).get();
        clock.advanceMs(TIMEOUT_MS);
        await().atMost(Duration.ofSeconds(20))
                .until(() -> broker().state()
                                .transactions()
                                .describe(Access.BROKER, "copier")
                                .get()
                                .state()
                        == TransactionState.COMPLETE_ABORT);
    }

    /** Kafka Streams takes this for a task that has moved, and begins the task again. */
    @Test
    void aCommitAfterTheTimeoutFencesTheProducer() throws Exception {
        try (KafkaProducer<String, String> producer =
                producer("transaction.timeout.ms", Integer.toString(TIMEOUT_MS))) {
            producer.initTransactions();
            beginAndMissTheTimeout(producer);

            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
        assertThat(readCommitted("out")).isEmpty();
    }

    @Test
    void aProducerThatAbortsAfterTheTimeoutGoesOn() throws Exception {
        try (KafkaProducer<String, String> producer =
                producer("transaction.timeout.ms", Integer.toString(TIMEOUT_MS))) {
            producer.initTransactions();
            beginAndMissTheTimeout(producer);
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("out", "too late"))
                            .get())
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(InvalidProducerEpochException.class);

            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("out", "next"));
            producer.commitTransaction();
        }
        await().untilAsserted(() -> assertThat(readCommitted("out")).containsExactly("next"));
    }

    @Test
    void anOffsetThatATransactionMayChangeIsReadWhenItHasEnded() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrapServers(), "group.id", "copiers", "isolation.level", "read_committed");
        try (KafkaProducer<String, String> producer = producer();
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("out", "copy"));
            producer.sendOffsetsToTransaction(Map.of(OUT, new OffsetAndMetadata(7)), consumer.groupMetadata());
            assertThatThrownBy(() -> consumer.committed(Set.of(OUT), Duration.ofMillis(500)))
                    .isInstanceOf(TimeoutException.class);

            producer.commitTransaction();

            assertThat(consumer.committed(Set.of(OUT)).get(OUT).offset()).isEqualTo(7);
            await().untilAsserted(() ->
                    assertThat(consumer.endOffsets(List.of(OUT))).containsEntry(OUT, 2L)); // with the marker
        }
    }

    @Test
    void openTransactionsAreListedByTheirStateAndAge() throws Exception {
        try (KafkaProducer<String, String> producer = producer();
                Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("out", "open")).get();

            assertThat(listed(admin, new ListTransactionsOptions().filterOnDuration(0)))
                    .containsExactly("copier");
            assertThat(listed(admin, new ListTransactionsOptions().filterOnDuration(3_600_000)))
                    .isEmpty();
            assertThat(listed(admin, new ListTransactionsOptions().filterStates(Set.of(ONGOING))))
                    .containsExactly("copier");
            assertThat(listed(admin, new ListTransactionsOptions().filterStates(Set.of(EMPTY))))
                    .isEmpty();
            producer.abortTransaction();
        }
    }

    private static List<String> listed(Admin admin, ListTransactionsOptions options) throws Exception {
        return admin.listTransactions(options).all().get().stream()
                .map(TransactionListing::transactionalId)
                .toList();
    }

    /** Apache Kafka would write a marker into this partition alone. */
    @Test
    void kafkaTransactionsAbortsAWholeTransaction() throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("out", "first")).get();
            producer.send(new ProducerRecord<>("other", "second")).get();

            String said = KafkaTool.run(
                    ClosedTransactionsCommand::main,
                    "--bootstrap-server",
                    bootstrapServers(),
                    "abort",
                    "--topic",
                    "out",
                    "--partition",
                    "0",
                    "--start-offset",
                    "0");

            assertThat(said).doesNotContain("exit");
            assertThat(readCommitted("other")).isEmpty();
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
    }
}
