package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.batchOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.FlushPolicy;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When each flush policy syncs a log, and when requests that wait for the sync are answered. */
final class FlushPolicyTest {
    private static final FlushConfig COMMIT = new FlushConfig(FlushPolicy.COMMIT, 1000, Long.MAX_VALUE);
    private static final String SEGMENT = "00000000000000000000.log";

    @TempDir
    private Path data;

    private TestLog test;
    private PartitionLog log;

    private void open(FlushConfig flush) {
        test = TestLog.opened(data, TestLog.SMALL.with(flush));
        log = test.log;
        test.disk.takeForced();
    }

    @AfterEach
    void close() {
        test.close();
    }

    private CompletableFuture<Void> append(String value) {
        return log.durability().whenDurable(log.append(batch(1, value), 0).lastOffset() + 1);
    }

    private static BrokerException failure(CompletableFuture<Void> future) {
        assertThat(future).isCompletedExceptionally();
        try {
            future.join();
            throw new AssertionError();
        } catch (CompletionException e) {
            return (BrokerException) e.getCause();
        }
    }

    @Test
    void withOsNothingIsSyncedBeforeTheCheckpoint() throws IOException {
        open(FlushConfig.OS);

        CompletableFuture<Void> durable = append("a");

        assertThat(test.flushThreads.timers()).isZero();
        assertThat(test.disk.takeForced()).isEmpty();
        assertThat(durable).isNotDone();
        assertThat(log.durability().durableOffset()).isZero();
        log.flush();
        assertThat(durable).isCompleted();
        assertThat(log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void withCommitAppendsShareOneFsync() {
        open(COMMIT);
        CompletableFuture<Void> a = append("a");
        CompletableFuture<Void> b = append("b");
        assertThat(a).isNotDone();
        assertThat(test.flushThreads.tasks()).isEqualTo(1);

        test.flushThreads.run();

        assertThat(a).isCompleted();
        assertThat(b).isCompleted();
        assertThat(test.disk.takeForced())
                .as("the name of the first segment, and the batches")
                .containsExactly("orders-0", SEGMENT);
        assertThat(log.durability().durableOffset()).isEqualTo(2);
        assertThat(log.recoveryPoint()).isZero();
        assertThat(append("c")).isNotDone();
        test.flushThreads.run();
        assertThat(test.disk.takeForced()).as("the names are there").containsExactly(SEGMENT);
    }

    @Test
    void appendsDuringAnFsyncWaitForTheNextOne() {
        open(COMMIT);
        append("a");
        test.flushThreads.run();
        test.disk.takeForced();
        CompletableFuture<?>[] meanwhile = new CompletableFuture<?>[2];
        test.disk.onForce(path -> {
            test.disk.onForce(next -> {});
            meanwhile[0] = append("c");
            meanwhile[1] = append("d");
            assertThat(test.flushThreads.tasks())
                    .as("no second thread for one log")
                    .isZero();
        });
        CompletableFuture<Void> before = append("b");
        before.thenRun(() -> assertThat(meanwhile).noneMatch(CompletableFuture::isDone));

        assertThat(test.flushThreads.run()).isEqualTo(2);

        assertThat(before).isCompleted();
        assertThat(meanwhile).allMatch(CompletableFuture::isDone);
        assertThat(test.disk.takeForced()).containsExactly(SEGMENT, SEGMENT);
        assertThat(log.durability().durableOffset()).isEqualTo(4);
    }

    @Test
    void aRetriedBatchWaitsForTheFsyncOfTheFirstAttempt() {
        open(COMMIT);
        CompletableFuture<Void> first = log.durability()
                .whenDurable(log.append(batch(7, (short) 0, 0, 1, "a"), 0).lastOffset() + 1);

        AppendResult again = log.append(batch(7, (short) 0, 0, 1, "a"), 0);
        CompletableFuture<Void> second = log.durability().whenDurable(again.lastOffset() + 1);

        assertThat(again.duplicate()).isTrue();
        assertThat(second).isNotDone();
        test.flushThreads.run();
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(log.durability().whenDurable(again.lastOffset() + 1)).isCompleted();
    }

    @Test
    void aRollIsSyncedWithItsNamesAndBothSegments() {
        open(COMMIT);
        test.storage = task -> {};
        log.append(batchOf(6000, 1), 0);
        log.append(batchOf(6000, 2), 0);

        test.flushThreads.run();

        assertThat(test.disk.takeForced()).containsExactly("orders-0", SEGMENT, "00000000000000000001.log");
        log.append(batch(3, "c"), 0);
        test.flushThreads.run();
        assertThat(test.disk.takeForced())
                .as("the sealed one is done with")
                .containsExactly("00000000000000000001.log");
    }

    @Test
    void afterACrashWhatIsLeftIsSyncedBeforeAnybodySeesIt() {
        open(COMMIT);
        append("a");

        log = test.reopenAfterCrash();

        assertThat(log.durability().durableOffset()).isEqualTo(1);
        assertThat(test.disk.takeForced()).contains(SEGMENT);
    }

    @Test
    void afterAFailedFsyncAllWhoWaitHearOfIt() {
        open(COMMIT);
        append("a");
        test.flushThreads.run();
        CompletableFuture<Void> b = append("b");
        CompletableFuture<Void> c = append("c");
        int[] told = new int[1];
        log.durability().onSync(() -> told[0]++);
        test.disk.failForce(true);
        try (CapturedLog said = new CapturedLog()) {
            test.flushThreads.run();
            assertThat(said.warnings()).hasSize(1);
        }
        test.disk.failForce(false);

        assertThat(failure(b).code()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(failure(b)).hasMessageContaining("records below offset 1 are on the disk");
        assertThat(failure(c)).hasMessage(failure(b).getMessage());
        assertThat(failure(log.durability().whenDurable(3)))
                .hasMessage(failure(b).getMessage());
        assertThat(log.durability().whenDurable(1)).isCompleted();
        assertThat(told[0]).as("waiting fetches hear of it").isEqualTo(1);
        assertThat(test.flushThreads.run()).as("and nothing is tried again").isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allWhoWaitHearThatTheLogIsTakenOutOfService(boolean mayReopen) {
        open(COMMIT);
        CompletableFuture<Void> a = append("a");
        int[] told = new int[1];
        log.durability().onSync(() -> told[0]++);

        try (CapturedLog said = new CapturedLog()) {
            if (mayReopen) {
                log.durability().failedToOpen("a segment cannot be read");
            } else {
                log.durability().takeOutOfService("a segment cannot be read");
            }
            test.flushThreads.run();
            assertThat(said.warnings()).hasSize(1);
        }

        assertThat(failure(a).code()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(failure(a)).hasMessageContaining("a segment cannot be read");
        assertThat(told[0]).as("waiting fetches hear of it").isEqualTo(1);
    }

    @Test
    void afterASyncThatRanOutOfMemoryTheNextOneWorks() {
        open(COMMIT);
        test.disk.onForce(path -> {
            throw new OutOfMemoryError("Java heap space");
        });
        CompletableFuture<Void> a = append("a");
        test.flushThreads.run();
        test.disk.onForce(path -> {});

        CompletableFuture<Void> b = append("b");
        test.flushThreads.run();

        assertThat(failure(a)).hasMessageContaining("maybe not on the disk: Java heap space");
        assertThat(b).isCompleted();
    }

    @Test
    void aSyncThatCouldNotBeginIsToldAndTriedAgain() {
        open(COMMIT);
        test.disk.failOpen(path -> path.equals(log.folder()));
        try (CapturedLog said = new CapturedLog()) {
            CompletableFuture<Void> a = append("a");
            test.flushThreads.run();
            assertThat(failure(a).code()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
            assertThat(failure(a))
                    .hasMessage(
                            "the records of orders-0 from offset 0 on are written, but maybe not on the disk: Too many"
                                    + " open files");
            append("b");
            test.flushThreads.run();
            assertThat(said.warnings()).as("once").hasSize(1);
        }
        test.disk.failOpen(path -> false);

        CompletableFuture<Void> again = log.durability().whenDurable(1);

        test.flushThreads.run();
        assertThat(again).isCompleted();
        assertThat(log.durability().durableOffset()).isEqualTo(2);
    }

    @Test
    void closingALogFailsTheRequestsThatWait() {
        open(COMMIT);
        CompletableFuture<Void> a = append("a");

        log.close();

        assertThat(failure(a).code()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(failure(log.durability().whenDurable(1)).code()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        test.flushThreads.run();
    }

    @Test
    void withIntervalAnAppendIsSyncedAfterThatTime() {
        open(new FlushConfig(FlushPolicy.INTERVAL, 1000, Long.MAX_VALUE));
        CompletableFuture<Void> a = append("a");
        test.flushThreads.pass(999);
        append("b");
        assertThat(test.flushThreads.timers()).as("one for both").isEqualTo(1);
        assertThat(test.flushThreads.run()).isZero();

        test.flushThreads.pass(1);
        test.flushThreads.run();

        assertThat(a).isCompleted();
        assertThat(log.durability().durableOffset()).isEqualTo(2);
        assertThat(test.flushThreads.timers()).isZero();
        append("c");
        test.flushThreads.pass(1000);
        test.flushThreads.run();
        assertThat(log.durability().durableOffset()).isEqualTo(3);
    }

    @Test
    void withIntervalSoManyRecordsAreSyncedAtOnce() {
        open(new FlushConfig(FlushPolicy.INTERVAL, 1000, 3));
        log.append(batch(1, "a", "b"), 0);
        assertThat(test.flushThreads.run()).isZero();

        log.append(batch(1, "c"), 0);

        assertThat(test.flushThreads.run()).isEqualTo(1);
        assertThat(log.durability().durableOffset()).isEqualTo(3);
        test.flushThreads.pass(1000);
        assertThat(test.flushThreads.run()).as("the timer finds nothing to do").isZero();
        log.append(batch(1, "d"), 0);
        assertThat(test.flushThreads.timers()).isEqualTo(1);
    }

    @Test
    void withIntervalASyncThatCouldNotBeginHasItsTimeAgain() {
        open(new FlushConfig(FlushPolicy.INTERVAL, 1000, Long.MAX_VALUE));
        test.disk.failOpen(path -> path.equals(test.folder));
        append("a");
        try (CapturedLog said = new CapturedLog()) {
            test.flushThreads.pass(1000);
            test.flushThreads.run();
            assertThat(said.warnings()).hasSize(1);
        }
        test.disk.failOpen(path -> false);

        test.flushThreads.pass(1000);
        test.flushThreads.run();

        assertThat(log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void withIntervalWhatACrashLeftIsSyncedInTimeToo() {
        open(new FlushConfig(FlushPolicy.INTERVAL, 1000, Long.MAX_VALUE));
        append("a");
        log = test.reopenAfterCrash();
        assertThat(log.durability().durableOffset()).isZero();

        test.flushThreads.pass(1000);
        test.flushThreads.run();

        assertThat(log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void theAppendThatReachesFlushMessagesIsStoredOnlyAfterItsSync() {
        open(new FlushConfig(FlushPolicy.OS, FlushConfig.NO_LIMIT, 3));
        log.append(batch(1, "a", "b"), 0);
        assertThat(log.durability().storedOffset()).isEqualTo(2);
        assertThat(log.durability().whenStored(2)).isCompleted();
        assertThat(test.flushThreads.run()).isZero();

        log.append(batch(1, "c"), 0);
        CompletableFuture<Void> stored = log.durability().whenStored(3);

        assertThat(stored).isNotDone();
        assertThat(log.durability().storedOffset()).isEqualTo(2);
        assertThat(test.disk.takeForced()).as("by the thread that appends").isEmpty();
        test.flushThreads.run();
        assertThat(stored).isCompleted();
        assertThat(log.durability().durableOffset()).isEqualTo(3);
        assertThat(test.flushThreads.timers()).isZero();
    }

    @Test
    void fewerStoredRecordsThanFlushMessagesAreUnsyncedAndNoAppendWaitsForever() {
        long seed = Seeds.one();
        Random random = new Random(seed);
        int messages = 1 + random.nextInt(8);
        open(new FlushConfig(FlushPolicy.OS, FlushConfig.NO_LIMIT, messages));
        Map<Long, CompletableFuture<Void>> appends =
                new HashMap<>(Map.of(0L, log.durability().whenStored(0))); // by their ends
        long before = 0;

        for (int i = 0; i < 100; i++) {
            String[] values = Collections.nCopies(1 + random.nextInt(3), "x").toArray(String[]::new);
            long end = log.append(batch(1, values), 0).lastOffset() + 1;
            appends.put(end, log.durability().whenStored(end));
            if (random.nextInt(3) == 0) {
                test.flushThreads.run();
                assertThat(appends.values()).as("seed " + seed).allMatch(CompletableFuture::isDone);
                assertThat(log.durability().storedOffset()).as("seed " + seed).isEqualTo(end);
            }

            long stored = log.durability().storedOffset();
            assertThat(stored)
                    .as("seed " + seed)
                    .isBetween(before, log.durability().durableOffset() + messages - 1);
            assertThat(appends)
                    .as("seed " + seed)
                    .containsKey(stored)
                    .allSatisfy((offset, append) -> assertThat(append.isDone()).isEqualTo(offset <= stored));
            before = stored;
        }
    }

    @Test
    void flushMsAppliesWithoutAPolicyAndMayBeZero() {
        open(new FlushConfig(FlushPolicy.OS, 0, FlushConfig.NO_LIMIT));
        append("a");
        assertThat(log.durability().storedOffset()).isEqualTo(1);

        test.flushThreads.pass(0);
        test.flushThreads.run();

        assertThat(log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void withFlushMsZeroASyncThatFailedIsNotRepeatedAtOnce() {
        open(new FlushConfig(FlushPolicy.OS, 0, FlushConfig.NO_LIMIT));
        test.disk.failOpen(path -> path.equals(test.folder));
        append("a");
        try (CapturedLog said = new CapturedLog()) {
            test.flushThreads.pass(0);
            test.flushThreads.run();
            assertThat(said.warnings()).hasSize(1);
        }
        test.disk.failOpen(path -> false);

        test.flushThreads.pass(0);
        assertThat(test.flushThreads.run()).isZero();
        test.flushThreads.pass(1000);
        test.flushThreads.run();
        assertThat(log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void aLogThatIsDeletedDuringItsFlushCausesNoWarning() {
        open(FlushConfig.OS);
        append("a");
        test.disk.onForce(path -> log.close());

        try (CapturedLog said = new CapturedLog()) {
            assertThat(new LoggedFlushes().flush(log)).isFalse();

            assertThat(said.warnings()).isEmpty();
        }
    }

    @Test
    void aLogThatIsDeletedDuringTheFlushAfterARollCausesNoWarning() {
        open(FlushConfig.OS);
        append("a");
        List<Runnable> flushes = new ArrayList<>();
        test.storage = flushes::add;
        test.roll();
        test.disk.onForce(path -> log.close());

        try (CapturedLog said = new CapturedLog()) {
            List.copyOf(flushes).forEach(Runnable::run);

            assertThat(log.isClosed()).isTrue();
            assertThat(said.warnings()).isEmpty();
        }
    }

    @Test
    void aClosedLogLeavesNoTimer() {
        open(new FlushConfig(FlushPolicy.INTERVAL, 3_600_000, Long.MAX_VALUE));
        append("a");
        assertThat(test.flushThreads.timers()).isEqualTo(1);

        log.close();

        assertThat(test.flushThreads.timers()).isZero();
    }
}
