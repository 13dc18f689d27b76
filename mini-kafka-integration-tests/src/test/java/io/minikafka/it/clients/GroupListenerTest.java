package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.MetricName;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerException;
import io.minikafka.consumer.listener.ListenerState;
import io.minikafka.consumer.listener.RecordHandler;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class GroupListenerTest extends ListenerTestBase {
    private static final Duration MOMENT = Duration.ofMillis(300);

    @Test
    void aSlowRecordHoldsBackItsKeyAndTheCommitButNoOtherKey() {
        produce(0, "a", "slow", "b", "slow", null, "a");

        Listener listener = start(group("enable.auto.commit", "true").concurrency(3));

        awaitHandled(0L, 2L, 4L, 5L);
        throughout(MOMENT, () -> assertThat(committed()).isEqualTo(1));
        assertThat(begun).doesNotContain(3L);
        assertThat(listener.metrics().keySet()).extracting(MetricName::name).contains("records-consumed-total");
        gate.countDown();
        awaitCommitted(6);
    }

    @Test
    void keysWithTheSameBytesKeepTheirOrderEvenIfTheirObjectsDiffer() {
        produce(0, "a", "a", "b");
        AtomicInteger read = new AtomicInteger();
        Deserializer<String> neverEqual = (topic, bytes) -> "key " + read.incrementAndGet();

        start(group().concurrency(3).deserializers(neverEqual, new StringDeserializer()), record -> {
            if (record.offset() == 0) {
                gate.await();
            }
        });

        throughout(MOMENT, () -> assertThat(handled).containsExactly(2L));
        gate.countDown();
        awaitCommitted(3);
        assertThat(handled).containsExactly(2L, 0L, 1L);
    }

    @Test
    void aListenerThatHasLostItsPartitionsJoinsAgain() {
        produce(0, "a", "bad", "b");
        AtomicBoolean first = new AtomicBoolean(true);

        start(strict(group("max.poll.interval.ms", "1000")).skipUnreadable(unreadable -> {
            if (first.getAndSet(false)) { // blocks the polling thread
                eventually(() -> assertThat(admin.epochs(name)).isEmpty());
            }
        }));

        awaitCommitted(3);
        assertThat(handled).contains(0L, 2L);
    }

    @Test
    void commitsPassAbortedRecordsAndMarkers() {
        try (MiniKafkaProducer<String, String> producer = clients.producer("transactional.id", name)) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(producer::commitTransaction, producer::abortTransaction)) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(name, 0, "a", "value")).join();
                end.run();
            }
        }

        start(group());

        awaitCommitted(4);
        assertThat(handled).containsExactly(0L);
    }

    @Test
    void aListenerIsStalledWhileItWaitsAtAnOpenTransaction() {
        try (MiniKafkaProducer<String, String> producer = clients.producer("transactional.id", name)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, 0, "a", "value")).join();

            Listener listener = start(group("fetch.max.wait.ms", "10").stallTimeout(Duration.ofMillis(900)));

            eventually(() -> assertThat(listener.metrics().values())
                    .anyMatch(metric -> metric.metricName().name().equals("transaction-wait-seconds")
                            && (double) metric.metricValue() >= 1));
            assertThat(listener.state()).isEqualTo(ListenerState.STALLED);
            producer.commitTransaction();
        }
        awaitHandled(0L);
    }

    @Test
    void theLatestOffsetIsCommittedBeforeAnyRecordIsHandled() {
        produce(0, "old", "old");

        start(group("auto.offset.reset", "latest", "auto.commit.interval.ms", "3600000"));

        awaitCommitted(2);
        produce(0, "new");
        awaitHandled(2L);
    }

    @Test
    void aFullBufferPausesAndASlowHandlerOnTheCallerKeepsTheMembership() throws Exception {
        produce(0, "slow", "a", "b", "c", "d", "e");
        AtomicInteger read = new AtomicInteger();
        start(group("max.poll.interval.ms", "2000")
                .deserializers(new StringDeserializer(), (topic, bytes) -> "value " + read.incrementAndGet())
                .buffer(4, 1000)
                .executor(Runnable::run));
        eventually(() -> assertThat(begun).isNotEmpty());
        Map<String, Integer> members = admin.epochs(name);

        throughout(Duration.ofMillis(2500), () -> assertThat(read).hasValueLessThanOrEqualTo(4));
        assertThat(admin.epochs(name)).isEqualTo(members);
        gate.countDown();

        awaitCommitted(6);
        assertThat(begun).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void theLagOfAListenerThatIsStuckKeepsGrowing() {
        produce(0, "slow");
        Listener listener = start(group().buffer(1, 1000));
        eventually(() -> assertThat(begun).isNotEmpty());

        for (double lag : List.of(2.0, 3.0)) { // a fetch from before the pause may still see the first record
            produce(0, "a");
            eventually(() -> assertThat(listener.metrics().values())
                    .anyMatch(metric -> metric.metricName().name().equals("records-lag")
                            && metric.metricValue().equals(lag)));
        }
    }

    @Test
    void theBytesOfKeysAndValuesFillTheBufferToo() {
        produce(0, "slow", "a");

        start(group("max.poll.records", "1").concurrency(2).buffer(100, "slow".length() + "value".length()));

        throughout(MOMENT, () -> assertThat(begun).containsExactly(0L));
        gate.countDown();
        awaitCommitted(2);
    }

    @Test
    void aFailingHandlerIsRetriedAndThenStopsTheListener() throws Exception {
        produce(0, "a", "bad", "b");

        Listener listener = start(group().retries(2, Duration.ofMillis(1)));

        assertThatThrownBy(listener::await)
                .isInstanceOf(ListenerException.class)
                .hasMessageContaining(name + "-0 at offset 1")
                .cause()
                .isSameAs(failure);
        assertThat(begun).containsExactly(0L, 1L, 1L, 1L);
        assertThat(committed()).isEqualTo(1);
        assertThat(admin.epochs(name)).isEmpty();
    }

    @Test
    void aRetryThatSucceedsFinishesTheRecord() {
        produce(0, "a", "a");

        start(group().concurrency(2), record -> {
            if (begun.size() == 1) {
                throw failure;
            }
        });

        awaitCommitted(2);
        assertThat(begun).containsExactly(0L, 0L, 1L);
    }

    @Test
    void aRecordIsSkippedOnlyIfTheFailureHandlerReturns() throws Exception {
        produce(0, "bad", "a", "bad", "b");

        Listener listener = start(group().retries(0, Duration.ZERO).skipFailed((record, thrown) -> {
            if (record.offset() > 0) {
                throw thrown;
            }
        }));

        assertThatThrownBy(listener::await).hasCause(failure);
        assertThat(committed()).isEqualTo(2);
    }

    @Test
    void anErrorOrAnInterruptIsNeverSkippedAndCloseThrowsIt() throws Exception {
        produce(0, "a");
        RecordHandler<String, String> error = record -> {
            throw new StackOverflowError();
        };
        RecordHandler<String, String> interrupt = record -> {
            throw new InterruptedException();
        };

        for (RecordHandler<String, String> handler : List.of(error, interrupt)) {
            Listener listener = start(group().skipFailed((record, thrown) -> {}), handler);
            assertThatThrownBy(listener.stopped()::get).hasCauseInstanceOf(ListenerException.class);
            assertThatThrownBy(listener::close).isInstanceOf(ListenerException.class);
        }

        assertThat(begun).containsExactly(0L, 0L);
        assertThat(committed()).isZero();
    }

    @Test
    void anUnreadableRecordStopsTheListenerAtItsOffsetUnlessItIsSkipped() throws Exception {
        produce(0, "a", "b", "bad", "c");
        List<Long> skipped = new CopyOnWriteArrayList<>();

        assertThatThrownBy(start(strict(group()))::await).hasCauseInstanceOf(RecordDeserializationException.class);
        assertThat(committed()).isEqualTo(2);
        start(strict(group()).skipUnreadable(unreadable -> skipped.add(unreadable.offset())));

        awaitCommitted(4);
        assertThat(handled).containsExactly(0L, 1L, 3L);
        assertThat(skipped).containsExactly(2L);
    }

    @Test
    void aRecordIsNotSkippedBecauseTheRegistryIsDown() {
        produce(0, "a");
        AtomicBoolean down = new AtomicBoolean(true);
        Deserializer<String> values = (topic, bytes) -> {
            if (down.getAndSet(false)) {
                throw new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "no answer");
            }
            return "value";
        };

        start(group().deserializers(new StringDeserializer(), values).skipUnreadable(unreadable -> {}));

        awaitHandled(0L);
    }

    @Test
    void aRejectedTaskIsOfferedAgainUnlessTheExecutorIsShutDown() {
        produce(0, "a", "a");
        ExecutorService shutDown = Executors.newSingleThreadExecutor();
        shutDown.shutdown();
        AtomicInteger offers = new AtomicInteger();

        assertThatThrownBy(start(group().executor(shutDown))::await)
                .hasCauseInstanceOf(RejectedExecutionException.class);
        start(group().executor(task -> {
            if (offers.incrementAndGet() % 3 != 0) {
                throw new RejectedExecutionException();
            }
            new Thread(task).start();
        }));

        awaitHandled(0L, 1L);
    }

    @Test
    void aHandlerMayCloseItsListener() throws Exception {
        produce(0, "a", "b");
        CompletableFuture<Listener> own = new CompletableFuture<>();

        own.complete(start(group(), record -> {
            assertThatThrownBy(own.get()::await).isInstanceOf(IllegalStateException.class);
            own.get().close();
        }));

        own.get().await();
        assertThat(handled).containsExactly(0L);
        assertThat(committed()).isEqualTo(1);
    }

    @Test
    void aHandlerThatOutlastsTheCloseIsInterruptedAndItsRecordIsNotCommitted() throws Exception {
        produce(0, "a");
        Listener listener = start(
                group().closeTimeout(Duration.ZERO),
                record -> assertThatThrownBy(gate::await).isInstanceOf(InterruptedException.class));
        eventually(() -> assertThat(begun).isNotEmpty());

        listener.close();

        awaitHandled(0L);
        assertThat(committed()).isZero();
    }

    @Test
    void aRevokedPartitionMovesOnlyAfterItsHandlersHaveEnded() {
        produce(0, "slow", "slow");
        produce(1, "slow", "slow");
        start(group("auto.commit.interval.ms", "3600000").concurrency(2));
        eventually(() -> assertThat(begun).hasSize(2));

        start(group("client.id", "second"));
        eventually(() -> assertThat(admin.epochs(name)).hasSize(2));
        throughout(MOMENT.multipliedBy(2), () -> assertThat(begun).hasSize(2));
        gate.countDown();

        eventually(() -> assertThat(admin.committed(name)).containsValue(2L));
        awaitHandled(0L, 0L, 1L, 1L);
    }

    @Test
    void recordsThatFinishDuringAnOutageAreCommittedAfterIt() {
        produce(0, "slow");
        start(group());
        eventually(() -> assertThat(begun).isNotEmpty());

        duringAnOutage(() -> {
            gate.countDown();
            throughout(MOMENT, () -> assertThat(handled).hasSize(1));
        });
        produce(0, "a");

        eventually(() -> assertThat(handled).contains(1L));
        awaitCommitted(2);
    }

    @Test
    void aPartitionWithoutAPositionStopsTheListener() {
        assertThatThrownBy(start(group("auto.offset.reset", "none"))::await)
                .hasMessageContaining("NoOffsetForPartitionException");
    }

    @Test
    void wrongOptionsAreRefusedBeforeTheStart() {
        assertThatThrownBy(() -> group().concurrency(0)).hasMessage("concurrency is 0; allowed: 1 to 10000");
        assertThatThrownBy(() -> group().releaseFailed((record, thrown) -> {})).hasMessageContaining("is for queues");
        assertThatThrownBy(() -> Listener.forGroup(settings())).hasMessageStartingWith("the topics are []");
        assertThatThrownBy(() -> start(Listener.forGroup(new Properties(), name)))
                .hasMessageContaining("group.id is missing");
        Map<String, String> noKeys = settings();
        noKeys.remove("key.deserializer");
        assertThatThrownBy(() -> start(Listener.forGroup(noKeys, name)))
                .hasMessageContainingAll("key.deserializer is missing", "deserializers(keys, values)");
    }
}
