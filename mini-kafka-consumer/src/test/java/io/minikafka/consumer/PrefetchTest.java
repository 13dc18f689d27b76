package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Fetch;
import io.minikafka.doubles.ScriptedServer.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The total limit of prefetched memory, with partitions that together hold several times as much. */
final class PrefetchTest extends ConsumerTestBase {
    private static final int LIMIT = 1 << 20;
    private static final int PARTITIONS = 100;
    private static final String VALUE = "x".repeat(30_000);
    private static final List<TopicPartition> ALL =
            IntStream.range(0, PARTITIONS).mapToObj(ConsumerTestBase::partition).toList();

    private MiniKafkaConsumer<String, String> consumer;

    @BeforeEach
    void assignAll() {
        broker.topic("orders", PARTITIONS);
        consumer = consumer(
                "prefetch.max.bytes",
                String.valueOf(LIMIT),
                "max.partition.fetch.bytes",
                "40000",
                "max.poll.records",
                "1",
                "fetch.max.wait.ms",
                "600000");
        consumer.assign(ALL);
    }

    private void appendToAll(String... values) {
        ALL.forEach(partition -> broker.append("orders", partition.partition(), values));
    }

    private void readWithinTheLimit(int records) {
        for (int i = 0; i < records; i++) {
            pollValues(consumer, 1);
            assertThat(metric(consumer, "prefetched-bytes")).isLessThanOrEqualTo(LIMIT);
        }
    }

    @Test
    void aBacklogIsReadWithinTheLimit() {
        appendToAll(VALUE);

        readWithinTheLimit(PARTITIONS);

        pollUntil(consumer, () -> metric(consumer, "prefetched-bytes") == 0);
        assertThat(ALL).allMatch(partition -> consumer.position(partition) == 1);
    }

    @Test
    void theDefaultLimitRepeatsNoFetchOfEightPartitions() {
        int batches = 8 * 20;
        for (int i = 0; i < batches; i++) {
            broker.append("orders", i % 8, "x".repeat(100_000));
        }
        var withDefaults = consumer("max.poll.records", "1", "fetch.max.wait.ms", "600000");
        withDefaults.assign(ALL.subList(0, 8));

        pollValues(withDefaults, batches);

        assertThat(broker.requests(Fetch.Request.class).stream()
                        .flatMap(request -> request.partitions.stream())
                        .map(asked -> asked.partition + " at " + asked.offset))
                .doesNotHaveDuplicates();
    }

    @Test
    void partitionsThatStartOneByOneWithABacklogAreFetchedOnce() {
        appendToAll(VALUE);
        consumer.pause(ALL);
        ALL.forEach(consumer::position);
        CompletableFuture<Verdict> allStarted = new CompletableFuture<>();
        broker.script(request -> allStarted.join());

        try {
            for (TopicPartition partition : ALL) {
                consumer.resume(List.of(partition));
                consumer.poll(Duration.ZERO);
            }
        } finally {
            allStarted.complete(Verdict.SERVE);
        }
        await().until(() -> metric(consumer, "prefetched-bytes") > LIMIT / 4.0);
        readWithinTheLimit(PARTITIONS);

        assertThat(metric(consumer, "fetch-size-avg") * metric(consumer, "fetch-total"))
                .isLessThan(1.01 * PARTITIONS * VALUE.length());
    }

    @Test
    void aResponseThatArrivesAfterAPauseIsKept() {
        consumer.assign(List.of(partition(0)));
        pollUntil(consumer, broker::hasWaitingFetch);
        consumer.pause(List.of(partition(0)));

        broker.append("orders", 0, VALUE);

        await().until(() -> metric(consumer, "fetch-total") == 1);
        assertThat(consumer.poll(SHORT)).isEmpty();
        assertThat(broker.count(ApiMethod.FETCH)).isOne();
        consumer.resume(List.of(partition(0)));
        assertThat(consumer.poll(Duration.ZERO)).hasSize(1);
    }

    @Test
    void manyWaitingFetchesThatAreAllAnsweredStayWithinTheLimit() {
        consumer.pause(ALL);
        for (TopicPartition partition : ALL) {
            consumer.position(partition);
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> consumer.currentLag(partition).isPresent()); // so it is known to be idle
            consumer.resume(List.of(partition));
            consumer.poll(Duration.ZERO);
        }
        await().until(() -> broker.count(ApiMethod.FETCH) == PARTITIONS);

        appendToAll(VALUE);
        await().until(() -> metric(consumer, "fetch-total") >= PARTITIONS);

        assertThat(metric(consumer, "prefetched-bytes")).isBetween(1.0, (double) LIMIT);
        assertThat(ALL)
                .allSatisfy(
                        partition -> assertThat(consumer.currentLag(partition)).hasValue(1));
        readWithinTheLimit(PARTITIONS);
    }

    @Test
    void pausedPartitionsDoNotStarveTheOthersAndLoseNothing() {
        appendToAll("first", VALUE);

        for (int i = 0; i < PARTITIONS; i++) {
            ConsumerRecords<String, String> records = consumer.poll(LONG);
            assertThat(records).extracting(ConsumerRecord::value).containsExactly("first");
            consumer.pause(records.partitions());
        }
        consumer.resume(ALL);

        assertThat(pollValues(consumer, PARTITIONS)).containsOnly(VALUE);
    }

    @Test
    void partitionsThatNeverRunDryDoNotStarveTheOthers() {
        appendToAll(VALUE);
        ALL.forEach(consumer::position);
        Set<TopicPartition> served = new HashSet<>();

        for (int i = 0; i < 3 * PARTITIONS && served.size() < PARTITIONS; i++) {
            for (ConsumerRecord<String, String> record : consumer.poll(LONG)) {
                served.add(record.topicPartition());
                broker.append("orders", record.partition(), VALUE);
            }
        }

        assertThat(served).hasSize(PARTITIONS);
    }

    @Test
    void batchesAboveTheLimitAreReadNextToIdlePartitions() {
        broker.append("orders", 7, "x".repeat(LIMIT + 1));
        broker.append("orders", 8, "x".repeat(LIMIT + 1));

        assertThat(pollValues(consumer, 2)).allMatch(value -> value.length() == LIMIT + 1);
    }
}
