package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.batchOf;
import static io.minikafka.broker.log.Batches.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a follower does with its log: append what the leader sends, truncate, and begin anew. */
final class ReplicaTest {
    private static final LogConfig CONFIG = new LogConfig(2048, 600_000, 100, 1 << 20, TimestampType.CREATE_TIME);

    @TempDir
    private Path data;

    private TestLog test;

    @BeforeEach
    void open() {
        test = TestLog.opened(data, CONFIG);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private static ByteBuffer sent(long offset, int leaderEpoch, ByteBuffer batch) {
        RecordBatch.at(batch, 0).assign(offset, leaderEpoch);
        return batch;
    }

    private void append(long offset, int leaderEpoch, String... values) {
        test.log.replica().append(sent(offset, leaderEpoch, batch(5, values)));
    }

    private List<String> values() {
        return Batches.values(Batches.readAll(test.log, 500));
    }

    private void assertRefused(ByteBuffer batches, String why) {
        long end = test.log.logEndOffset();
        assertThatThrownBy(() -> test.log.replica().append(batches))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_MESSAGE))
                .hasMessageContaining(why);
        assertThat(test.log.logEndOffset()).isEqualTo(end);
    }

    @Test
    void aFollowerKeepsTheBytesOfItsLeader() {
        ByteBuffer batches = Batches.together(
                sent(0, 3, batch(5, "a", "b")), sent(2, 3, transactional(7, 0, 0, "c")), sent(3, 4, batch(6, "d")));
        byte[] before = new byte[batches.remaining()];
        batches.duplicate().get(before);

        test.log.replica().append(batches);

        assertThat(FollowedLog.bytes(test.log, 0)).isEqualTo(before);
        assertThat(test.log.epochs().latest()).isEqualTo(4);
        assertThat(test.log.transactions().open())
                .singleElement()
                .satisfies(open -> assertThat(open.firstOffset()).isEqualTo(2));
    }

    @Test
    void batchesThatDoNotFollowAreRefused() {
        append(0, 3, "a", "b");
        ByteBuffer damaged = sent(2, 3, batch(5, "c"));
        damaged.put(damaged.limit() - 1, (byte) 77);

        assertRefused(damaged, "CRC");
        assertRefused(sent(1, 3, batch(5, "c")), "the next offset is 2");
        assertRefused(sent(2, 2, batch(5, "c")), "leader epoch 2 follows epoch 3");
        assertRefused(
                Batches.together(sent(2, 5, batch(5, "c")), sent(3, 4, batch(5, "d"))),
                "leader epoch 4 follows epoch 5");
        assertRefused(sent(2, 3, batch(5, "c")).limit(60), "claims");
    }

    @Test
    void gapsOfACompactedLeaderSurviveACrash() {
        append(0, 0, "a");
        append(10, 0, "b");
        append(20, 0, "c");

        test.reopenAfterCrash();

        assertThat(test.log.logEndOffset()).isEqualTo(21);
        assertThat(values()).containsExactly("a", "b", "c");
        assertThat(Batches.values(Batches.read(test.log, 5, 1))).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 7, 8, 12, 13, 19, 20})
    void aLogCanBeCutAnywhere(int offset) throws IOException {
        for (int i = 0; i < 20; i++) {
            append(i, i / 4, "v" + i + "x".repeat(300));
        }
        assertThat(test.log.segmentCount()).isGreaterThan(3);

        test.cutTo(offset);

        assertThat(test.log.logEndOffset()).isEqualTo(offset);
        assertThat(values()).hasSize(offset);
        assertThat(test.log.epochs().latest()).isEqualTo(offset == 0 ? -1 : (offset - 1) / 4);
        append(offset, 9, "new");
        test.reopenAfterCrash();
        assertThat(values()).hasSize(offset + 1).endsWith("new");
    }

    @Test
    void aCutInsideABatchOrAGapRemovesWholeBatches() throws IOException {
        append(0, 0, "a", "b");
        append(10, 0, "c", "d", "e");
        append(20, 0, "f");

        test.cutTo(15);
        assertThat(test.log.logEndOffset()).isEqualTo(13);
        test.cutTo(11);
        assertThat(test.log.logEndOffset()).isEqualTo(2);

        assertThat(values()).containsExactly("a", "b");
    }

    @Test
    void anAbortedTransactionIsOpenAgainWithoutItsMarker() throws IOException {
        test.appendTransactional(transactional(7, 0, 0, "a"), 2);
        test.log.flush();
        long marker = test.log.logEndOffset();
        test.end(7, 1, false);
        test.log.flush();
        assertThat(test.files(".txnindex")).isNotEmpty();

        test.cutTo(marker);

        assertThat(test.log.transactions().lastStableOffset(marker)).isZero();
        assertThat(test.log.transactions().producers()).singleElement().satisfies(producer -> {
            assertThat(producer.openFrom()).isZero();
            assertThat(producer.producerEpoch()).isZero();
        });
        test.end(7, 1, true);
        assertThat(test.committedFrom(0)).hasSize(1);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void regionsInUseKeepTheirBytesWhenOthersTakeTheirPlace() throws IOException {
        append(0, 0, "a");
        append(1, 0, "old".repeat(50));
        append(2, 0, "old too");
        PartitionLog before = test.log;
        try (LogRegion region = before.read(1, 10_000, 3)) {
            byte[] bytes = region.readFully().array();

            test.cutTo(1);
            append(1, 1, "b", "c");
            append(3, 1, "new".repeat(70));

            assertThat(region.readFully().array()).isEqualTo(bytes);
            assertThat(Batches.values(Batches.read(region.readFully()))).containsExactly("old".repeat(50), "old too");
        }
        assertThat(Batches.values(Batches.read(test.log, 1, 10_000))).containsExactly("b", "c", "new".repeat(70));
        assertThatThrownBy(() -> before.read(1, 10_000, 3))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    @Test
    void aReaderThatGoesOnAfterACutLandsOnABatch() throws IOException {
        test.log.replica().append(sent(0, 0, batchOf(100, 5)));
        test.log.replica().append(sent(1, 0, batchOf(300, 5)));
        try (LogRegion region = test.log.read(1, 300, 2)) { // the next read is expected at offset 2, position 400
            assertThat(region.sizeInBytes()).isEqualTo(300);
        }

        test.cutTo(1);
        test.log.replica().append(sent(1, 1, batchOf(200, 5)));
        test.log.replica().append(sent(2, 1, batchOf(500, 5)));

        try (LogRegion region = test.log.read(2, 1000, 3)) {
            assertThat(RecordBatch.at(region.readFully(), 0).baseOffset()).isEqualTo(2);
        }
    }

    @Test
    void nobodyIsToldThatRemovedRecordsAreOnTheDisk() throws IOException {
        test.log.reconfigure(CONFIG.with(new FlushConfig(FlushPolicy.COMMIT, 1, 1000)));
        append(0, 0, "a");
        append(1, 0, "b");
        CompletableFuture<Void> removed = test.log.durability().whenDurable(2);

        test.cutTo(1);
        test.flushThreads.run();

        assertThat(removed)
                .isCompletedExceptionally()
                .failsWithin(java.time.Duration.ZERO)
                .withThrowableOfType(java.util.concurrent.ExecutionException.class)
                .withCauseInstanceOf(BrokerException.class)
                .withMessageContaining("is closed");
        append(1, 1, "c");
        assertThat(test.log.durability().durableOffset()).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2, 3, 50})
    void aLogBeginsAnewWhereTheLeadersBegins(long offset) throws IOException {
        append(0, 2, "a", "b");
        append(2, 2, "c");

        test.restartAt(offset);
        test.reopenAfterCrash();

        assertThat(test.log.logStartOffset()).isEqualTo(offset);
        assertThat(test.log.logEndOffset()).isEqualTo(offset);
        assertThat(test.log.epochs().latest()).isEqualTo(-1);
        append(offset, 1, "d");
        assertThat(values()).containsExactly("d");
    }

    @Test
    void theEpochBeforeANewLogSurvivesACrash() throws IOException {
        append(0, 9, "of another history");
        test.log.flush();

        test.restartAt(50, 3);
        append(50, 4, "a");
        test.reopenAfterCrash();

        assertThat(test.log.epochs().at(0)).isEqualTo(-1);
        assertThat(test.log.epochs().at(49)).isEqualTo(3);
        assertThat(test.log.epochs().at(50)).isEqualTo(4);
    }

    @Test
    void theEpochsOfDeletedRecordsSurviveACrashBeforeTheRecoveryPointIsStored() throws IOException {
        append(0, 1, "a");
        append(1, 2, "b");
        test.log.deleteRecordsBefore(2);
        test.log.close();

        test.open(LastStop.UNCLEAN, 0);

        assertThat(test.log.epochs().endOf(1)).isEqualTo(new EpochEnd(1, 1));
        assertThat(test.log.epochs().at(1)).isEqualTo(2);
    }
}
