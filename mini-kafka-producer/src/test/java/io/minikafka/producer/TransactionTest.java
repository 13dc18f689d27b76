package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.doubles.ScriptedCall;
import io.minikafka.doubles.ScriptedServer.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TransactionTest extends ProducerTestBase {
    private static final TopicPartition INPUT = new TopicPartition("in", 0);
    private static final ConsumerGroupMetadata GROUP = new ConsumerGroupMetadata("copiers", 4, "member");

    private MiniKafkaProducer<String, String> slow;

    private MiniKafkaProducer<String, String> started(Object... settings) {
        Object[] all = new Object[settings.length + 2];
        all[0] = "transactional.id";
        all[1] = "copier-1";
        System.arraycopy(settings, 0, all, 2, settings.length);
        MiniKafkaProducer<String, String> producer = producer(all);
        producer.initTransactions();
        return producer;
    }

    private static CompletableFuture<RecordMetadata> send(MiniKafkaProducer<String, String> producer, String value) {
        return producer.send(new ProducerRecord<>("out", 0, "k", value));
    }

    /** {@code code} for the first requests of a method. */
    private static Function<ScriptedCall, Optional<ErrorCode>> first(int times, String method, ErrorCode code) {
        AtomicInteger left = new AtomicInteger(times);
        return call ->
                call.method().equals(method) && left.getAndDecrement() > 0 ? Optional.of(code) : Optional.empty();
    }

    private void assertFails(Runnable call, ErrorCode code) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void eachTransactionHasItsEpochAndBeginsWithSequence0() {
        MiniKafkaProducer<String, String> producer = started();
        for (String value : List.of("a", "b")) {
            producer.beginTransaction();
            send(producer, value + 1);
            producer.flush();
            send(producer, value + 2);
            producer.commitTransaction();
        }

        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0", "commit 1");
        assertThat(values("out", 0)).containsExactly("a1", "a2", "b1", "b2");
        assertThat(broker.records("out", 0))
                .allMatch(record -> record.batch.isTransactional())
                .extracting(record -> record.batch.producerEpoch() + " " + record.batch.baseSequence())
                .containsExactly("0 0", "0 1", "1 0", "1 1");
        assertThat(broker.seen().get(0).request.transaction.orElseThrow().transactionalId)
                .isEqualTo("copier-1");
    }

    @Test
    void theBrokerIsNotToldOfEmptyTransactions() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(), GROUP);
        producer.commitTransaction();
        producer.beginTransaction();
        producer.abortTransaction();

        assertThat(broker.coordinator().history()).containsExactly("init 0");
    }

    @Test
    void offsetsAreCommittedWithTheTransaction() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(INPUT, new OffsetAndMetadata(42)), GROUP);
        producer.commitTransaction();

        assertThat(broker.coordinator().history())
                .containsExactly("init 0", "offset 42 of in-0 for copiers in 0", "commit 0");
    }

    @Test
    void abortingFailsWhatWasNotSent() {
        MiniKafkaProducer<String, String> producer = started("linger.ms", 60_000);
        producer.beginTransaction();
        CompletableFuture<RecordMetadata> sent = send(producer, "sent");
        producer.flush();
        CompletableFuture<RecordMetadata> unsent = send(producer, "unsent");
        producer.abortTransaction();

        assertThat(sent).isCompleted();
        assertFails(() -> get(unsent), ErrorCode.TRANSACTION_ABORTABLE);
        assertThat(values("out", 0)).containsExactly("sent");
        assertThat(broker.coordinator().history()).containsExactly("init 0", "abort 0");
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"INVALID_RECORD", "INVALID_PRODUCER_EPOCH", "OUT_OF_ORDER_SEQUENCE_NUMBER", "INVALID_TXN_STATE"})
    void aTransactionWithALostRecordCanOnlyBeAborted(ErrorCode code) {
        MiniKafkaProducer<String, String> producer = started();
        broker.script(
                request -> request.number == 0 ? new ScriptedBroker.Plan().failAll(code) : new ScriptedBroker.Plan());
        producer.beginTransaction();
        send(producer, "lost");
        assertFails(producer::commitTransaction, code);
        assertFails(() -> get(send(producer, "later")), code);
        assertFails(producer::beginTransaction, code);
        producer.abortTransaction();

        producer.beginTransaction();
        send(producer, "next");
        producer.commitTransaction();

        assertThat(values("out", 0)).containsExactly("next");
        assertThat(broker.coordinator().history()).containsExactly("init 0", "abort 0", "commit 1");
    }

    @Test
    void abortingDoesNotRepeatWhatFails() {
        MiniKafkaProducer<String, String> producer = started("max.block.ms", 600_000);
        CompletableFuture<Void> answered = new CompletableFuture<>();
        broker.script(
                request -> new ScriptedBroker.Plan().answerAfter(answered).failAll(ErrorCode.NOT_ENOUGH_REPLICAS));
        producer.beginTransaction();
        CompletableFuture<RecordMetadata> sent = send(producer, "a");
        await().until(() -> !broker.seen().isEmpty());

        CompletableFuture<Void> aborted = CompletableFuture.runAsync(producer::abortTransaction);
        await().untilAsserted(() -> assertRefused(producer::beginTransaction, "being aborted"));
        answered.complete(null);

        assertThat(aborted).succeedsWithin(Duration.ofSeconds(30));
        assertFails(() -> get(sent), ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(broker.seen()).hasSize(1);
    }

    @Test
    void aCommitWaitsForAThreadThatIsJustAddingARecord() throws Exception {
        CountDownLatch adding = new CountDownLatch(1);
        CompletableFuture<Void> mayAdd = new CompletableFuture<>();
        Thread application = new Thread(() -> send(slow, "a"));
        slow = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", broker.address(), "transactional.id", "copier-1"),
                new StringSerializer(),
                new StringSerializer(),
                () -> {
                    if (Thread.currentThread() == application) { // it holds the lock of the queue
                        adding.countDown();
                        mayAdd.join();
                    }
                    return System.nanoTime();
                });
        slow.initTransactions();
        slow.beginTransaction();
        application.start();
        adding.await();

        CompletableFuture<Void> committed = CompletableFuture.runAsync(slow::commitTransaction);
        assertThat(committed).failsWithin(Duration.ofMillis(100));
        mayAdd.complete(null);
        committed.get(20, TimeUnit.SECONDS);
        slow.close();

        assertThat(values("out", 0)).containsExactly("a");
        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0");
    }

    @Test
    void recordsOfOtherThreadsBelongToTheTransactionThatAcceptedThem() throws Exception {
        MiniKafkaProducer<String, String> producer = started();
        AtomicBoolean ended = new AtomicBoolean();
        AtomicInteger accepted = new AtomicInteger();
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
            while (!ended.get()) {
                try {
                    send(producer, "a");
                    accepted.incrementAndGet();
                } catch (IllegalStateException e) {
                    Thread.onSpinWait(); // between two transactions
                }
            }
        });

        for (int i = 0; i < 500; i++) {
            producer.beginTransaction();
            producer.commitTransaction(); // fails if the log has refused a record as too late
        }
        ended.set(true);
        sending.get(20, TimeUnit.SECONDS);

        assertThat(values("out", 0)).hasSize(accepted.get()).isNotEmpty();
    }

    @Test
    void aRecordThatNeverGotIntoTheBufferFailsTheTransactionToo() {
        MiniKafkaProducer<String, String> producer = started("max.request.size", 1000);
        producer.beginTransaction();
        send(producer, "x".repeat(2000));

        assertFails(producer::commitTransaction, ErrorCode.MESSAGE_TOO_LARGE);
    }

    @Test
    void batchesAreRepeatedWithinTheirTransaction() {
        MiniKafkaProducer<String, String> producer = started();
        broker.script(request -> request.number == 0
                ? new ScriptedBroker.Plan().cutAfterApplying()
                : request.number == 1
                        ? new ScriptedBroker.Plan().failAll(ErrorCode.CONCURRENT_TRANSACTIONS)
                        : new ScriptedBroker.Plan());
        producer.beginTransaction();
        send(producer, "once");
        producer.commitTransaction();

        assertThat(values("out", 0)).containsExactly("once");
        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"initProducerId", "txnOffsetCommit", "endTxn", "findCoordinator"})
    void requestsWhoseAnswerIsLostAreRepeated(String method) {
        AtomicInteger lost = new AtomicInteger();
        broker.verdicts(call ->
                call.method().equals(method) && lost.getAndIncrement() == 0 ? Verdict.SERVE_AND_CUT : Verdict.SERVE);
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(INPUT, new OffsetAndMetadata(1)), GROUP);
        producer.commitTransaction();

        assertThat(lost).hasValueGreaterThan(1);
        assertThat(broker.coordinator().history())
                .filteredOn(event -> event.startsWith("commit"))
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"COORDINATOR_LOAD_IN_PROGRESS", "NOT_COORDINATOR", "CONCURRENT_TRANSACTIONS"})
    void waitsForTheCoordinator(ErrorCode code) {
        broker.fail(first(3, "initProducerId", code));
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");
        broker.fail(first(3, "endTxn", code));
        producer.commitTransaction();

        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0");
    }

    @Test
    void aFencedProducerCanOnlyBeClosed() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");
        producer.flush();
        broker.run(broker.coordinator()::fence);

        assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        assertThatThrownBy(producer::abortTransaction).isInstanceOf(ProducerFencedException.class);
        assertThatThrownBy(producer::beginTransaction)
                .isInstanceOf(ProducerFencedException.class)
                .hasMessageContaining("the epoch is 2");
        assertThatThrownBy(() -> get(send(producer, "b"))).isInstanceOf(ProducerFencedException.class);
        producer.close();
    }

    @Test
    void aFencedProducerLearnsItWhenItAborts() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");
        producer.flush();
        broker.run(broker.coordinator()::fence);

        assertThatThrownBy(producer::abortTransaction).isInstanceOf(ProducerFencedException.class);
    }

    @Test
    void theOffsetsOfAConsumerThatLostItsPartitionFailTheTransaction() {
        MiniKafkaProducer<String, String> producer = started();
        broker.run(() -> broker.coordinator().failOffsets(ErrorCode.STALE_MEMBER_EPOCH));
        producer.beginTransaction();

        assertFails(
                () -> producer.sendOffsetsToTransaction(Map.of(INPUT, new OffsetAndMetadata(1)), GROUP),
                ErrorCode.STALE_MEMBER_EPOCH);
        assertFails(producer::commitTransaction, ErrorCode.STALE_MEMBER_EPOCH);
        producer.abortTransaction();
        producer.beginTransaction();
    }

    @Test
    void aCommitThatTookTooLongIsCalledAgain() {
        MiniKafkaProducer<String, String> producer = producer("transactional.id", "copier-1", "max.block.ms", 200);
        untilDone(producer::initTransactions);
        untilDone(() -> producer.partitionsFor("out"));
        producer.beginTransaction();
        send(producer, "a");
        broker.fail(call ->
                call.method().equals("endTxn") ? Optional.of(ErrorCode.CONCURRENT_TRANSACTIONS) : Optional.empty());
        assertFails(producer::commitTransaction, ErrorCode.REQUEST_TIMED_OUT);
        assertThatThrownBy(producer::abortTransaction)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("being committed");
        broker.fail(call -> Optional.empty());
        await().until(() -> broker.coordinator().history().contains("commit 0")); // the commit goes on by itself
        untilDone(producer::commitTransaction);

        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0");
    }

    @Test
    void aCommitThatWasInterruptedIsCalledAgain() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");

        Thread.currentThread().interrupt();
        assertThatThrownBy(producer::commitTransaction).isInstanceOf(InterruptException.class);
        assertThat(Thread.interrupted()).isTrue();
        await().until(() -> broker.coordinator().history().contains("commit 0"));
        producer.commitTransaction();

        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0");
    }

    /** A slow machine may need more than one call. */
    private static void untilDone(Runnable step) {
        await().ignoreExceptionsMatching(
                        e -> e instanceof BrokerException broken && broken.code() == ErrorCode.REQUEST_TIMED_OUT)
                .until(() -> {
                    step.run();
                    return true;
                });
    }

    @Test
    void aTransactionThatTheCoordinatorWillNotAbortEndsWithANewEpoch() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");
        broker.fail(first(1, "endTxn", ErrorCode.INVALID_TXN_STATE));
        producer.abortTransaction();
        producer.beginTransaction();
        send(producer, "b");
        producer.commitTransaction();

        assertThat(broker.coordinator().history()).containsExactly("init 0", "init 1", "commit 1");
    }

    @Test
    void closingAbortsTheOpenTransaction() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        CompletableFuture<RecordMetadata> sent = send(producer, "a");
        producer.close();

        assertThat(sent).isCompleted();
        assertThat(broker.coordinator().history()).containsExactly("init 0", "abort 0");
    }

    @Test
    void closingLetsTheCommitOfAnotherThreadFinish() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");
        broker.fail(first(Integer.MAX_VALUE, "endTxn", ErrorCode.CONCURRENT_TRANSACTIONS));
        CompletableFuture<Void> committed = CompletableFuture.runAsync(producer::commitTransaction);
        await().untilAsserted(() -> assertRefused(producer::beginTransaction, "being committed"));

        broker.fail(first(5, "endTxn", ErrorCode.CONCURRENT_TRANSACTIONS));
        producer.close();

        committed.join();
        assertThat(broker.coordinator().history()).containsExactly("init 0", "commit 0");
    }

    @Test
    void aCommitDoesNotGoOnWithoutTheRecordsThatClosingFails() {
        MiniKafkaProducer<String, String> producer = started();
        producer.partitionsFor("out");
        broker.stop();
        producer.beginTransaction();
        CompletableFuture<RecordMetadata> unsent = send(producer, "a");
        CompletableFuture<Void> committed = CompletableFuture.runAsync(producer::commitTransaction);
        await().untilAsserted(() -> assertRefused(producer::beginTransaction, "being committed"));

        producer.close(Duration.ZERO);

        assertThat(unsent).isCompletedExceptionally();
        assertThatThrownBy(committed::join).hasMessageContaining("the producer is closed");
    }

    @Test
    void closingDoesNotWaitForABrokerThatIsGone() {
        MiniKafkaProducer<String, String> producer = started();
        producer.beginTransaction();
        send(producer, "a");
        producer.flush();
        broker.stop();

        assertThat(CompletableFuture.runAsync(producer::close)).succeedsWithin(Duration.ofSeconds(20));
        broker.restart();
    }

    @Test
    void methodsInAWrongOrderAreRefused() {
        MiniKafkaProducer<String, String> producer = producer("transactional.id", "copier-1");
        assertRefused(producer::beginTransaction, "initTransactions has not been called");
        assertRefused(() -> send(producer, "a"), "initTransactions has not been called");
        producer.initTransactions();
        assertRefused(producer::initTransactions, "the producer is ready");
        assertRefused(() -> send(producer, "a"), "no transaction is open");
        assertRefused(producer::commitTransaction, "no transaction is open");
        assertRefused(producer::abortTransaction, "no transaction is open");
        producer.beginTransaction();
        assertRefused(producer::beginTransaction, "a transaction is open");
        producer.close();
        assertRefused(producer::commitTransaction, "closed");
        assertRefused(producer()::initTransactions, "transactional.id");
    }

    private static void assertRefused(Runnable call, String reason) {
        assertThatThrownBy(call::run).isInstanceOf(IllegalStateException.class).hasMessageContaining(reason);
    }

    @Test
    void transactionsNeedAllAcknowledgements() {
        assertThatThrownBy(() -> producer("transactional.id", "copier-1", "acks", "1"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("acks=all");
    }
}
