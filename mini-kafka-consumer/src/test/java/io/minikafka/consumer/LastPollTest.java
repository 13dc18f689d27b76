package io.minikafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of the last poll, which has the offsets 4 to 7, when the application gives up its partition or polls again. */
final class LastPollTest extends ConsumerTestBase {
    enum Use {
        NONE(4, 8, (consumer, records) -> {}),
        WHOLE_LOOP(4, 8, (consumer, records) -> loop(records, 4)),
        WHOLE_LOOP_OF_THE_TOPIC(4, 8, (consumer, records) -> loop(records.records("orders"), 4)),
        LOOP_OF_ANOTHER_TOPIC(4, 8, (consumer, records) -> loop(records.records("bills"), 4)),
        FAILURE_AT_THE_SECOND_RECORD(4, 6, (consumer, records) -> loop(records, 1)),
        FAILURE_AT_THE_LAST_RECORD(4, 8, (consumer, records) -> loop(records, 3)),
        FAILURE_IN_A_SECOND_LOOP(4, 6, (consumer, records) -> {
            loop(records, 4);
            loop(records, 1);
        }),
        LIST_AFTER_A_LOOP(4, 6, (consumer, records) -> {
            loop(records, 4);
            loop(records.records(partition(0)), 1);
        }),
        LOOK_AT_THE_FIRST_AFTER_A_LOOP(4, 8, (consumer, records) -> {
            loop(records, 4);
            assertThat(records.iterator().next().offset()).isEqualTo(4);
        }),
        SEARCH_INSIDE_A_LOOP(4, 8, (consumer, records) -> records.forEach(record -> loop(records, 1))),
        STREAM(
                4,
                8,
                (consumer, records) ->
                        loop(StreamSupport.stream(records.spliterator(), false).toList(), 1)),
        FAILURE_IN_THE_LIST(4, 6, (consumer, records) -> loop(records.records(partition(0)), 1)),
        FAILURE_IN_A_STREAM(
                4,
                6,
                (consumer, records) -> assertThatThrownBy(() -> StreamSupport.stream(records.spliterator(), false)
                        .forEach(record -> assertThat(record.offset()).isEqualTo(4)))),
        LOOK_AT_THE_FIRST_AND_LIST(4, 8, (consumer, records) -> {
            loop(records, 0);
            assertThat(records.records(partition(0)).get(3).offset()).isEqualTo(7);
        }),
        COMMIT_OF_ALL(8, 8, (consumer, records) -> consumer.commitSync()),
        COMMIT_OF_SOME(
                6, 8, (consumer, records) -> consumer.commitSync(Map.of(partition(0), new OffsetAndMetadata(6)))),
        FAILURE_AND_COMMIT(8, 8, (consumer, records) -> {
            loop(records, 1);
            consumer.commitSync();
        }),
        FAILURE_AND_SEEK(2, 2, (consumer, records) -> {
            loop(records, 1);
            consumer.seek(partition(0), 2);
        }),
        POLL_WITH_A_PAUSE_IN_THE_LOOP(8, 8, (consumer, records) -> {
            consumer.pause(consumer.assignment());
            records.forEach(record -> consumer.poll(Duration.ZERO));
            consumer.resume(consumer.assignment());
        }),
        LOOP_OF_ANOTHER_THREAD(
                4,
                8,
                (consumer, records) -> CompletableFuture.runAsync(
                                () -> loop(records, 1), task -> new Thread(task).start())
                        .join()),
        SEEK_BACK(2, 2, (consumer, records) -> consumer.seek(partition(0), 2)),
        SEEK_PAST_A_RECORD(5, 5, (consumer, records) -> consumer.seek(partition(0), 5));

        final long committed;
        /** Where another poll goes on. */
        final long next;

        @SuppressWarnings("ImmutableEnumChecker") // it has no state
        final BiConsumer<Consumer<String, String>, ConsumerRecords<String, String>> action;

        Use(long committed, long next, BiConsumer<Consumer<String, String>, ConsumerRecords<String, String>> action) {
            this.committed = committed;
            this.next = next;
            this.action = action;
        }
    }

