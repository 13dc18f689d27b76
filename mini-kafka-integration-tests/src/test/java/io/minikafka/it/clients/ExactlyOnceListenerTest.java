package io.minikafka.it.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.RecordOutput;
import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.consumer.listener.ListenerException;
import io.minikafka.consumer.listener.ListenerState;
import io.minikafka.consumer.listener.OutputHandler;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.producer.TransactionalOutput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The output of a record is its partition and offset. {@code ExactlyOnceKillTest} has the failures of whole processes. */
final class ExactlyOnceListenerTest extends ListenerTestBase {
    private static final StringSerializer TEXT = new StringSerializer();

    private String bills;

    @BeforeEach
    void createsTheOutputTopic() throws Exception {
        bills = name + "-bills";
        admin.createTopic(bills, 1, Map.of("max.message.bytes", "200000"));
    }

    @Test
    void resultsWaitForEarlierRecordsAndOnlyTheLastAttemptIsWritten() throws Exception {
        produce(0, "ann", "slow", "bob", "slow", "ann");
        Set<Long> failedOnce = ConcurrentHashMap.newKeySet();

        process(group().concurrency(4).retries(1, Duration.ZERO), output(), record -> {
            List<ProducerRecord<String, String>> outputs = new ArrayList<>(bill(record));
            if (failedOnce.add(record.offset())) {
                outputs.add(new ProducerRecord<>("no such name", "fails after the first output"));
            }
            return outputs;
        });
        eventually(() -> assertThat(handled).containsExactlyInAnyOrder(0L, 0L, 2L, 2L, 4L, 4L));
        awaitCommitted(1);
        awaitBills("0-0");
        gate.countDown();

        awaitCommitted(5);
        awaitBills("0-0", "0-1", "0-2", "0-3", "0-4");
    }

    @Test
    void aDeadLetterIsCommittedWithTheOutputsAroundIt() throws Exception {
        admin.createTopic(name + "-dead", 1);
        produce(1, "slow", "bad", "huge", "none", "ann");
        ListenerBuilder<String, String> builder =
                strict(group()).concurrency(4).retries(0, Duration.ZERO).deadLetters(name + "-dead");

        Listener listener = process(builder, output(), record -> switch (record.key()) {
            case "huge" -> List.of(new ProducerRecord<>(bills, "x".repeat(1 << 20)));
            case "none" -> List.of();
            default -> bill(record);
        });
        eventually(() -> assertThat(metric(listener, "dead-letters-total")).isEqualTo(2));
        assertThat(read(name + "-dead")).isEmpty();
        gate.countDown();

        awaitBills("1-0", "1-4");
        eventually(() -> assertThat(read(name + "-dead"))
                .extracting(letter -> letter.key() + " "
                        + new String(
                                letter.headers()
                                        .lastHeader(QueueHeaders.DEAD_OFFSET)
                                        .value(),
                                UTF_8))
                .containsExactly("bad 1", "huge 2"));
    }

    @Test
    void aRecordIsNotGivenUpBecauseTheSchemaRegistryDoesNotAnswer() throws Exception {
        AtomicBoolean answers = new AtomicBoolean();
        Serializer<String> values = (topic, value) -> {
            if (!answers.getAndSet(true)) {
                throw new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "as a serializer for schemas throws it");
            }
            return value.getBytes(UTF_8);
        };
        produce(0, "ann", "bob");

        process(
                group().retries(0, Duration.ZERO).skipFailed((record, failure) -> {}),
                new TransactionalOutput<>(TEXT, values),
                this::bill);

