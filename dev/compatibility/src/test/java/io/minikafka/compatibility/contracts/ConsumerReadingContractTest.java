package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.Test;

/** What the Javadoc of {@code KafkaConsumer} promises about arguments, waits, positions and lag. */
final class ConsumerReadingContractTest extends ConsumerContract {
    @Test
    void wrongArgumentsAreRefused() {
        var idle = consumer();
        var consumer = assigned();

        assertAllThrow(
                IllegalArgumentException.class,
                () -> idle.subscribe((List<String>) null),
                () -> idle.subscribe(Arrays.asList(topic, null)),
                () -> idle.subscribe(List.of(" ")),
                () -> idle.subscribe(List.of(topic), null),
                () -> idle.subscribe((Pattern) null),
                () -> idle.subscribe((SubscriptionPattern) null),
                () -> idle.subscribe(new SubscriptionPattern("")),
                () -> idle.assign(null),
                () -> idle.assign(List.of(new TopicPartition("", 0))),
                () -> consumer.seek(partition, -1),
                () -> consumer.seekToBeginning(null),
                () -> consumer.seekToEnd(null));

        assertThat(values(consumer, 3)).containsExactly("a", "b", "c");
    }

    @Test
    void callsThatDoNotFitTheStateAreRefused() {
        var idle = consumer();
        var closed = assigned();
        closed.close();

        assertAllThrow(
                IllegalStateException.class,
                () -> idle.poll(SHORT),
                () -> idle.seek(partition, 0),
                () -> idle.pause(List.of(partition)),
                () -> idle.resume(List.of(partition)),
                () -> idle.currentLag(partition),
                () -> assigned().subscribe(List.of(topic)),
                () -> subscribed().subscribe(Pattern.compile("x")),
                () -> closed.poll(SHORT),
                closed::assignment);
        assertAllThrow(InvalidGroupIdException.class, consumer("group.id", null)::groupMetadata);
    }

    @Test
    void anEarlierWakeupEndsOneCallAndLosesNothing() {
        var consumer = assigned("max.poll.records", 1);
        values(consumer, 1);

        consumer.wakeup();

        assertAllThrow(WakeupException.class, () -> consumer.poll(LONG));
        assertThat(values(consumer, 2)).containsExactly("b", "c");
    }

    @Test
    void anInterruptEndsAPollAndStaysSet() {
        var consumer = assigned();
        values(consumer, 3);

        Thread.currentThread().interrupt();

        assertAllThrow(InterruptException.class, () -> consumer.poll(LONG));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void theLastSeekCountsAndQueriesDoNotMoveThePosition() {
        var consumer = assigned();

        consumer.seekToEnd(List.of());
        consumer.seek(partition, 1);
        consumer.resume(List.of(partition));

        assertThat(consumer.beginningOffsets(List.of(partition))).containsEntry(partition, 0L);
        assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 3L);
        assertThat(consumer.endOffsets(List.of(partition), Duration.ZERO)).isEmpty();
        assertThat(consumer.offsetsForTimes(Map.of(partition, Long.MAX_VALUE)).get(partition))
                .isNull();
        assertThat(values(consumer, 2)).containsExactly("b", "c");
    }

    @Test
    void anOpenTransactionIsTheEndAndAPollReportsThePositionAfterItsAbort() {
        var producer = producer("transactional.id", unique("writer"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "aborted"));
        producer.flush();
        var consumer = assigned("isolation.level", "read_committed");
        consumer.seekToEnd(List.of());
        assertThat(consumer.position(partition)).isEqualTo(3);
        assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 3L);
        assertThat(consumer.currentLag(partition)).hasValue(0);

        producer.abortTransaction();
        ConsumerRecords<String, String> records = await().pollInSameThread()
                .until(
                        () -> consumer.poll(SHORT),
                        polled -> !polled.nextOffsets().isEmpty());

        assertThat(records.isEmpty()).isTrue();
        assertThat(records.partitions()).isEmpty();
        assertThat(records.nextOffsets().get(partition).offset()).isEqualTo(5);
    }

    @Test
    void theLagIsRequestedWithoutAFetchAndFollowsThePosition() {
        var consumer = assigned("max.poll.records", 1);
        consumer.seek(partition, 0);

        assertThat(consumer.currentLag(partition)).isEmpty();
        await().pollInSameThread().until(() -> consumer.currentLag(partition), OptionalLong.of(3)::equals);
        values(consumer, 1);

        assertThat(consumer.currentLag(partition)).hasValue(2);
    }

    @Test
    void aResetByDurationSkipsOlderRecordsEvenIfThereAreNoOthersYet() throws Exception {
        String aged = topic(1);
        producer()
                .send(new ProducerRecord<>(aged, 0, System.currentTimeMillis() - 7_200_000, null, "old"))
                .get();
        // Kafka's consumer repeats a search without a result only after request.timeout.ms.
        var consumer = assigned("auto.offset.reset", "by_duration:PT1H", "request.timeout.ms", 3000);
        consumer.assign(List.of(partition, new TopicPartition(aged, 0)));
        assertThat(values(consumer, 3)).containsExactly("a", "b", "c");

        write(aged, 0, "new");

        assertThat(values(consumer, 1)).containsExactly("new");
    }

    @Test
    void withoutABrokerQueriesTimeOutButKnownPartitionsAreReturned() {
        // With other settings, Kafka discards its metadata, and may report the lost connection instead.
        var consumer = assigned("metadata.recovery.strategy", "none", "group.protocol", "classic");
        values(consumer, 3);

        stopBroker();

        assertThat(consumer.partitionsFor(topic, SHORT)).hasSize(1);
        assertAllThrow(
                TimeoutException.class,
                () -> consumer.commitSync(SHORT),
                () -> consumer.committed(Set.of(partition), SHORT),
                () -> consumer.partitionsFor("other", SHORT),
                () -> consumer.listTopics(SHORT),
                () -> consumer.endOffsets(List.of(partition), SHORT),
                () -> consumer.offsetsForTimes(Map.of(partition, 0L), SHORT));
    }

    @Test
    void aNegativeTimeoutIsRefused() {
        Duration negative = Duration.ofMillis(-1);
        var consumer = assigned();
        consumer.position(partition);
        var producer = producer();
        var worker = shareConsumer("group.id", unique("workers"));
        worker.subscribe(List.of(topic));
        List<Runnable> calls = List.of(
                () -> consumer.poll(negative),
                () -> consumer.position(partition, negative),
                () -> consumer.close(CloseOptions.timeout(negative)),
                () -> producer.close(negative),
                () -> worker.poll(negative),
                () -> worker.commitSync(negative));

        for (Runnable call : calls) {
            assertThatThrownBy(call::run).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
