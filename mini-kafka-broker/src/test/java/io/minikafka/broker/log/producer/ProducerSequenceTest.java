package io.minikafka.broker.log.producer;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.readAll;
import static io.minikafka.broker.log.Batches.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.TestLog;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.overload.Budget;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProducerSequenceTest {
    private static final long ID = 42;
    private static final short EPOCH = 3;

    @TempDir
    private Path data;

    private TestLog test;

    @BeforeEach
    void openLog() {
        test = TestLog.opened(data, TestLog.SMALL);
        test.clock.advanceMs(ProducerStates.RETRY_MS); // until then, a batch from before the start may return
    }

    @AfterEach
    void closeLog() {
        test.close();
    }

    private AppendResult append(int sequence, String... values) {
        return test.log.append(batch(ID, EPOCH, sequence, 1000, values), 0);
    }

    private static void assertMustRetry(ThrowingCallable append) {
        assertThatThrownBy(append)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.retriable()).isTrue())
                .hasMessageContaining("an earlier batch");
    }

    private static void assertRefused(ErrorCode code, String message, ThrowingCallable append) {
        assertThatThrownBy(append)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessage(message);
    }

    @Test
    void aRepeatedBatchIsAnsweredWithWhereItIsAndWrittenOnce() {
        for (int i = 0; i < 6; i++) {
            append(2 * i, "a" + i, "b" + i);
        }

        for (int i = 1; i < 6; i++) {
            assertThat(append(2 * i, "a" + i, "b" + i)).isEqualTo(new AppendResult(2L * i, 2L * i + 1, -1, true));
        }
        assertThat(test.log.logEndOffset()).isEqualTo(12);
        assertRefused(
                ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
                "append to orders-0: producer 42 has written sequence 0 of epoch 3 long ago",
                () -> append(0, "a0", "b0"));
        assertThat(append(12, "next").baseOffset()).isEqualTo(12);
    }

    /** It may be one that was lost with another leader. */
    @Test
    void anOldBatchThatIsNotCertainlyThereIsOutOfOrder() {
        for (int sequence = 1; sequence < 8; sequence++) {
            append(sequence, "value");
        }

        assertRefused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "append to orders-0: producer 42: epoch 3 must go on with sequence 8, but came with 0",
                () -> append(0, "lost"));
    }

    @Test
    void aRepeatedBatchKeepsTheTimeThatTheBrokerGaveIt() {
        LogConfig appendTime = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.LOG_APPEND_TIME);
        try (TestLog stamped = TestLog.opened(data.resolve("stamped"), appendTime)) {
            ByteBuffer batch = batch(ID, EPOCH, 0, 1, "a");
            stamped.log.append(batch.duplicate(), 0);
            long stampedMs = stamped.clock.millis();
            stamped.clock.advanceMs(5000);

            assertThat(stamped.log.append(batch, 0)).isEqualTo(new AppendResult(0, 0, stampedMs, true));
        }
    }

    @Test
    void aGapIsRefusedAndNothingIsWritten() {
        append(0, "a", "b");

        assertRefused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "append to orders-0: producer 42: epoch 3 must go on with sequence 2, but came with 3",
                () -> append(3, "d"));
        assertThat(append(2, "c").baseOffset()).isEqualTo(2);
        assertThat(Batches.values(readAll(test.log, 500))).containsExactly("a", "b", "c");
    }

    @Test
    void aProducerThatIsNotKnownMayBeginAnywhere() {
        assertThat(append(17, "a").baseOffset()).isZero();
        assertThat(append(18, "b").baseOffset()).isEqualTo(1);
    }

    @Test
    void aNewLeaderAsksForARetryWhileAnEarlierBatchCanStillCome() {
        test.log.replica().lead(1);
        test.clock.advanceMs(ProducerStates.RETRY_MS - 1);
        assertMustRetry(() -> append(17, "a"));
        test.clock.advanceMs(1);

        assertThat(test.log.append(batch(ID + 1, EPOCH, 17, 1, "x"), 1).baseOffset())
                .isZero();
        assertMustRetry(() -> append(18, "b"));
        assertThat(append(17, "a").baseOffset()).isEqualTo(1);
    }

    /** Any of the batches in flight may be lost at first. After that, the producer retries in order. */
    @ParameterizedTest
    @ValueSource(ints = {0, 17, Integer.MAX_VALUE - 1})
    void noBatchOfAnUnknownProducerOvertakesAnEarlierOne(int first) {
        for (int arriving = 0; arriving < 1 << ProducerState.REMEMBERED_BATCHES; arriving += 2) {
            ProducerStates states = new ProducerStates(
                    TestLog.PARTITION, Long.MAX_VALUE, ProducerStates.newBudget(), BrokerClock.system());
            states.expectRetries(0);
            for (int i = 1; i < ProducerState.REMEMBERED_BATCHES; i++) {
                int sequence = (first + 3 * i) & Integer.MAX_VALUE;
                if ((arriving >> i & 1) == 1) {
                    assertMustRetry(() -> states.check(batch(ID, EPOCH, sequence, 1, "a", "b", "c"), List.of(), 0));
                }
            }

            ByteBuffer earliest = batch(ID, EPOCH, first, 1, "a", "b", "c");
            if (first != 0) {
                assertMustRetry(() -> states.check(earliest, List.of(), 0));
                int second = (first + 3) & Integer.MAX_VALUE;
                assertMustRetry(() -> states.check(batch(ID, EPOCH, second, 1, "a"), List.of(), 0));
            }
            assertThat(states.check(earliest, List.of(), 0)).isEmpty();
        }
    }

    @Test
    void refusedProducersTakeRoomUntilTheyReturnOrCannotRetry() {
        Budget room = new Budget(50);
        ProducerStates states = with(0, room);
        states.expectRetries(0);
        for (int id = 0; id < 100; id++) {
            ByteBuffer later = batch(id, EPOCH, 5, 1, "a");
            assertMustRetry(() -> states.check(later, List.of(), 0));
        }
        assertThat(room.used()).isEqualTo(50);

        ByteBuffer retry = batch(0, EPOCH, 5, 1, "a");
        assertThat(states.check(retry, List.of(), 0)).isEmpty();
        states.appended(RecordBatch.at(retry, 0), 0);
        assertThat(room.used()).isEqualTo(50);

        states.forgetExpired(ProducerStates.RETRY_MS);
        assertThat(room.used()).isEqualTo(1);
    }

    @Test
    void anOlderEpochIsFencedAndANewerOneBeginsAtZero() {
        append(0, "a");

        assertRefused(
                ErrorCode.INVALID_PRODUCER_EPOCH,
                "append to orders-0: producer 42 comes with epoch 2, but epoch 3 has written already",
                () -> test.log.append(batch(ID, (short) 2, 1, 1, "x"), 0));
        assertRefused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "append to orders-0: producer 42: epoch 4 must go on with sequence 0, but came with 1",
                () -> test.log.append(batch(ID, (short) 4, 1, 1, "x"), 0));
        assertThat(test.log.append(batch(ID, (short) 4, 0, 1, "b"), 0).baseOffset())
                .isEqualTo(1);
    }

    @Test
    void sequencesGoOnAtZeroAfterTheGreatestNumber() {
        append(Integer.MAX_VALUE - 1, "a", "b", "c");

        assertThat(append(1, "d").baseOffset()).isEqualTo(3);
        assertThat(append(Integer.MAX_VALUE - 1, "a", "b", "c").duplicate()).isTrue();
    }

    @Test
    void severalBatchesOfOneAppendFollowEachOther() {
        ByteBuffer both = together(batch(ID, EPOCH, 0, 1, "a"), batch(ID, EPOCH, 1, 1, "b", "c"));

        assertThat(test.log.append(both.duplicate(), 0)).isEqualTo(new AppendResult(0, 2, -1, false));
        assertThat(test.log.append(both.duplicate(), 0)).isEqualTo(new AppendResult(0, 2, -1, true));
        assertRefused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                "append to orders-0: producer 42: epoch 3 must go on with sequence 4, but came with 5",
                () -> test.log.append(together(batch(ID, EPOCH, 3, 1, "d"), batch(ID, EPOCH, 5, 1, "f")), 0));
        assertThatThrownBy(() ->
                        test.log.append(together(batch(ID, EPOCH, 1, 1, "b", "c"), batch(ID, EPOCH, 3, 1, "d")), 0))
                .isInstanceOf(BrokerException.class);
        assertThat(test.log.logEndOffset()).isEqualTo(3);
    }

    @Test
    void aRefusedAppendTeachesNothing() {
        append(0, "a");
        test.disk.leaveRoomFor(10);
        assertThatThrownBy(() -> append(1, "b")).hasMessageContaining("No space left");
        test.disk.makeRoom();

        assertThat(append(1, "b")).isEqualTo(new AppendResult(1, 1, -1, false));
    }

    @Test
    void recoveryLearnsTheSequencesOfWhatItReads() {
        append(0, "a");
        append(1, "b");

        test.reopenAfterCrash();

        assertThat(append(0, "a")).isEqualTo(new AppendResult(0, 0, -1, true));
        assertThatThrownBy(() -> append(5, "f")).hasMessageContaining("must go on with sequence 2, but came with 5");
        assertThat(append(2, "c").baseOffset()).isEqualTo(2);
    }

    @Test
    void theProducerThatHasNotWrittenForTheLongestTimeIsForgottenFirst() {
        ProducerStates states =
                new ProducerStates(TestLog.PARTITION, Long.MAX_VALUE, ProducerStates.newBudget(), BrokerClock.system());
        states.appended(RecordBatch.at(Batches.transactional(30_000, 0, 0, "open transactions stay"), 0), 0);
        for (int id = 0; id < 20_000; id++) {
            states.appended(RecordBatch.at(batch(id, EPOCH, 0, 1, "a"), 0), id * 1000L);
        }

        assertThat(states.size()).isEqualTo(10_000);
        assertThat(states.check(batch(0, EPOCH, 0, 1, "a"), List.of(), 0)).isEmpty();
        assertThat(states.check(batch(19_999, EPOCH, 0, 1, "a"), List.of(), 0)).isPresent();
        assertThat(states.epochOf(30_000)).isZero();
    }

    private static ProducerStates with(int producers, Budget room) {
        ProducerStates states = new ProducerStates(TestLog.PARTITION, Long.MAX_VALUE, room, BrokerClock.system());
        for (int id = 0; id < producers; id++) {
            states.appended(RecordBatch.at(batch(id, EPOCH, 0, 1, "a"), 0), 0);
        }
        return states;
    }

    @Test
    void aNewProducerWaitsWhileAllKnownOnesMayStillRetryAndKeepsItsOrder() {
        ProducerStates states = with(20, new Budget(20));
        long later = ProducerStates.RETRY_MS;

        assertThatThrownBy(() -> states.check(batch(99, EPOCH, 0, 1, "a"), List.of(), later - 1))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.retriable()).isTrue())
                .hasMessageContaining("more heap");
        assertThat(states.check(batch(0, EPOCH, 0, 1, "a"), List.of(), later - 1))
                .as("a retry")
                .isPresent();

        assertThatThrownBy(() -> states.check(batch(99, EPOCH, 1, 1, "b"), List.of(), later))
                .hasMessageContaining("an earlier batch");
        assertThat(states.check(batch(99, EPOCH, 0, 1, "a"), List.of(), later)).isEmpty();
    }

    @Test
    void noBatchOvertakesARefusedOneHoweverManyProducersWait() {
        ProducerStates states = with(20, new Budget(20));
        long later = ProducerStates.RETRY_MS;
        for (int id = 100; id < 200; id++) {
            ByteBuffer first = batch(id, EPOCH, 0, 1, "a");
            assertThatThrownBy(() -> states.check(first, List.of(), later - 1)).hasMessageContaining("more heap");
        }

        assertThatThrownBy(() -> states.check(batch(100, EPOCH, 1, 1, "b"), List.of(), later))
                .hasMessageContaining("an earlier batch");
        assertThat(states.check(batch(100, EPOCH, 0, 1, "a"), List.of(), later)).isEmpty();
    }

    /** Serverless functions start a producer for each call. */
    @Test
    void onePartitionMayUseTheWholeBudgetForProducersThatMayStillRetry() {
        ProducerStates states = with(20_000, new Budget(30_000));

        assertThat(states.check(batch(99_999, EPOCH, 0, 1, "a"), List.of(), 0)).isEmpty();
        assertThat(states.check(batch(0, EPOCH, 0, 1, "a"), List.of(), 0))
                .as("a retry")
                .isPresent();
    }

    /** Its leader may have more room, and it may be the next leader. */
    @Test
    void aFollowerWithAFullBudgetStillRecognizesRetries() {
        ProducerStates follower = with(120, new Budget(100));

        assertThat(follower.check(batch(0, EPOCH, 0, 1, "a"), List.of(), 0)).isPresent();
    }

    /** Whoever writes to many partitions under many producer ids would fill the heap otherwise. */
    @Test
    void allLogsTogetherRememberALimitedNumberOfProducers() {
        Budget room = new Budget(100);
        ProducerStates first = new ProducerStates(TestLog.PARTITION, Long.MAX_VALUE, room, BrokerClock.system());
        ProducerStates second = new ProducerStates(TestLog.PARTITION, Long.MAX_VALUE, room, BrokerClock.system());
        for (int id = 0; id < 200; id++) {
            first.appended(RecordBatch.at(batch(id, EPOCH, 0, 1, "a"), 0), 0);
        }
        for (int id = 0; id < 200; id++) {
            second.appended(RecordBatch.at(batch(id, EPOCH, 0, 1, "a"), 0), 0);
        }
        first.appended(RecordBatch.at(batch(199, EPOCH, 1, 1, "b"), 0), 0);

        assertThat(first.size()).isEqualTo(125);
        assertThat(second.size()).isEqualTo(10);
        first.close();
        assertThat(room.isFull()).isFalse();
    }
}
