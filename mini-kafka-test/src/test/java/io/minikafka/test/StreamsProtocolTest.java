package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test kit with a Kafka Streams application that has {@code group.protocol=streams}. */
@Tag("slow")
@Timeout(120)
final class StreamsProtocolTest {
    private static final String GROUP = "count";
    private static final String CLIENT = "app-StreamThread-1-consumer";
    private static final String HEARTBEAT = "StreamsGroupHeartbeat";

    private final MiniKafka kafka = MiniKafka.start().createTopic("words").createTopic("counts");
    private final AtomicInteger openedTasks = new AtomicInteger();
    private KafkaStreams streams;

    @BeforeEach
    void begin() {
        kafka.beginTest(getClass(), MiniKafkaTest.Reset.EACH_TEST);
    }

    @AfterEach
    void end() {
        try (kafka) {
            try {
                kafka.endTest();
            } finally {
                streams.close();
            }
        }
    }

    @Test
    void theNextTestCountsFromTheBeginningAlthoughTheApplicationHasNotLeft() {
        start("words");
        countTea("1");
        kafka.faults().on(HEARTBEAT).fail(KafkaError.STREAMS_INVALID_TOPOLOGY);
        await().until(() -> streams.state() == KafkaStreams.State.ERROR);
        await().untilAsserted(() -> assertThat(report()).contains(CLIENT + " (gone, but has not left the group)"));

        kafka.endTest();
        kafka.beginTest(getClass(), MiniKafkaTest.Reset.EACH_TEST);

        assertThat(report()).contains("There are no consumer groups");
        start("words");
        countTea("1");
    }

    @Test
    void awaitAssignedWaitsForTheFirstFetchOfARestartedApplication() {
        start("words");
        awaitRunning();
        streams.close();
        kafka.faults().on("OffsetFetch").client(CLIENT).fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);

        start("words");

        await().untilAsserted(() -> assertThat(report()).contains("words-0 of " + CLIENT));
        assertThat(kafka.broker().hasFetched(CLIENT, new TopicPartition("words", 0)))
                .isFalse();
        await().untilAsserted(() -> assertThat(kafka.faults().toString()).doesNotContain("never fired"));
    }

    @Test
    void aRebalanceAndAnEvictionTakeTheTasksAndGiveThemBack() {
        start("words");
        countTea("1");

        kafka.group(GROUP).rebalance();
        await().until(() -> openedTasks.get() == 2);
        countTea("2");

        kafka.group(GROUP).evict(CLIENT);
        await().until(() -> openedTasks.get() == 3);
        countTea("3");
    }

    @Test
    void theClockExpiresOnlyASilentMember() {
        start("words");
        countTea("1");
        kafka.clock().advance(Duration.ofHours(1));
        countTea("2");
        assertThat(openedTasks).hasValue(1);

        kafka.client(CLIENT).silence();
        countTea("3"); // lets a heartbeat that is already under way arrive
        kafka.clock().advance(Duration.ofMinutes(1));

        await().during(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(report()).contains("members: []")); // two heartbeats
        assertThat(streams.state()).isEqualTo(KafkaStreams.State.RUNNING);
    }

    @Test
    void anApplicationSurvivesFaultsOfItsHeartbeats() {
        kafka.faults().on(HEARTBEAT).topic("words").times(1).fail(KafkaError.NOT_COORDINATOR);
        kafka.faults().on(HEARTBEAT).group(GROUP).times(1).loseAnswer();
        kafka.faults().on(HEARTBEAT).client(CLIENT).repeat();

        start("words");

        countTea("1");
    }

    @Test
    void theReportSaysWhatTheGroupWaitsFor() {
        start("wrods");

        await().untilAsserted(() -> assertThat(report()).containsPattern("MISSING_SOURCE_TOPICS: .*wrods"));
    }

    @Test
    void aFaultWithoutEffectNamesTheTopicsAndTheGroupOfAJoin() {
        kafka.faults().on(HEARTBEAT).group("other").disconnect();
        start("words");
        awaitRunning();

        assertThatThrownBy(kafka.faults()::end)
                .hasMessageContaining("count-words-repartition, words of group count from client");
    }

    private void start(String input) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(input)
                .processValues(TaskCounter::new)
                .groupBy((key, word) -> word)
                .count(Materialized.as(Stores.inMemoryKeyValueStore("words")))
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to("counts");
        streams = new KafkaStreams(
                builder.build(),
                kafka.properties("application.id", GROUP, "client.id", "app", "group.protocol", "streams"));
        streams.start();
    }

    /** On a busy machine, the start may take longer than the test kit waits. */
    private void awaitRunning() {
        await().until(() -> streams.state() == KafkaStreams.State.RUNNING);
        kafka.awaitAssigned(GROUP);
    }

    private void countTea(String expected) {
        awaitRunning();
        kafka.send("words", null, "tea");
        kafka.topic("counts").awaitLatest("tea", expected::equals);
        kafka.group(GROUP).awaitCommitted();
    }

    private String report() {
        return kafka.report("").withGroups().toString();
    }

    /** Counts how often the task that reads the input is opened. */
    private final class TaskCounter extends ContextualFixedKeyProcessor<String, String, String> {
        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            super.init(context);
            openedTasks.incrementAndGet();
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context().forward(record);
        }
    }
}
