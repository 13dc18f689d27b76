package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.together;
import static io.minikafka.broker.log.Batches.transactional;
import static io.minikafka.broker.log.SourceBatches.at;
import static io.minikafka.broker.log.SourceBatches.emptied;
import static io.minikafka.broker.log.SourceBatches.marker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a mirror does with a log, and what is left of that after each kind of stop. */
final class MirroredLogTest {
    private static final long FAR = 9_000_000_000L;
    /** Each batch gets an entry in the indexes. The log must not stamp a copy with its own time. */
    private static final LogConfig CONFIG = new LogConfig(8192, 60_000, 1, 1 << 20, TimestampType.LOG_APPEND_TIME);

    enum Stop {
        NONE,
        KILL,
        KILL_AFTER_FLUSH,
        CLEAN
    }

    @TempDir
    private Path data;

    private TestLog test;

    @BeforeEach
    void open() {
        test = TestLog.opened(data, CONFIG);
        test.storage = task -> {}; // no flush follows a roll, so that recovery reads all
    }

    @AfterEach
    void close() {
        test.close();
    }

    private MirroredLog mirror() {
        test.log.refuseClients(Optional.of(() -> new BrokerException(ErrorCode.POLICY_VIOLATION, "mirrored")));
        return test.log.mirror(0);
    }

    private void stop(Stop how) throws IOException {
        if (how == Stop.KILL_AFTER_FLUSH) {
            test.log.flush();
        }
        if (how == Stop.CLEAN) {
            test.reopenAfterCleanStop();
        } else if (how != Stop.NONE) {
            test.reopenAfterCrash();
        }
        assertThat(test.log.hasLostRecords()).isFalse();
    }

    private void seal(boolean reset) {
        mirror().seal(reset);
        CompletableFuture<Void> sealed = test.log.durability().syncNow();
        test.flushThreads.run();
        assertThat(sealed).isCompleted();
        assertThat(test.log.durability().durableOffset()).isEqualTo(test.log.logEndOffset());
        test.log.refuseClients(Optional.empty());
    }

    private List<String> committed() {
        return test.committedFrom(test.log.logStartOffset()).stream()
                .flatMap(batch -> Batches.read(batch.slice()).stream())
                .map(record -> record.offset() + ":" + record.value())
                .toList();
    }

