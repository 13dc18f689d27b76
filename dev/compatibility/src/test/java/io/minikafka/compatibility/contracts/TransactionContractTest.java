package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.Test;

/** The transactions of a producer. */
final class TransactionContractTest extends ClientContract {
    @Test
    void methodsInAWrongOrderAreRefused() {
        assertThatThrownBy(producer()::initTransactions).isInstanceOf(IllegalStateException.class);
        var producer = producer("transactional.id", unique("id"));
        assertThatThrownBy(producer::beginTransaction).isInstanceOf(IllegalStateException.class);
        producer.initTransactions();
        assertThatThrownBy(producer::initTransactions).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(producer::commitTransaction).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(producer::abortTransaction).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic(1), "tea")))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(inTransaction(unique("id"))::beginTransaction).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aSuccessorAbortsTheOpenTransactionAndFencesItsProducer() {
        String topic = topic(1);
        var first = inTransaction(topic);
        first.send(new ProducerRecord<>(topic, "aborted"));
        first.flush();

        var second = inTransaction(topic);
        second.send(new ProducerRecord<>(topic, "committed"));
        second.commitTransaction();

        assertThatThrownBy(first::commitTransaction).isInstanceOf(ProducerFencedException.class);
        assertThatThrownBy(first::beginTransaction).isInstanceOf(ProducerFencedException.class);
        assertCommitted(topic, List.of("committed"));
    }

    @Test
    void aCommitWaitsForCallbacksAndIgnoresTheirExceptions() {
        String topic = topic(1);
        var producer = inTransaction(topic);
        AtomicBoolean called = new AtomicBoolean();
        producer.send(new ProducerRecord<>(topic, "tea"), (metadata, failure) -> {
            called.set(true);
            throw new IllegalStateException("by the test");
        });

        producer.commitTransaction();

        assertThat(called).isTrue();
        assertCommitted(topic, List.of("tea"));
    }

    @Test
    void aFailedRecordFailsTheCommitAndAnAbortRecovers() {
        String topic = topic(1, "max.message.bytes", 200);
        var producer = inTransaction(topic);
        producer.send(new ProducerRecord<>(topic, "x".repeat(200)));
        producer.flush();

        assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        producer.abortTransaction();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "tea"));
        producer.commitTransaction();

        assertCommitted(topic, List.of("tea"));
    }

    @Test
    void anAbortFailsRecordsThatWereNotSent() {
        String topic = topic(1);
        var producer = inTransaction(topic);
        var unsent = producer.send(new ProducerRecord<>(topic, "tea"));

        producer.abortTransaction();

        assertThatThrownBy(unsent::get).hasCauseInstanceOf(KafkaException.class);
    }

    @Test
    void splitBatchesAreCommittedOnceAndInOrder() {
        String topic = topic(1, "max.message.bytes", 10_000);
        var producer = inTransaction(topic);
        List<String> values =
                IntStream.range(0, 500).mapToObj(i -> i + "x".repeat(100)).toList();

        values.forEach(value -> producer.send(new ProducerRecord<>(topic, value)));
        producer.commitTransaction();

        assertCommitted(topic, values);
    }

    @Test
    void offsetsCountOnlyIfTheirTransactionCommits() {
        TopicPartition input = new TopicPartition(topic(1), 0);
        var consumer = consumer();
        var producer = inTransaction(unique("id"));

        producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(1)), consumer.groupMetadata());
        producer.commitTransaction();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(2)), consumer.groupMetadata());
        producer.abortTransaction();

        assertThat(consumer.committed(Set.of(input)).get(input).offset()).isEqualTo(1);
    }

    @Test
    void closeAbortsTheOpenTransaction() {
        String topic = topic(1);
        var producer = inTransaction(topic);
        producer.send(new ProducerRecord<>(topic, "aborted"));
        producer.flush();

        producer.close();

        write(topic, 0, "later");
        assertCommitted(topic, List.of("later"));
    }

    @Test
    void anInterruptedCommitCanOnlyBeRepeated() {
        String topic = topic(1);
        var producer = inTransaction(topic);
        CompletableFuture<Void> mayCommit = new CompletableFuture<>();
        producer.send(new ProducerRecord<>(topic, "tea"), (metadata, failure) -> mayCommit.join());

        Thread.currentThread().interrupt();
        assertThatThrownBy(producer::commitTransaction).isInstanceOf(InterruptException.class);
        assertThat(Thread.interrupted()).isTrue();
        mayCommit.complete(null);
        assertThatThrownBy(producer::abortTransaction).isInstanceOf(IllegalStateException.class);
        producer.commitTransaction();

        assertCommitted(topic, List.of("tea"));
    }

    @Test
    void closeLetsTheCommitOfAnotherThreadFinish() throws InterruptedException {
        String topic = topic(1);
        var producer = inTransaction(topic);
        Thread closer = new Thread(producer::close);
        producer.send(new ProducerRecord<>(topic, "tea"), (metadata, failure) -> {
            closer.start();
            await().until(() -> closer.getState() == Thread.State.TIMED_WAITING);
        });

        producer.commitTransaction();
        closer.join();

        assertCommitted(topic, List.of("tea"));
    }

    /** Its records linger until a flush or commit. */
    private Producer<String, String> inTransaction(String id) {
        var producer = producer("transactional.id", id, "linger.ms", 600_000);
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private void assertCommitted(String topic, List<String> values) {
        var consumer = consumer("isolation.level", "read_committed", "group.id", null);
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        assertThat(read(consumer::poll, values.size()))
                .map(ConsumerRecord::value)
                .isEqualTo(values);
    }
}
