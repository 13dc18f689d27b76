package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.producer.ActiveProducer;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.log.segment.OpenTransactions;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions and their markers in a log. The producers 7 and 8 use transaction version 2 where nothing else is said. */
final class LogTransactionsTest {
    /** Segments of 1 KiB. */
    private static final LogConfig CONFIG = new LogConfig(1024, 600_000, 100, 1 << 20, TimestampType.CREATE_TIME);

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

    private AppendResult write(long producerId, int epoch, int sequence, String... values) {
        return test.appendTransactional(transactional(producerId, epoch, sequence, values), 2);
    }

    private long stableOffset() {
        return test.log.transactions().lastStableOffset(test.log.logEndOffset());
    }

    private List<String> committedFrom(long offset) {
        return test.committedFrom(offset).stream()
                .flatMap(batch -> Batches.values(Batches.read(batch.slice())).stream())
                .toList();
    }

    private void assertRefused(ErrorCode code, Runnable call) {
        long end = test.log.logEndOffset();
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
        assertThat(test.log.logEndOffset()).isEqualTo(end);
    }

    @Test
    void committedReadersStopBeforeTheFirstOpenTransaction() {
        assertThat(stableOffset()).isZero();
        write(7, 0, 0, "a");
        assertThat(stableOffset()).isZero();
        assertThat(committedFrom(0)).isEmpty();
        test.log.append(batch(5, "plain"), 0);
        write(8, 0, 0, "b", "c");

        test.end(7, 1, true);

        assertThat(stableOffset()).isEqualTo(2);
        assertThat(committedFrom(0)).containsExactly("a", "plain");
        test.end(8, 1, true);
        assertThat(stableOffset()).isEqualTo(test.log.logEndOffset()).isEqualTo(6);
        assertThat(committedFrom(0)).containsExactly("a", "plain", "b", "c");
        assertThat(test.log.transactions().open()).isEmpty();
        assertThat(test.log.view().open()).isSameAs(OpenTransactions.NONE);
    }

    @Test
    void aRegionEndsAfterAThousandAbortedTransactionsAndTheNextOneHasTheRest(@TempDir Path other) {
        test.close();
        test = TestLog.opened(other, new LogConfig(1 << 20, 600_000, 100, 1 << 20, TimestampType.CREATE_TIME));
        write(8, 0, 0, "aborted last");
        for (int i = 0; i < 2500; i++) {
            write(7, i, 0, "aborted");
            test.end(7, i + 1, false);
            test.log.append(batch(5, "plain"), 0);
        }
        test.end(8, 1, false);

        try (LogRegion first = test.log.read(0, 1 << 20, test.log.logEndOffset(), IsolationLevel.READ_COMMITTED)) {
            assertThat(first.offsetCount()).isEqualTo(3000);
            assertThat(first.abortedTransactions()).hasSize(1001);
        }
        assertThat(TestLog.readCommitted(test.log, 0, 1 << 20)).hasSize(2500).noneMatch(RecordBatch::isTransactional);
    }