    private static void assertRefused(ErrorCode code, Runnable change) {
        assertThatThrownBy(change::run)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @ParameterizedTest
    @EnumSource
    void batchesKeepTheirOffsetsAndBytes(Stop how) throws IOException {
        ByteBuffer last = at(3_000_000, "d".repeat(20_000));
        long crc = RecordBatch.at(last, 0).crc();

        assertThat(mirror().append(together(at(2, "a", "b"), at(9, "c")))).isEqualTo(3);
        mirror().append(last);
        stop(how);

        assertThat(committed()).startsWith("2:a", "3:b", "9:c").hasSize(4);
        RecordBatch header = mirror().lastBatch().orElseThrow();
        assertThat(header.baseOffset()).isEqualTo(3_000_000);
        assertThat(header.crc()).isEqualTo(crc);
        assertThat(header.partitionLeaderEpoch()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aGapMayBeWiderThanASegment(Stop how) throws IOException {
        long edge = FAR + Integer.MAX_VALUE;
        mirror().append(together(at(FAR, "a"), at(edge, "b", "c"), at(edge + 2, "d")));
        mirror().append(at(3 * FAR, "e"));
        stop(how);

        assertThat(committed())
                .containsExactly(FAR + ":a", edge + ":b", (edge + 1) + ":c", (edge + 2) + ":d", 3 * FAR + ":e");
        assertRefused(ErrorCode.CORRUPT_MESSAGE, () -> mirror().append(at(1L << 50, "damaged offset")));
    }

    @Test
    void badBatchesLeaveTheLogAsItIs() {
        mirror().append(at(0, "a"));
        ByteBuffer damaged = at(2, "c");
        damaged.put(damaged.limit() - 2, (byte) 'x');
        ByteBuffer control = at(2, "no marker").putShort(RecordBatch.ATTRIBUTES_AT, (short) RecordBatch.CONTROL_BIT);
        RecordBatch.at(control, 0).setProducer(7, (short) 0, -1);

        assertRefused(ErrorCode.CORRUPT_MESSAGE, () -> mirror().append(together(at(1, "b"), damaged)));
        assertRefused(ErrorCode.CORRUPT_MESSAGE, () -> mirror().append(at(0, "a", "b")));
        assertRefused(ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT, () -> mirror().append(together(at(1, "b"), control)));
        assertRefused(ErrorCode.POLICY_VIOLATION, () -> test.log.append(Batches.batch(5, "of a client"), 0));
        assertThat(committed()).containsExactly("0:a");
    }

    @ParameterizedTest
    @EnumSource
    void aRestartForgetsRecordsAndOpenTransactions(Stop how) throws IOException {
        mirror().append(together(at(0, "old"), at(1, transactional(7, 0, 0, "never ended"))));
        test.log.flush();

        mirror().restartAt(FAR);
        stop(how);

        assertThat(test.log.logStartOffset()).isEqualTo(FAR);
        assertThat(mirror().lastBatch()).isEmpty();
        assertThat(test.files(".log")).hasSize(1);
        mirror().append(at(FAR + 3, "new"));
        stop(how);
        assertThat(committed()).containsExactly((FAR + 3) + ":new");
        assertThat(test.log.transactions().producers()).isEmpty();
    }

    @Test
    void aStartFinishesARestartThatACrashHasInterrupted() throws IOException {
        mirror().append(at(0, transactional(7, 0, 0, "never ended")));
        LogStart.store(test.files, test.folder, FAR);

        stop(Stop.KILL);

        mirror().append(at(FAR, "new"));
        assertThat(committed()).containsExactly(FAR + ":new");
    }

    @Test
    void nothingChangesOnceTheEpochIsOverOrTheTopicIsReleased() throws IOException {
        MirroredLog old = mirror();
        old.append(at(0, transactional(7, 0, 0, "open")));

        test.log.replica().follow();
        assertFenced(old);
        test.log.replica().lead(2);
        assertFenced(old);
        test.log.refuseClients(Optional.empty());
        assertFenced(test.log.mirror(2));

        stop(Stop.KILL);
        assertThat(Batches.values(Batches.readAll(test.log, 1000))).containsExactly("open");
        assertThat(test.log.logEndOffset()).isEqualTo(1);
    }

    private static void assertFenced(MirroredLog log) {
        assertRefused(ErrorCode.NOT_LEADER_OR_FOLLOWER, () -> log.append(at(5, "late")));
        assertRefused(ErrorCode.NOT_LEADER_OR_FOLLOWER, () -> log.restartAt(FAR));
        assertRefused(ErrorCode.NOT_LEADER_OR_FOLLOWER, () -> log.moveStart(1));
        assertRefused(ErrorCode.NOT_LEADER_OR_FOLLOWER, () -> log.seal(true));
    }

    @ParameterizedTest
    @EnumSource
    void transactionsMayLackTheirBeginningOrTheirRecords(Stop how) throws IOException {
        mirror().restartAt(100);
        mirror().append(together(
                marker(100, 6, 3, false),
                at(101, transactional(7, 3, 40, "rest of an aborted one")),
                at(102, transactional(8, 3, 40, "rest of a committed one")),
                marker(103, 7, 4, false),
                marker(104, 8, 4, true),
                emptied(at(110, transactional(9, 0, 0, "x", "y"))),
                marker(112, 9, 0, true),
                emptied(marker(120, 6, 5, false)),
                at(121, transactional(6, 5, 0, "whole")),
                marker(122, 6, 6, true)));
        stop(how);

        assertThat(committed()).containsExactly("102:rest of a committed one", "121:whole");
        assertThat(test.log.transactions().open()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void afterASealOurProducersAreNotTakenForThoseOfTheSource(Stop how) throws IOException {
        mirror().append(together(
                at(0, Batches.batch(6, (short) 0, 0, 5, "theirs")),
                at(1, transactional(7, 9, 0, "aborted")),
                marker(2, 7, 9, false)));
        test.log.flush(); // a snapshot has them
        mirror().append(at(3, transactional(7, 9, 1, "open")));

        mirror().seal(true);
        stop(how);
        seal(true);

        assertThat(test.log.logEndOffset()).as("one marker and one reset").isEqualTo(6);
        assertOwnProducersWrite(6);
        stop(how);
        assertThat(committed()).containsExactly("0:theirs", "6:ours", "7:ours, committed");
        assertThat(test.log.append(Batches.batch(6, (short) 0, 0, 5, "ours"), 0).baseOffset())
                .as("a retry")
                .isEqualTo(6);
    }

    /** With the ids of the source's, the same sequence, a lower epoch and a lower coordinator epoch. */
    private void assertOwnProducersWrite(long offset) {
        assertThat(test.log.append(Batches.batch(6, (short) 0, 0, 5, "ours"), 0).baseOffset())
                .isEqualTo(offset);
        test.appendTransactional(transactional(7, 0, 0, "ours, committed"), 2);
        assertThat(test.end(7, 1, true)).isEqualTo(offset + 3);
    }

    @Test
    void recoveryFindsAResetAmongBatchesWithoutTransactions() throws IOException {
        mirror().append(at(0, Batches.batch(6, (short) 0, 0, 5, "theirs")));
        test.log.flush();
        seal(true);

        stop(Stop.KILL);

        assertOwnProducersWrite(2);
    }

    @Test
    void aSealWritesNoMoreThanItHasTo() {
        seal(true);
        mirror().restartAt(FAR);
        seal(true);
        assertThat(test.log.logEndOffset()).isEqualTo(FAR);

        mirror().append(at(FAR, transactional(7, 9, 0, "open")));
        seal(false);
        seal(false);

        assertThat(test.log.logEndOffset()).isEqualTo(FAR + 2);
        assertThat(test.log.transactions().lastStableOffset(FAR + 2)).isEqualTo(FAR + 2);
        assertThat(committed()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLogWithoutProducerIdsGetsNoReset(Stop how) throws IOException {
        mirror().append(together(at(0, "a"), at(1, "b".repeat(9_000))));
        mirror().append(at(2, "c"));
        stop(how);

        seal(true);

        assertThat(test.log.logEndOffset()).isEqualTo(3);
    }

    @Test
    void producerIdsThatTheLogHasForgottenGetAResetToo() throws IOException {
        mirror().append(at(0, Batches.batch(6, (short) 0, 0, 5, "theirs")));
        test.clock.advanceMs(2 * test.producerIdExpiration.toMillis());
        mirror().append(at(1, "in the next segment"));
        test.log.flush();
        assertThat(test.log.transactions().producers()).isEmpty();

        seal(true);

        assertThat(test.log.logEndOffset()).isEqualTo(3);
    }

    @Test
    void aMirrorOfAPromotedMirrorForgetsTheProducersToo() throws IOException {
        mirror().append(together(at(0, Batches.batch(6, (short) 0, 0, 5, "theirs")), marker(1, 7, 9, true)));
        seal(true);
        byte[] all = FollowedLog.bytes(test.log, 0);
        test.close();
        test = TestLog.opened(data.resolve("next"), CONFIG);

        mirror().append(ByteBuffer.wrap(all));
        seal(false);

        assertOwnProducersWrite(3);
    }

    @Test
    void compactionKeepsTheResetForAReplicaThatIsBuiltLater() throws IOException {
        test.close();
        test = TestLog.opened(data, TestLog.SMALL.with(new CompactionConfig(0, 0, 0, Long.MAX_VALUE)));
        mirror().append(at(0, Keyed.batch(6, 0, 5, "a=theirs")));
        seal(true);
        test.log.append(Keyed.batch(5, "b=1"), 0);
        test.log.append(Keyed.batch(5, "b=2"), 0);
        test.roll();
        test.compact();
        assertThat(Keyed.texts(test.log)).containsExactly("0:a=theirs", "3:b=2");

        try (TestLog follower = TestLog.opened(data.resolve("follower"), test.config)) {
            FollowedLog.catchUp(test.log, follower, 1000);

            assertThat(follower.log.transactions().producers()).isEmpty();
        }
    }
}
