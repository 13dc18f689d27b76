package io.minikafka.it.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.QueueHeaders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerState;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Batches, pauses, kinds of failures, dead letters and health. */
final class ServiceListenerTest extends ListenerTestBase {
    private static final Duration MOMENT = Duration.ofMillis(300);

    @Test
    void aFailedBatchIsSplitSoThatOnlyTheBadRecordIsSkipped() {
        produce(0, "a", "bad", "a", "b", "c");
        List<List<Long>> batches = new CopyOnWriteArrayList<>();
        List<Long> skipped = new CopyOnWriteArrayList<>();

        closedAtEnd(group().retries(1, Duration.ZERO)
                .skipFailed((record, thrown) -> skipped.add(record.offset()))
                .startBatches(3, records -> {
                    batches.add(records.stream().map(ConsumerRecord::offset).toList());
                    if (records.stream().anyMatch(record -> record.key().equals("bad"))) {
                        throw failure;
                    }
                }));

        awaitCommitted(5);
        assertThat(batches).hasToString("[[0, 1, 2], [0], [1], [1], [2], [3, 4]]");
        assertThat(skipped).containsExactly(1L);
    }

    @Test
    void aPausedListenerCommitsAndKeepsItsPartitionsButBeginsNothing() throws Exception {
        produce(0, "slow", "a");
        Listener listener = start(group());
        eventually(() -> assertThat(begun).isNotEmpty());
        Map<String, Integer> members = admin.epochs(name);

        listener.pause();
        gate.countDown();

        awaitCommitted(1);
        throughout(MOMENT, () -> assertThat(begun).containsExactly(0L));
        assertThat(listener.state()).isEqualTo(ListenerState.PAUSED);
        assertThat(admin.epochs(name)).isEqualTo(members);
        listener.resume();
        awaitCommitted(2);
    }

    @Test
    void onlyTheChosenExceptionsAreRetried() {
        produce(0, "invalid", "flaky");

        Listener listener =
                start(group().retryIf(IOException.class::isInstance).skipFailed((record, thrown) -> {}), record -> {
                    if (begun.size() < 3) {
                        throw record.key().equals("invalid") ? new IllegalArgumentException() : failure;
                    }
                });

        awaitCommitted(2);
        assertThat(begun).containsExactly(0L, 1L, 1L);
        assertThat(List.of("records-skipped-total", "records-retried-total", "records-handled-total"))
                .allSatisfy(total -> assertThat(metric(listener, total)).isEqualTo(1));
    }

    @Test
    void anOutageOfTheHandlersDatabaseDoesNotUseUpTheRetriesOfAllRecords() {
        produce(1000, i -> new ProducerRecord<>(name, 0, "key " + i, "value"));
        AtomicInteger skipped = new AtomicInteger();

        start(
                group().concurrency(4)
                        .retries(2, Duration.ofMillis(50))
                        .skipFailed((record, thrown) -> skipped.incrementAndGet()),
                record -> {
                    if (skipped.get() < 8) {
                        throw failure;
                    }
                });

        awaitCommitted(1000);
        assertThat(begun.size()).as("attempts").isLessThan(2100);
    }

    @Test
    void aDeadLetterHasTheOriginalRecordAndItsCause() {
        produce(
                4,
                i -> new ProducerRecord<>(
                        name,
                        0,
                        i == 3 ? null : List.of("bad", "a", "fails").get(i),
                        i == 3 ? null : "value " + i,
                        List.of(new Header("trace", "t".getBytes(UTF_8)))));

        Listener listener = start(strict(group()).retries(0, Duration.ZERO).deadLetters(name + "-dead"), record -> {
            if (record.offset() >= 2) {
                record.headers().remove("trace");
                throw failure;
            }
        });

        awaitCommitted(4);
        List<ConsumerRecord<String, String>> letters = readDeadLetters(3);
        assertThat(letters)
                .extracting(letter ->
                        letter.key() + "=" + letter.value() + " from " + header(letter, QueueHeaders.DEAD_OFFSET))
                .containsExactly("bad=value 0 from 0", "fails=value 2 from 2", "null=null from 3");
        assertThat(header(letters.get(0), QueueHeaders.DEAD_MESSAGE)).contains("NoSuchElementException");
        assertThat(header(letters.get(1), QueueHeaders.DEAD_MESSAGE)).isEqualTo(failure.toString());
        assertThat(letters)
                .allSatisfy(letter -> assertThat(List.of(
                                "trace", QueueHeaders.DEAD_TOPIC, QueueHeaders.DEAD_PARTITION, QueueHeaders.DEAD_GROUP))
                        .map(key -> header(letter, key))
                        .containsExactly("t", name, "0", name));
        assertThat(metric(listener, "dead-letters-total")).isEqualTo(3);
    }