    @Test
    void aRegionNamesTheAbortedTransactionsThatItHasEvenIfTheirMarkersAreInLaterSegments() throws IOException {
        write(7, 0, 0, "aborted");
        write(8, 0, 0, "committed");
        for (int i = 0; i < 10; i++) {
            test.log.append(batch(5, "plain" + i + "x".repeat(200)), 0);
        }
        write(7, 0, 1, "aborted too");
        test.end(7, 1, false);
        test.end(8, 1, true);
        write(7, 1, 0, "next");
        test.end(7, 2, true);

        assertThat(test.log.segmentCount()).isGreaterThan(2);
        assertThat(test.files(".txnindex")).isEmpty(); // until the next flush
        List<String> committed = committedFrom(0);
        assertThat(committed)
                .startsWith("committed")
                .endsWith("next")
                .hasSize(12)
                .noneMatch(value -> value.startsWith("aborted"));
        try (LogRegion region = test.log.read(1, 1, test.log.logEndOffset(), IsolationLevel.READ_COMMITTED)) {
            assertThat(region.abortedTransactions()).singleElement().satisfies(aborted -> {
                assertThat(aborted.producerId).isEqualTo(7);
                assertThat(aborted.firstOffset).isZero();
            });
        }
        try (LogRegion region = test.log.read(14, 1, test.log.logEndOffset(), IsolationLevel.READ_COMMITTED)) {
            assertThat(region.abortedTransactions()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aBatchCannotBeginATransactionThatHasEndedSinceItsGuard(int version) {
        int markerEpoch = version - 1;
        Optional<TransactionGuard> guard = test.log.transactions().guard(7, (short) 0, version);
        TransactionMarker abort = new TransactionMarker(7, (short) markerEpoch, false, 0, version);

        assertThat(test.log.transactions().append(abort, 0)).isZero(); // nothing is open, so nothing is written

        assertRefused(
                version == 1 ? ErrorCode.CONCURRENT_TRANSACTIONS : ErrorCode.INVALID_PRODUCER_EPOCH,
                () -> test.log.append(
                        transactional(7, 0, 0, "late"), 0, guard.stream().toList()));
        write(7, markerEpoch, 0, "next");
        assertThat(test.log.transactions().guard(7, (short) markerEpoch, version))
                .isEmpty();
    }

    @Test
    void aBatchWithoutGuardCannotBeginATransaction() {
        assertRefused(ErrorCode.CONCURRENT_TRANSACTIONS, () -> test.log.append(transactional(7, 0, 0, "a"), 0));
        write(7, 0, 0, "a");
        test.log.append(transactional(7, 0, 1, "b"), 0);
        assertRefused(ErrorCode.INVALID_TXN_STATE, () -> test.log.append(batch(7, (short) 0, 2, 5, "plain"), 0));
        assertRefused(ErrorCode.CONCURRENT_TRANSACTIONS, () -> write(7, 1, 0, "next"));
    }

    @Test
    void aMarkerBeforeAForgottenProducerStillCounts() {
        test.producerIdExpiration = Duration.ofMillis(100);
        test.reopenAfterCrash();
        Optional<TransactionGuard> guard = test.log.transactions().guard(7, (short) 0, 1);
        test.log.transactions().append(new TransactionMarker(7, (short) 0, false, 0, 1), 0);
        test.clock.advanceMs(200);

        assertRefused(
                ErrorCode.CONCURRENT_TRANSACTIONS,
                () -> test.log.append(
                        transactional(7, 0, 0, "late"), 0, guard.stream().toList()));
    }

    @Test
    void aProducerWithAnOpenTransactionDoesNotExpire() throws IOException {
        test.producerIdExpiration = Duration.ofMillis(100);
        test.reopenAfterCrash();
        write(7, 0, 0, "a");
        test.clock.advanceMs(200);
        test.log.flush();

        assertThat(write(7, 0, 0, "a").duplicate()).isTrue();
        assertThat(test.log.transactions().producers()).hasSize(1);
    }

    @Test
    void aRepeatedMarkerDoesNotEndTheNextTransaction() {
        write(7, 0, 0, "a");
        long end = test.end(7, 1, true);

        assertThat(test.end(7, 1, true)).isEqualTo(end);
        write(7, 1, 0, "next");

        assertRefused(ErrorCode.INVALID_PRODUCER_EPOCH, () -> test.end(7, 1, true));
        assertThat(test.log.transactions().open())
                .containsExactly(new OpenTransaction(7, (short) 1, end, test.clock.millis()));
        assertRefused(
                ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                () -> test.log.transactions().append(new TransactionMarker(7, (short) 2, true, -1, 2), 0));
    }

    /** The copy of a running broker can have a partition from before an abort, and its coordinator from after the next commit. */
    @Test
    void theCommitOfALaterTransactionDoesNotCommitOneThatHasLostItsMarker() {
        write(7, 0, 0, "aborted");

        assertRefused(ErrorCode.INVALID_PRODUCER_EPOCH, () -> test.end(7, 2, true));

        assertThat(stableOffset()).isZero();
        test.end(7, 1, false);
        assertThat(committedFrom(0)).isEmpty();
    }

    @Test
    void withVersionOneTheSameEpochGoesOn() {
        test.appendTransactional(transactional(7, 0, 0, "a", "b"), 1);
        test.log.transactions().append(new TransactionMarker(7, (short) 0, true, 0, 1), 0);

        test.appendTransactional(transactional(7, 0, 2, "c"), 1);

        assertThat(test.log.transactions().open()).hasSize(1);
        assertThat(test.appendTransactional(transactional(7, 0, 0, "a", "b"), 1).duplicate())
                .isTrue();
    }

    @Test
    void aTransactionOfVersionTwoBeginsWithSequenceZero() {
        assertRefused(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, () -> write(7, 4, 1, "lost its first batch"));
        assertRefused(
                ErrorCode.LEADER_NOT_AVAILABLE, () -> test.appendTransactional(transactional(8, 4, 1, "retry"), 1));
        test.appendTransactional(transactional(8, 4, 1, "an old client goes on"), 1);
        write(7, 4, 0, "a");
        test.end(7, 5, true);
        assertRefused(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, () -> write(7, 5, 1, "a"));
    }

    @ParameterizedTest
    @EnumSource
    void transactionsAreKnownAfterARestart(LastStop how) throws IOException {
        restartsWithTransactions(how, true);
    }

    @Test
    void transactionsAreReadFromTheLogIfThereIsNoSnapshot() throws IOException {
        restartsWithTransactions(LastStop.UNCLEAN, false);
    }

    private void restartsWithTransactions(LastStop how, boolean snapshots) throws IOException {
        for (int i = 0; i < 20; i++) {
            write(7, i, 0, "aborted" + "x".repeat(i * 20));
            write(8, i, 0, "committed" + i);
            test.end(7, i + 1, false);
            test.end(8, i + 1, true);
            if (i == 12) {
                test.log.flush();
            }
        }
        write(9, 3, 0, "open");
        write(8, 20, 0, "open, too");
        List<ActiveProducer> producers = test.log.transactions().producers();
        List<String> committed = committedFrom(0);
        List<AbortedEntry> aborted =
                TransactionIndex.find(test.log.view(), 0, 1000).orElseThrow();
        long stable = stableOffset();

        if (!snapshots) {
            test.log.flush();
            for (Path snapshot : test.files(".snapshot")) {
                Files.delete(snapshot);
            }
        }
        if (how == LastStop.CLEAN) {
            test.reopenAfterCleanStop();
        } else {
            test.reopenAfterCrash();
        }

        assertThat(stableOffset()).isEqualTo(stable);
        assertThat(committedFrom(0)).isEqualTo(committed).hasSize(20);
        assertThat(TransactionIndex.find(test.log.view(), 0, 1000).orElseThrow())
                .isEqualTo(aborted)
                .hasSize(20);
        assertThat(test.log.transactions().producers())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("lastBatchTimestamp") // not in a snapshot
                .containsExactlyElementsOf(producers);
        assertThat(test.log.transactions().open())
                .extracting(OpenTransaction::producerId)
                .containsExactly(9L, 8L);
        assertRefused(ErrorCode.INVALID_PRODUCER_EPOCH, () -> write(7, 19, 0, "late"));
        test.end(9, 4, true);
        test.end(8, 21, true);
        assertThat(committedFrom(0)).hasSize(22);
    }

    @Test
    void segmentsThatWereSetAsideAndBroughtBackKeepTheirAbortedTransactions() throws IOException {
        for (int i = 0; i < 20; i++) {
            write(7, i, 0, "aborted" + "x".repeat(100));
            test.end(7, i + 1, false);
            test.log.append(batch(5, "plain" + i), 0);
        }
        test.log.flush();
        test.log.close();
        Path second = test.files(".log").get(1);
        Path secondIndex = test.files(".txnindex").get(1);
        Path backup = Files.move(second, data.resolve("backup"));
        Path backupIndex = Files.move(secondIndex, data.resolve("backup-index"));
        test.open(LastStop.UNCLEAN, 0);
        assertThat(committedFrom(0)).hasSizeLessThan(10);
        test.log.flush();
        test.log.close();

        Files.move(backup, second, StandardCopyOption.REPLACE_EXISTING);
        Files.move(backupIndex, secondIndex);
        for (Path file : test.files(SegmentFiles.SET_ASIDE)) {
            Files.move(file, Path.of(file.toString().replace(SegmentFiles.SET_ASIDE, SegmentFiles.LOG)));
        }
        test.open(LastStop.UNCLEAN, test.log.recoveryPoint());

        assertThat(committedFrom(0)).hasSize(20).allMatch(value -> value.startsWith("plain"));
    }

    @Test
    void anAbortThatAPowerCutHasTakenHidesNoCommittedRecords() throws IOException {
        write(7, 0, 0, "committed");
        test.log.append(batch(5, "x".repeat(900)), 0); // fills the second segment, so the marker is in the third
        test.end(7, 1, false);
        test.log.flush();
        test.log.close();
        assertThat(test.files(".log")).hasSize(3);
        Files.write(test.lastFile(".log"), new byte[0]);
        Files.delete(test.files(".log").get(1));
        test.open(LastStop.UNCLEAN, 0);

        test.end(7, 1, true);
        test.log.append(batch(5, "plain"), 0);
        test.log.flush();
        test.log.close();
        test.open(LastStop.CLEAN, test.log.recoveryPoint());

        assertThat(committedFrom(0)).containsExactly("committed", "plain");
    }

    @Test
    void deletedRecordsDoNotHoldBackCommittedReaders() {
        write(7, 0, 0, "a", "b");
        test.log.append(batch(5, "plain"), 0);

        test.log.deleteRecordsBefore(2);

        assertThat(stableOffset()).isEqualTo(2);
        test.end(7, 1, false);
        assertThat(committedFrom(2)).containsExactly("plain");
    }

    @Test
    void markersHaveNoTimeAndAreNotFoundByIt() {
        write(7, 0, 0, "a");
        test.end(7, 1, true);

        assertThat(test.log.offsetForTimestamp(6, test.log.logEndOffset())).isEmpty();
        assertThat(test.log.activeTimestamp()).isEqualTo(5);
    }

    @Test
    void withPolicyCommitAMarkerCountsWhenItIsOnTheDisk() throws IOException {
        test.log.reconfigure(CONFIG.with(new FlushConfig(FlushPolicy.COMMIT, 1000, 1)));
        write(7, 0, 0, "a");
        test.log.flush();
        test.end(7, 1, true);

        assertThat(test.log
                        .transactions()
                        .lastStableOffset(test.log.durability().durableOffset()))
                .isZero();
        test.log.flush();
        assertThat(test.log
                        .transactions()
                        .lastStableOffset(test.log.durability().durableOffset()))
                .isEqualTo(2);
        test.log.append(batch(5, "plain"), 0);
        assertThat(test.log.view().open()).isSameAs(OpenTransactions.NONE);
    }

    @Test
    void aFullDiskLeavesTheTransactionOpen() {
        write(7, 0, 0, "a");
        test.disk.leaveRoomFor(10);

        assertRefused(ErrorCode.KAFKA_STORAGE_ERROR, () -> test.end(7, 1, false));

        test.disk.makeRoom();
        assertThat(stableOffset()).isZero();
        test.end(7, 1, false);
        assertThat(stableOffset()).isEqualTo(2);
        assertThat(committedFrom(0)).isEmpty();
    }

    @Test
    void readersAreRefusedWhileTheTransactionsAreStillBeingRead() throws IOException {
        List<Runnable> tasks = new ArrayList<>();
        ByteBuffer large = transactional(7, 0, 0, "x".repeat(17 << 20));
        test.appendTransactional(large, 2);
        test.log.close();
        test.storage = tasks::add;
        test.open(LastStop.UNCLEAN, 0);

        assertRefused(ErrorCode.LEADER_NOT_AVAILABLE, () -> committedFrom(0));
        assertRefused(ErrorCode.LEADER_NOT_AVAILABLE, () -> test.end(7, 1, false));
        assertThat(stableOffset()).isZero();

        tasks.forEach(Runnable::run);
        test.end(7, 1, false);
        assertThat(committedFrom(0)).isEmpty();
        assertThat(stableOffset()).isEqualTo(2);
    }
}