        awaitBills("0-0", "0-1");
    }

    @Test
    void aStuckRecordStopsItsPartitionAtTheBoundOfTheResultsButNotTheOthers() throws Exception {
        produce(40, i -> new ProducerRecord<>(name, 0, i == 0 ? "slow" : "key-" + i, "value"));

        process(group().concurrency(2).buffer(1000, 400_000), output(), record -> {
            ProducerRecord<String, String> bill = bill(record).get(0);
            bill.headers().add("padding", new byte[record.partition() == 0 ? 25_000 : 0]);
            return List.of(bill);
        });
        eventually(() -> assertThat(handled).hasSizeGreaterThanOrEqualTo(4));
        produce(1, "ann");
        awaitBills("1-0");

        assertThat(handled)
                .as("a quarter of the buffer, and the other partition")
                .hasSize(4 + 1);
        gate.countDown();
        awaitCommitted(40);
        eventually(() -> assertThat(bills()).hasSize(41).doesNotHaveDuplicates());
    }

    @Test
    void aTransactionIsRepeatedIfItWasLostAndNotIfOnlyItsAnswerWas() throws Exception {
        AtomicBoolean lost = new AtomicBoolean();
        process(
                group(),
                intercepted((id, commit) -> {
                    if (lost.getAndSet(true)) {
                        commit.run();
                    }
                    throw new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "no answer");
                }),
                this::bill);

        produce(0, "ann");
        awaitBills("0-0");
        produce(0, "bob");

        awaitCommitted(2);
        awaitBills("0-0", "0-1");
        assertThat(handled).filteredOn(offset -> offset == 0).hasSize(2);
    }

    @Test
    void aListenerGoesOnAfterItsProducerWasFencedAndAfterAnOutage() throws Exception {
        AtomicBoolean fenced = new AtomicBoolean();
        produce(0, "ann");
        process(
                group(),
                intercepted((id, commit) -> {
                    assertThat(id).startsWith(name + "-");
                    if (!fenced.getAndSet(true)) {
                        try (var other = clients.producer("transactional.id", id)) {
                            other.initTransactions();
                        }
                    }
                    commit.run();
                }),
                this::bill);
        awaitBills("0-0");
        produce(0, "slow");
        eventually(() -> assertThat(begun).contains(1L));

        duringAnOutage(() -> {
            gate.countDown();
            eventually(() -> assertThat(handled).contains(1L));
        });

        awaitCommitted(2);
        awaitBills("0-0", "0-1");
    }

    @Test
    void theTransactionOfAZombieIsRefused() throws Exception {
        CompletableFuture<Runnable> late = new CompletableFuture<>();
        produce(0, "ann");
        Listener zombie = process(
                group(),
                intercepted((id, commit) -> {
                    late.complete(commit);
                    throw new IllegalStateException("frozen");
                }),
                this::bill);
        assertThatThrownBy(zombie::await).isInstanceOf(ListenerException.class);
        process(group(), output(), this::bill);
        awaitBills("0-0");

        assertThatThrownBy(late.get()::run)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID));

        produce(0, "bob");
        awaitBills("0-0", "0-1");
    }

    @Test
    void aRebalanceAndACloseHandOverWithoutGapOrRepeat() throws Exception {
        Listener first = process(group().concurrency(8), output(), this::bill);
        produce(200, i -> new ProducerRecord<>(name, i % 2, "key-" + i % 14, "value"));
        eventually(() -> assertThat(handled).isNotEmpty());
        Listener second = process(group().concurrency(8), output(), this::bill);
        produce(200, i -> new ProducerRecord<>(name, i % 2, "key-" + i % 14, "value"));
        eventually(() -> assertThat(metric(second, "assigned-partitions")).isEqualTo(1));
        first.close();
        produce(200, i -> new ProducerRecord<>(name, i % 2, "key-" + i % 14, "value"));

        eventually(() -> assertThat(bills()).contains("0-299", "1-299"));
        for (String partition : List.of("0-", "1-")) {
            assertThat(bills())
                    .filteredOn(bill -> bill.startsWith(partition))
                    .isEqualTo(
                            IntStream.range(0, 300).mapToObj(i -> partition + i).toList());
        }
    }

    @Test
    void anOutputThatTheBrokerRefusesStopsTheListenerBeforeItsRecord() throws Exception {
        produce(0, "ann");

        Listener listener = process(
                group(),
                output(),
                record -> List.of(
                        new ProducerRecord<>(bills, "small"), new ProducerRecord<>(bills, "x".repeat(300_000))));

        assertThatThrownBy(listener::await)
                .isInstanceOf(ListenerException.class)
                .hasMessageContaining("a transaction failed")
                .hasMessageContaining("max.message.bytes");
        awaitCommitted(0);
        assertThat(bills()).isEmpty();
    }

    @Test
    void aListenerWhoseTransactionHangsIsStalled() throws Exception {
        AtomicBoolean isWriting = new AtomicBoolean();
        produce(0, "ann");

        Listener listener = process(
                group().stallTimeout(Duration.ofMillis(1)),
                intercepted((id, commit) -> {
                    isWriting.set(true);
                    eventually(() -> assertThat(gate.getCount()).isZero());
                    commit.run();
                }),
                this::bill);

        eventually(() -> assertThat(isWriting).isTrue());
        eventually(() -> assertThat(listener.state()).isEqualTo(ListenerState.STALLED));
    }

    @Test
    void abortedInputHasNoOutputWhateverTheSettings() throws Exception {
        try (var producer = clients.producer("transactional.id", name)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, 0, "ann", "value")).join();
            producer.abortTransaction();
        }
        produce(0, "bob");

        process(
                group("isolation.level", "read_uncommitted"),
                output(),
                record -> List.of(new ProducerRecord<>(bills, record.key())));

        awaitBills("bob");
    }

    @Test
    void wrongUsesAreRefusedAtTheStart() {
        assertThatThrownBy(() -> process(queue(), output(), this::bill)).hasMessageContaining("is for consumer groups");
        assertThatThrownBy(() -> new TransactionalOutput<>(Map.of("transactional.id", "mine"), TEXT, TEXT))
                .isInstanceOf(ConfigException.class);
        assertThatThrownBy(
                        () -> process(group(), new TransactionalOutput<>(Map.of("acks", "1"), TEXT, TEXT), this::bill))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("acks=all");
    }

    private Listener process(
            ListenerBuilder<String, String> builder,
            RecordOutput<ProducerRecord<String, String>> output,
            OutputHandler<String, String, ProducerRecord<String, String>> handler) {
        return closedAtEnd(builder.startExactlyOnce(output, handler));
    }

    private List<ProducerRecord<String, String>> bill(ConsumerRecord<String, String> record)
            throws InterruptedException {
        begun.add(record.offset());
        if (record.key().equals("slow")) {
            gate.await();
        }
        handled.add(record.offset());
        return List.of(new ProducerRecord<>(bills, record.key(), record.partition() + "-" + record.offset()));
    }

    private static TransactionalOutput<String, String> output() {
        return new TransactionalOutput<>(TEXT, TEXT);
    }

    /** Passes the transactional id and each transaction that has records. A transaction can also run after the listener's end. */
    private static RecordOutput<ProducerRecord<String, String>> intercepted(BiConsumer<String, Runnable> interceptor) {
        return (connection, id) -> new RecordOutput.Writer<>() {
            private final RecordOutput.Writer<ProducerRecord<String, String>> real = output().open(connection, id);
            private boolean isClosed;

            @Override
            public SerializedRecord serialize(ProducerRecord<String, String> record) {
                return real.serialize(record);
            }

            @Override
            public void commit(
                    List<SerializedRecord> records,
                    Map<TopicPartition, OffsetAndMetadata> offsets,
                    ConsumerGroupMetadata member) {
                Runnable commit = () -> {
                    var writer = isClosed ? output().open(connection, id) : real;
                    try {
                        writer.commit(records, offsets, member);
                    } finally {
                        if (isClosed) {
                            writer.close();
                        }
                    }
                };
                if (records.isEmpty()) {
                    commit.run();
                } else {
                    interceptor.accept(id, commit);
                }
            }

            @Override
            public void close() {
                isClosed = true;
                real.close();
            }
        };
    }

    private void awaitBills(String... expected) {
        eventually(() -> assertThat(bills()).containsExactly(expected));
    }

    private List<String> bills() {
        return read(bills).stream().map(ConsumerRecord::value).toList();
    }

    private static List<ConsumerRecord<String, String>> read(String topic) {
        return clients.committedRecords(new TopicPartition(topic, 0));
    }
}