    @Test
    void aDeadLetterThatIsRefusedStopsTheListenerBeforeTheCommit() throws Exception {
        admin.createTopic(name + "-dead", 1, Map.of("max.message.bytes", "100"));
        produce(0, "a", "bad", "b");

        Listener listener = start(group().retries(0, Duration.ZERO).deadLetters(name + "-dead"));

        assertThatThrownBy(listener::await)
                .hasMessageContaining("-dead refused the record")
                .hasRootCause(failure);
        assertThat(listener.state()).isEqualTo(ListenerState.FAILED);
        assertThat(committed()).isEqualTo(1);
    }

    @Test
    void aDeadLetterWaitsOutAnOutageOfTheBroker() {
        produce(0, "a");
        Listener listener = start(group().retries(0, Duration.ZERO).deadLetters(name + "-dead"), record -> {
            gate.await();
            throw failure;
        });
        eventually(() -> assertThat(begun).isNotEmpty());

        duringAnOutage(() -> {
            gate.countDown();
            awaitState(listener, ListenerState.CONNECTING);
            throughout(
                    MOMENT,
                    () -> assertThat(metric(listener, "records-unfinished")).isEqualTo(1));
        });

        awaitCommitted(1);
        assertThat(readDeadLetters(1)).extracting(ConsumerRecord::key).containsOnly("a");
        awaitState(listener, ListenerState.RUNNING);
    }

    @Test
    void theStateAndTheMetricsShowAHangingHandlerAndEndlessRetries() {
        Listener listener = start(group().concurrency(2)
                .retries(Integer.MAX_VALUE, Duration.ofSeconds(30))
                .stallTimeout(MOMENT));
        awaitState(listener, ListenerState.RUNNING);

        produce(0, "slow");
        awaitState(listener, ListenerState.STALLED);
        eventually(() -> assertThat(metric(listener, "handlers-running")).isEqualTo(1));
        eventually(
                () -> assertThat(metric(listener, "oldest-unfinished-seconds")).isGreaterThan(0.3));
        gate.countDown();
        awaitState(listener, ListenerState.RUNNING);

        produce(0, "bad");
        awaitState(listener, ListenerState.STALLED);
        eventually(() -> assertThat(metric(listener, "records-awaiting-retry")).isEqualTo(1));
        listener.close();
        assertThat(listener.state()).isEqualTo(ListenerState.STOPPED);
    }

    @Test
    void aWorkerOfAQueueReportsAnOutage() throws Exception {
        createQueue();
        configure("share.heartbeat.interval.ms", "100");
        Listener listener = start(queue());
        awaitState(listener, ListenerState.RUNNING);

        duringAnOutage(() -> awaitState(listener, ListenerState.CONNECTING));

        awaitState(listener, ListenerState.RUNNING);
    }

    @Test
    void wrongOptionsAreRefused() {
        assertThatThrownBy(() -> group().deadLetters(name)).hasMessageContaining("that the listener does not read");
        assertThatThrownBy(() -> group().deadLetters("a b")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> start(group().deadLetters("dead").skipUnreadable(unreadable -> {})))
                .hasMessageContaining("deadLetters is combined with");
        assertThatThrownBy(() -> group().startBatches(0, records -> {}))
                .hasMessage("maxRecords is 0; allowed: 1 to 10000");
    }

    private static void awaitState(Listener listener, ListenerState state) {
        eventually(() -> assertThat(listener.state()).isEqualTo(state));
    }

    private List<ConsumerRecord<String, String>> readDeadLetters(int count) {
        List<ConsumerRecord<String, String>> letters = new ArrayList<>();
        try (var consumer = clients.consumer("auto.offset.reset", "earliest")) {
            consumer.assign(List.of(new TopicPartition(name + "-dead", 0)));
            while (letters.size() < count) {
                consumer.poll(Duration.ofSeconds(1)).forEach(letters::add);
            }
        }
        return letters;
    }

    private static String header(ConsumerRecord<?, ?> record, String key) {
        return new String(record.headers().lastHeader(key).value(), UTF_8);
    }
}
