package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.disk.Checkpoints;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.log.CopyGoal;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LogCleanerTest extends LogCleanerTestBase {
    @Test
    void aLogThatIsDueIsCompactedAndTheCheckpointSaysUpToWhere() throws IOException {
        PartitionLog log = open(ORDERS, COMPACTED);
        open(EVENTS, COMPACTED);
        fill(log, 10);
        logs.checkpoint();

        clock.advance(BACKOFF.multipliedBy(2));

        assertThat(Keyed.texts(log)).hasSize(2).first().isEqualTo("18:a=9");
        assertThat(checkpoint()).isEqualTo(Checkpoints.of("orders 0 20"));
        assertThat(cleaner.statuses())
                .containsExactlyInAnyOrder(
                        new CompactionStatus(ORDERS, 20, 0, 0, Optional.empty()),
                        new CompactionStatus(EVENTS, 0, 0, 0, Optional.empty()));
        assertThat(cleaner.running()).isEmpty();
    }

    private void compactMore(PartitionLog log) {
        fill(log, 10);
        logs.checkpoint();
        clock.advance(BACKOFF.multipliedBy(2));
    }

    @Test
    void anExpiredTombstoneWaitsForTheOtherReplicas() {
        PartitionLog log = open(ORDERS, COMPACTED);
        log.append(Keyed.batch(0, "deleted"), 0);
        compactMore(log);
        othersHaveCompacted = CompletableFuture.completedFuture(false);
        compactMore(log);
        assertThat(Keyed.texts(log)).hasSize(3).first().asString().contains("deleted");

        othersHaveCompacted = new CompletableFuture<>();
        compactMore(log);
        assertThat(Keyed.texts(log)).hasSize(23);
        othersHaveCompacted.complete(true);
        clock.advance(BACKOFF);

        assertThat(Keyed.texts(log)).hasSize(2).first().isEqualTo("59:a=9");
    }

    @Test
    void aLogThatIsNotDueIsNotCompacted() throws IOException {
        PartitionLog plain = open(ORDERS, PLAIN);
        PartitionLog halfClean = open(EVENTS, COMPACTED);
        fill(plain, 10);
        halfClean.append(Keyed.batch(1, "large=" + "v".repeat(5000)), 0);
        fill(halfClean, 10);
        logs.checkpoint();
        clock.advance(BACKOFF);
        fill(halfClean, 3);
        logs.checkpoint();
        List<String> before = Keyed.texts(halfClean);

        clock.advance(BACKOFF);

        assertThat(Keyed.readAll(plain)).hasSize(20);
        assertThat(Keyed.texts(halfClean)).isEqualTo(before);
        assertThat(cleaner.statuses()).singleElement().satisfies(status -> {
            assertThat(status.cleanedUpTo()).isEqualTo(21);
            assertThat(status.dirtyBytes()).isPositive();
            assertThat(status.dirtyRatio()).isBetween(0.05, 0.2);
        });
    }

    @Test
    void recordsAfterTheStoredRecoveryPointOrHighWatermarkAreNotCompacted() {
        storageThreadRuns = false; // or it would flush what a roll has ended
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 10);

        clock.advance(BACKOFF);
        assertThat(Keyed.readAll(log)).hasSize(20);

        logs.checkpoint();
        highWatermarks.put(ORDERS, 19L);
        clock.advance(BACKOFF);
        assertThat(Keyed.readAll(log)).hasSize(20);

        highWatermarks.put(ORDERS, 20L);
        clock.advance(BACKOFF);
        assertThat(Keyed.readAll(log)).hasSize(2);
    }

    @Test
    void theDirtiestLogComesFirst() {
        PartitionLog half = open(ORDERS, COMPACTED);
        PartitionLog whole = open(EVENTS, COMPACTED);
        half.append(Keyed.batch(1, "large=" + "v".repeat(2000)), 0);
        fill(half, 10);
        logs.checkpoint();
        clock.advance(BACKOFF);
        fill(half, 20);
        fill(whole, 10);
        logs.checkpoint();

        clock.runNextTimer();

        assertThat(Keyed.readAll(whole)).hasSize(2);
        assertThat(Keyed.readAll(half)).hasSize(43);
        clock.runNextTimer();
        assertThat(Keyed.readAll(half)).hasSize(3);
    }

    @Test
    void aRestartGoesOnWhereTheCheckpointSays() throws IOException {
        fill(open(ORDERS, COMPACTED), 10);
        logs.checkpoint();
        clock.advance(BACKOFF);
        logs.closeCleanly();
        folder.close();
        start();
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 1);
        logs.checkpoint();

        clock.advance(BACKOFF);

        assertThat(Keyed.texts(log)).containsExactly("20:a=0", "21:b=" + "v".repeat(200));
        assertThat(checkpoint()).isEqualTo(Checkpoints.of("orders 0 22"));
    }

    @Test
    void aCheckpointThatCannotBeReadCostsAPassAndNoRecord() throws IOException {
        fill(open(ORDERS, COMPACTED), 10);
        logs.checkpoint();
        clock.advance(BACKOFF);
        crash();
        Files.writeString(data.resolve("cleaner-offset-checkpoint"), "0\n1\norders zero 20\n");
        Files.delete(data.resolve("recovery-point-offset-checkpoint"));
        start();
        PartitionLog log = open(ORDERS, PLAIN); // even if it is not compacted any more, its gaps are no damage

        assertThat(Keyed.readAll(log)).hasSize(2);
        assertThat(log.logEndOffset()).isEqualTo(20);
        log.close();
    }

    @Test
    void readsAndWritesNoMoreThanTheThrottleAllows() {
        crash();
        ioBytesPerSecond = 1 << 20;
        start();
        PartitionLog log = open(ORDERS, COMPACTED);
        for (int segment = 0; segment < 2; segment++) {
            for (int i = 0; i < 30; i++) {
                log.append(Keyed.batch(i, "k" + i + "=" + "v".repeat(100_000)), 0);
            }
            roll(log);
        }
        logs.checkpoint();
        clock.advance(BACKOFF);
        long readSoFar = disk.bytesRead();

        clock.advance(Duration.ofSeconds(5));
        long inFiveSeconds = disk.bytesRead() - readSoFar;
        assertThat(cleaner.running()).contains(ORDERS);
        clock.advance(Duration.ofSeconds(20));

        assertThat(inFiveSeconds).isBetween(3L << 20, 6L << 20);
        assertThat(cleaner.running()).isEmpty();
        assertThat(Keyed.stored(log, 0, 1 << 20)).hasSize(30);
    }

    @Test
    void memoryForKeysIsTakenOnlyWhileThereIsSomethingToCompact() {
        PartitionLog log = open(ORDERS, COMPACTED);
        clock.advance(BACKOFF);
        assertThat(cleaner.bufferBytes()).isZero();
        fill(log, 10);
        logs.checkpoint();

        clock.runNextTimer();
        long during = cleaner.bufferBytes();
        clock.advance(BACKOFF);

        assertThat(during).isEqualTo(64 << 10);
        assertThat(cleaner.bufferBytes()).isZero();
        assertThat(Keyed.readAll(log)).hasSize(2);
    }

    @Test
    void aLogThatIsDeletedInTheMiddleOfAPassLeavesNothingToItsSuccessor() throws IOException {
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 10);
        logs.checkpoint();
        clock.advance(BACKOFF);
        fill(log, 10_000);
        logs.checkpoint();
        clock.runNextTimer();
        assertThat(cleaner.running()).contains(ORDERS);

        logs.deleteLog(ORDERS);
        PartitionLog successor = open(ORDERS, COMPACTED);
        successor.append(Keyed.batch(1, "a=1", "a=2"), 0);
        try (CapturedLog said = new CapturedLog()) {
            clock.advance(BACKOFF.multipliedBy(3));
            assertThat(said.warnings()).isEmpty();
        }

        assertThat(Keyed.readAll(successor)).hasSize(2);
        assertThat(checkpoint()).isEqualTo("0\n0\n");
        assertThat(cleaner.running()).isEmpty();
        roll(successor);
        logs.checkpoint();
        clock.advance(BACKOFF);
        assertThat(Keyed.texts(successor)).containsExactly("1:a=2");
    }

    @Test
    void aLogThatIsReplacedAtTheEndOfAPassLeavesNoOffsetToItsSuccessor() {
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 10);
        logs.checkpoint();
        Segment uncompacted = log.view().segment(0);
        disk.onForce(path -> {
            if (log.view().segment(0) != uncompacted) {
                disk.onForce(later -> {});
                logs.setAside(ORDERS, TOPIC_ID, new CopyGoal(0, -1));
            }
        });

        clock.advance(BACKOFF.multipliedBy(2));

        assertThat(log.isClosed()).isTrue();
        assertThat(logs.cleanerOffsets().cleanedUpTo(ORDERS)).isZero();
    }

    @Test
    void aStopDuringAPassLeavesTheLogUnchanged() throws IOException {
        PartitionLog log = open(ORDERS, COMPACTED);
        for (int i = 0; i < 30; i++) {
            log.append(Keyed.batch(i, "k" + (i / 2) + "=" + "v".repeat(100_000)), 0);
        }
        roll(log);
        logs.checkpoint();
        while (!Files.exists(data.resolve("orders-0").resolve("00000000000000000000.log.cleaned"))) {
            clock.runNextTimer();
        }

        cleaner.stop();
        clock.advance(BACKOFF.multipliedBy(2));

        assertThat(cleaner.running()).isEmpty();
        assertThat(cleaner.bufferBytes()).isZero();
        assertThat(Files.exists(data.resolve("orders-0").resolve("00000000000000000000.log.cleaned")))
                .isFalse();
        assertThat(Keyed.stored(log, 0, 1 << 20)).hasSize(30);
    }

    @Test
    void retentionBetweenTwoStepsRestartsThePass() throws IOException {
        PartitionLog log = open(ORDERS, COMPACTED);
        for (int segment = 0; segment < 3; segment++) {
            for (int i = 0; i < 20; i++) {
                log.append(Keyed.batch(i, "k" + i + "=" + "v".repeat(100_000)), 0);
            }
            roll(log);
        }
        logs.checkpoint();
        while (!Files.exists(data.resolve("orders-0").resolve("00000000000000000000.log.cleaned"))) {
            clock.runNextTimer();
        }

        log.deleteRecordsBefore(25);
        clock.advance(BACKOFF.multipliedBy(2));

        assertThat(log.logStartOffset()).isEqualTo(25);
        assertThat(Keyed.readAll(log)).hasSize(20).allMatch(record -> record.offset() >= 40);
        assertThat(checkpoint()).isEqualTo(Checkpoints.of("orders 0 60"));
    }

    @Test
    void aPartitionThatIsNotServedIsPassedOver() {
        PartitionLog log = open(ORDERS, COMPACTED);
        fill(log, 10);
        logs.checkpoint();
        LogCleaner other = new LogCleaner(
                logs,
                partition -> {
                    throw new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "being deleted");
                },
                OtherReplicas.NONE,
                new CleanerConfig(1024, 1000, 10),
                clock,
                ImmediateEventExecutor.INSTANCE);

        try (CapturedLog said = new CapturedLog()) {
            other.start();
            clock.advance(Duration.ofMillis(100));
            assertThat(said.warnings()).isEmpty();
        }

        assertThat(other.statuses()).isEmpty();
        assertThat(Keyed.readAll(log)).hasSize(20);
    }
}
