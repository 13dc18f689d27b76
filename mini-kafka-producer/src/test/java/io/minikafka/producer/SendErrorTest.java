package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.PartitionInfo;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.SerializationException;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.common.serialization.StringSerializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes of the caller are thrown at once, with a message that names the mistake, the topic and the limits. */
final class SendErrorTest extends ProducerTestBase {
    /** Chooses what no topic has. */
    public static final class WildPartitioner implements Partitioner {
        @Override
        public int partition(
                String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, int partitionCount) {
            return partitionCount;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "with space", "päckchen", "a/b"})
    void aNameThatNoTopicMayHave(String topic) {
        assertRefused(ErrorCode.INVALID_TOPIC_EXCEPTION, () -> get(producer().send(new ProducerRecord<>(topic, "v"))))
                .hasMessageContaining("1 to 249");
        assertRefused(ErrorCode.INVALID_TOPIC_EXCEPTION, () -> producer().partitionsFor(topic));
    }

    @Test
    void aNameThatIsTooLong() {
        assertRefused(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        () -> get(producer().send(new ProducerRecord<>("t".repeat(250), "v"))))
                .hasMessageContaining("250 characters");
    }

    @Test
    void aPartitionThatTheTopicDoesNotHave() {
        broker.createTopic("orders", 3);
        MiniKafkaProducer<String, String> producer = producer("max.block.ms", 1000);

        assertRefused(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        () -> get(producer.sendAsync(new ProducerRecord<>("orders", 3, "k", "v"))))
                .hasMessageContainingAll("partition 3", "topic orders", "it has 3", "0 to 2");
        assertRefused(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                        () -> get(producer.send(new ProducerRecord<>("orders", 3, "k", "v"))))
                .hasMessageContainingAll("partition 3", "topic orders", "it has 3", "0 to 2");
    }

    @Test
    void aPartitionThatTheTopicHasGotMeanwhileIsFound() {
        broker.createTopic("orders", 1);
        MiniKafkaProducer<String, String> producer = producer();
        get(producer.send(new ProducerRecord<>("orders", "v")));

        broker.createTopic("orders", 4);

        assertThat(get(producer.send(new ProducerRecord<>("orders", 3, "k", "v")))
                        .partition())
                .isEqualTo(3);
        assertThat(producer.partitionsFor("orders"))
                .hasSize(4)
                .extracting(PartitionInfo::partition)
                .containsExactly(0, 1, 2, 3);
    }