    /** Reads all records, and returns the same object. */
    public static final class Iterates implements ConsumerInterceptor<String, String> {
        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            loop(records, 4);
            return records;
        }
    }

    /** Ends as an exception would, at the record after {@code processed}. */
    private static void loop(Iterable<ConsumerRecord<String, String>> records, int processed) {
        List<ConsumerRecord<String, String>> done = new ArrayList<>();
        for (ConsumerRecord<String, String> record : records) {
            if (done.size() == processed) {
                return;
            }
            done.add(record);
        }
    }

    private MiniKafkaConsumer<String, String> open(String interceptors) {
        broker.topic("orders", 1);
        broker.appendNumbers("orders", 0, 0, 8);
        return member(
                "max.poll.records", "4", "auto.commit.interval.ms", "600000", "interceptor.classes", interceptors);
    }

    private static ConsumerRecords<String, String> secondPoll(Consumer<String, String> consumer) {
        assertThat(consumer.poll(LONG).count()).isEqualTo(4);
        ConsumerRecords<String, String> records = consumer.poll(LONG);
        assertThat(records.count()).isEqualTo(4);
        return records;
    }

    @ParameterizedTest
    @EnumSource
    void closeCommitsOnlyWhatWasProcessed(Use use) {
        var consumer = open("");
        consumer.subscribe(List.of("orders"));
        use.action.accept(consumer, secondPoll(consumer));

        consumer.close();

        assertThat(broker.committed("orders", 0)).isEqualTo(use.committed);
    }

    @ParameterizedTest
    @EnumSource
    void theNextPollSkipsNothingThatALoopHasNotReached(Use use) {
        var consumer = open("");
        consumer.subscribe(List.of("orders"));
        use.action.accept(consumer, secondPoll(consumer));
        broker.appendNumbers("orders", 0, 8, 9);

        assertThat(consumer.poll(LONG).iterator().next().offset()).isEqualTo(use.next);
    }

    @Test
    void aHandlerThatFailsLosesNoOtherRecordOfAnyPartition() {
        broker.topic("orders", 3);
        List<String> expected = new ArrayList<>();
        for (int partition = 0; partition < 3; partition++) {
            broker.appendNumbers("orders", partition, 0, 5);
            for (int offset = 0; offset < 5; offset++) {
                expected.add(partition + "@" + offset);
            }
        }
        var consumer = member();
        consumer.subscribe(List.of("orders"));

        List<String> reached = new ArrayList<>();
        while (reached.size() < expected.size()) {
            ConsumerRecords<String, String> records = consumer.poll(LONG);
            assertThat(records.count()).isPositive();
            for (ConsumerRecord<String, String> record : records) {
                reached.add(record.partition() + "@" + record.offset());
                if (record.offset() % 2 == 0) {
                    break;
                }
            }
        }

        assertThat(reached).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void aLoopOverThePartitionsThatEndsEarlyLosesNoOtherPartition() {
        broker.topic("orders", 2);
        broker.appendNumbers("orders", 0, 0, 1);
        broker.appendNumbers("orders", 1, 0, 1);
        var consumer = member();
        consumer.subscribe(List.of("orders"));
        ConsumerRecords<String, String> records = consumer.poll(LONG);
        for (int end = 1; records.partitions().size() < 2; end++) {
            broker.appendNumbers("orders", 0, end, end + 1);
            broker.appendNumbers("orders", 1, end, end + 1);
            records = consumer.poll(LONG);
        }

        assertThat(records.records(partition(0)).get(0).partition()).isZero();

        ConsumerRecords<String, String> next;
        do { // later records of the first partition may come before
            next = consumer.poll(LONG);
            assertThat(next.count()).isPositive();
        } while (!next.partitions().contains(partition(1)));
        assertThat(next.firstOffset(partition(1))).isEqualTo(records.firstOffset(partition(1)));
    }

    @Test
    void unsubscribeOmitsThePollEvenIfAnInterceptorHasReadTheRecords() {
        var consumer = open(Iterates.class.getName());
        consumer.subscribe(List.of("orders"));
        secondPoll(consumer);

        consumer.unsubscribe();

        assertThat(broker.committed("orders", 0)).isEqualTo(4);
    }

    @Test
    void soDoesAnotherAssignment() {
        var consumer = open("");
        broker.topic("bills", 1);
        consumer.assign(List.of(partition(0)));
        loop(secondPoll(consumer), 1);

        consumer.assign(List.of(new TopicPartition("bills", 0)));
        consumer.close();

        assertThat(broker.committed("orders", 0)).isEqualTo(4);
    }

    @Test
    void askingForTheGroupMetadataAloneKeepsAutoCommit() {
        var consumer = open("");
        consumer.subscribe(List.of("orders"));
        loop(secondPoll(consumer), 4);

        assertThat(consumer.groupMetadata().groupId()).isEqualTo("billing");
        consumer.close();

        assertThat(broker.committed("orders", 0)).isEqualTo(4);
    }
}