    @Test
    void aPartitionThatAnOwnPartitionerMadeUp() {
        broker.createTopic("orders", 3);
        MiniKafkaProducer<String, String> producer = producer("partitioner.class", WildPartitioner.class.getName());

        assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "v")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("WildPartitioner", "partition 3", "topic orders", "has 3");
    }

    @Test
    void aRecordBeyondTheMaximumOfARequest() {
        MiniKafkaProducer<String, String> producer = producer("max.request.size", 1000);

        assertRefused(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        () -> get(producer.send(new ProducerRecord<>("orders", "key", "x".repeat(1000)))))
                .hasMessageContainingAll(
                        "topic orders", "partition 0", "key 3", "value 1000", "max.request.size 1000", "buffer.memory");
    }

    @Test
    void aRecordBeyondAllMemory() {
        MiniKafkaProducer<String, String> producer = producer("buffer.memory", 2000);

        assertRefused(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        () -> get(producer.send(new ProducerRecord<>("orders", "x".repeat(2000)))))
                .hasMessageContainingAll("topic orders", "partition 0", "buffer.memory 2000");
    }

    @Test
    void aValueOfTheWrongClass() {
        Serializer<String> failing = (topic, data) -> {
            throw new IllegalStateException("no bytes for " + data);
        };
        try (MiniKafkaProducer<String, String> producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", broker.address()), new StringSerializer(), failing)) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "v")))
                    .isInstanceOf(SerializationException.class)
                    .hasMessageContainingAll("value", "topic orders", "no bytes for v");
        }
        Map<String, String> settings = Map.of(
                "bootstrap.servers", broker.address(),
                "key.serializer", "io.minikafka.common.serialization.LongSerializer",
                "value.serializer", StringSerializer.class.getName());
        try (MiniKafkaProducer<Object, Object> producer = new MiniKafkaProducer<>(settings)) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "text", "v")))
                    .isInstanceOf(SerializationException.class)
                    .hasMessageContainingAll("key", "topic orders", "LongSerializer");
        }
    }

    @Test
    void metadataThatDoesNotComeInTime() {
        broker.autoCreate(0);
        MiniKafkaProducer<String, String> producer = producer("max.block.ms", 3000);

        assertRefused(ErrorCode.REQUEST_TIMED_OUT, () -> get(producer.send(new ProducerRecord<>("orders", "v"))))
                .hasMessageContainingAll("topic orders", "3000 ms", "max.block.ms", "UNKNOWN_TOPIC_OR_PARTITION");
    }

    @Test
    void aSendThatMayNotWaitStillFetchesMetadataForTheNext() {
        broker.autoCreate(0);
        broker.createTopic("bills", 1);
        MiniKafkaProducer<String, String> producer = producer("max.block.ms", 0);
        ProducerRecord<String, String> bill = new ProducerRecord<>("bills", "v");
        CompletableFuture<CompletableFuture<RecordMetadata>> first = new CompletableFuture<>();

        // The producer's thread is busy until the send has given up.
        producer.sendAsync(new ProducerRecord<>("orders", "v"))
                .thenRun(() -> first.completeAsync(() -> producer.send(bill)).join());
        broker.createTopic("orders", 1);

        assertFailed(first.join(), ErrorCode.REQUEST_TIMED_OUT, "0 ms (max.block.ms)");
        await().until(() -> producer.metrics().keySet().stream()
                .anyMatch(name -> name.tags().containsValue("bills")));
        await().ignoreExceptions().until(() -> get(producer.send(bill)).offset() == 0);
    }

    @Test
    void noBrokerAtAll() {
        MiniKafkaProducer<String, String> producer = producer("max.block.ms", 3000);
        broker.stop();

        assertRefused(ErrorCode.REQUEST_TIMED_OUT, () -> get(producer.send(new ProducerRecord<>("orders", "v"))))
                .hasMessageContainingAll("topic orders", "3000 ms", "NETWORK_EXCEPTION", broker.address());
    }

    @Test
    void aTopicThatTheBrokerRefusesIsNotWaitedFor() {
        broker.metadataErrors(topic -> Optional.of(ErrorCode.INVALID_TOPIC_EXCEPTION));
        MiniKafkaProducer<String, String> producer = producer();
        List<Exception> calledBack = new ArrayList<>();

        CompletableFuture<RecordMetadata> future =
                producer.send(new ProducerRecord<>("orders", "v"), (metadata, failure) -> calledBack.add(failure));

        assertRefused(ErrorCode.INVALID_TOPIC_EXCEPTION, () -> get(future));
        assertThat(calledBack).singleElement().isInstanceOf(BrokerException.class);
        assertThat(broker.calls("metadata")).isEqualTo(1);
    }

    @Test
    void whoMayNotWriteIsToldAtOnceAndCanTryAgain() {
        broker.fail(call -> call.method().equals("initProducerId")
                ? Optional.of(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)
                : Optional.empty());
        MiniKafkaProducer<String, String> producer = producer("delivery.timeout.ms", 60_000);

        CompletableFuture<RecordMetadata> refused = producer.send(new ProducerRecord<>("orders", "first"));

        assertRefused(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, () -> get(refused))
                .hasMessageContainingAll("topic orders", "partition 0", "as the test wants it");
        assertThat(broker.calls("initProducerId")).isEqualTo(1);

        broker.fail(call -> Optional.empty());
        get(producer.send(new ProducerRecord<>("orders", "second")));
        assertThat(values("orders", 0)).containsExactly("second");
    }

    @Test
    void whoMayNotUseATopicAnyMoreIsToldAtOnce() {
        MiniKafkaProducer<String, String> producer = producer("delivery.timeout.ms", 60_000, "metadata.max.age.ms", 5);
        get(producer.send(new ProducerRecord<>("orders", "v")));
        broker.metadataErrors(topic -> Optional.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        broker.deleteTopic("orders"); // the answer does not even name its id
        long before = broker.calls("metadata");
        await().until(() -> broker.calls("metadata") > before + 1); // the producer knows no leader any more

        CompletableFuture<RecordMetadata> refused = producer.send(new ProducerRecord<>("orders", "v"));

        assertRefused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> get(refused)).hasMessageContaining("topic orders");
    }

    /** It may come from one broker with a wrong certificate, while the others are down for a moment. */
    @Test
    void aRefusedRequestForMetadataFailsNoQueuedRecord() {
        MiniKafkaProducer<String, String> producer = producer("retry.backoff.ms", 500, "retry.backoff.max.ms", 500);
        get(producer.send(new ProducerRecord<>("orders", "first")));
        AtomicBoolean refused = new AtomicBoolean();
        broker.fail(call -> call.method().equals("metadata") && refused.compareAndSet(false, true)
                ? Optional.of(ErrorCode.SASL_AUTHENTICATION_FAILED)
                : Optional.empty());
        broker.script(request -> request.number == 1 || !refused.get() // the retry may come before the metadata
                ? new ScriptedBroker.Plan().failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER)
                : new ScriptedBroker.Plan());

        get(producer.send(new ProducerRecord<>("orders", "second")));

        assertThat(refused).isTrue();
        assertThat(values("orders", 0)).containsExactly("first", "second");
    }

    @Test
    void aFullBufferThatDoesNotGetFreeInTime() {
        broker.script(request -> new ScriptedBroker.Plan().neverAnswer());
        MiniKafkaProducer<String, String> producer =
                producer("buffer.memory", 20_000, "batch.size", 10_000, "max.block.ms", 3000);
        producer.send(new ProducerRecord<>("orders", "x".repeat(9_000)));
        producer.send(new ProducerRecord<>("orders", "x".repeat(9_000)));

        assertRefused(
                        ErrorCode.REQUEST_TIMED_OUT,
                        () -> get(producer.send(new ProducerRecord<>("orders", "x".repeat(9_000)))))
                .hasMessageContainingAll("10000 bytes", "3000 ms", "max.block.ms", "20000", "buffer.memory");
    }

    @Test
    void aFullBufferGetsFreeWithEachAnswer() {
        broker.script(request -> new ScriptedBroker.Plan().answerAfterMs(2));
        MiniKafkaProducer<String, String> producer =
                producer("buffer.memory", 20_000, "batch.size", 10_000, "linger.ms", 60_000);

        for (int i = 0; i < 50; i++) {
            producer.send(new ProducerRecord<>("orders", i + ":" + "x".repeat(6_000)));
        }
        producer.flush();

        assertThat(values("orders", 0))
                .hasSize(50)
                .allSatisfy(value -> assertThat(value).endsWith("xxx"));
    }

    @Test
    void aClosedProducer() {
        MiniKafkaProducer<String, String> producer = producer();
        producer.close();

        assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "v")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the producer is closed");
        assertThatThrownBy(() -> producer.partitionsFor("orders")).isInstanceOf(IllegalStateException.class);
        producer.flush();
    }

    @Test
    void anInterruptEndsTheWaitAndIsLeftSet() throws InterruptedException {
        broker.autoCreate(0);
        MiniKafkaProducer<String, String> producer = producer();
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        AtomicReference<Boolean> flag = new AtomicReference<>();
        Thread sender = new Thread(() -> {
            try {
                producer.send(new ProducerRecord<>("orders", "v"));
            } catch (InterruptException e) {
                thrown.set(e);
                flag.set(Thread.currentThread().isInterrupted());
            }
        });

        sender.start();
        await().until(() -> broker.calls("metadata") > 0);
        sender.interrupt();
        sender.join();

        assertThat(thrown.get()).hasMessageContaining("topic orders");
        assertThat(flag.get()).isTrue();
    }

    @Test
    void aCallbackIsToldInsteadOfBlockingItsOwnThread() {
        MiniKafkaProducer<String, String> producer = producer();
        CompletableFuture<Exception> fromLookup = new CompletableFuture<>();
        CompletableFuture<Exception> fromFlush = new CompletableFuture<>();

        producer.send(new ProducerRecord<>("orders", "v"), (metadata, exception) -> {
            fromLookup.complete(thrownBy(() -> producer.partitionsFor("another")));
            fromFlush.complete(thrownBy(producer::flush));
        });

        assertThat(fromLookup.join()).isInstanceOf(BrokerException.class).hasMessageContaining("topic another");
        assertThat(fromFlush.join()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aCallbackDoesNotWaitForMemoryThatOnlyItsOwnThreadFrees() {
        MiniKafkaProducer<String, String> producer = producer("buffer.memory", 2000, "batch.size", 1000);
        CompletableFuture<Exception> thrown = new CompletableFuture<>();
        CompletableFuture<RecordMetadata> first = producer.send(
                new ProducerRecord<>("orders", "x".repeat(500)),
                (metadata, exception) -> thrown.complete(thrownBy(() -> {
                    producer.send(new ProducerRecord<>("orders", "x".repeat(900)));
                    get(producer.send(new ProducerRecord<>("orders", "x".repeat(900))));
                })));

        assertThat(thrown.join()).isInstanceOf(BrokerException.class).hasMessageContaining("buffer.memory");
        assertThat(get(first).offset()).isZero();
        producer.flush();
        assertThat(values("orders", 0)).hasSize(2);
    }

    @Test
    void aRecordThatIsNotAcknowledgedInTime() {
        broker.script(request -> new ScriptedBroker.Plan().failAll(ErrorCode.KAFKA_STORAGE_ERROR));
        MiniKafkaProducer<String, String> producer = producer("delivery.timeout.ms", 60_000);

        CompletableFuture<RecordMetadata> future = producer.send(new ProducerRecord<>("orders", "v"));
        await().until(() -> broker.seen().size() > 3);
        pass(Duration.ofSeconds(60), producer);

        assertRefused(ErrorCode.REQUEST_TIMED_OUT, () -> get(future))
                .hasMessageContainingAll(
                        "topic orders",
                        "partition 0",
                        "60000 ms",
                        "delivery.timeout.ms",
                        "KAFKA_STORAGE_ERROR",
                        "scripted");
    }

    @Test
    void aRecordWhoseRequestIsNotAnsweredInTime() {
        broker.script(request -> new ScriptedBroker.Plan().neverAnswer());
        MiniKafkaProducer<String, String> producer = producer("delivery.timeout.ms", 150, "request.timeout.ms", 60_000);

        CompletableFuture<RecordMetadata> future = producer.send(new ProducerRecord<>("orders", "v"));

        assertRefused(ErrorCode.REQUEST_TIMED_OUT, () -> get(future))
                .hasMessageContainingAll("topic orders", "partition 0", "150 ms");
    }

    @Test
    void aRecordWhoseBrokerIsGone() {
        MiniKafkaProducer<String, String> producer = producer("delivery.timeout.ms", 2000);
        producer.partitionsFor("orders");
        broker.stop();

        CompletableFuture<RecordMetadata> future = producer.send(new ProducerRecord<>("orders", "v"));

        assertRefused(ErrorCode.REQUEST_TIMED_OUT, () -> get(future))
                .hasMessageContainingAll("topic orders", "partition 0", "2000 ms", "NETWORK_EXCEPTION");
    }

    @Test
    void retriesAreCounted() {
        broker.script(request -> new ScriptedBroker.Plan().failAll(ErrorCode.KAFKA_STORAGE_ERROR));
        MiniKafkaProducer<String, String> producer = producer("retries", 2);

        CompletableFuture<RecordMetadata> future = producer.send(new ProducerRecord<>("orders", "v"));

        assertRefused(ErrorCode.KAFKA_STORAGE_ERROR, () -> get(future)).hasMessageContaining("3 attempts");
        assertThat(broker.seen()).hasSize(3);
    }

    @Test
    void withoutAcknowledgementThereAreNoRetries() {
        MiniKafkaProducer<String, String> producer = producer("acks", 0, "delivery.timeout.ms", 5_000);
        get(producer.send(new ProducerRecord<>("orders", "v")));
        await().until(() -> values("orders", 0).contains("v")); // its future says no more than that it was sent
        broker.script(request -> new ScriptedBroker.Plan().failAll(ErrorCode.KAFKA_STORAGE_ERROR));

        List<CompletableFuture<RecordMetadata>> futures = List.of(
                producer.send(new ProducerRecord<>("orders", "a")), producer.send(new ProducerRecord<>("orders", "b")));
        futures.forEach(future -> assertThat(get(future).hasOffset()).isFalse());
        producer.close();

        assertThat(values("orders", 0)).containsExactly("v");
    }

    private static Exception thrownBy(Runnable action) {
        try {
            action.run();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertRefused(
            ErrorCode code, ThrowingCallable action) {
        return assertThatThrownBy(action)
                .isInstanceOf(BrokerException.class)
                .satisfies(e -> assertThat(((BrokerException) e).code()).isEqualTo(code));
    }
}
