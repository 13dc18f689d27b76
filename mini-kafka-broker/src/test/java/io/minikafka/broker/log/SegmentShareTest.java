package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.LocalFileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with very many segments: small ones roll only for a reason, and idle ones keep little in memory. */
final class SegmentShareTest {
    private static final int ROUNDS = 40;
    private static final LogConfig KEPT = TestLog.SMALL.with(RetentionConfig.FOREVER);

    private final OpenFiles open = new OpenFiles();
    private TestLog test;

    @TempDir
    private Path data;

    @AfterEach
    void everyFileIsClosed() {
        test.close();
        assertThat(open.count()).isZero();
    }

    private void open(LogConfig config) {
        test = new TestLog(data, config);
        test.files = new LocalFileSystem(open);
        test.open(LastStop.UNCLEAN, 0);
    }

    /** One record for each {@code segment.ms}, while the share of segments is full. */
    private void trickleBeyondTheShare(LogConfig config) {
        while (!open.needLargerSegments()) {
            open.segmentAdded();
        }
        open(config);
        for (int i = 0; i < ROUNDS; i++) {
            test.log.append(Keyed.batch(test.clock.millis(), "key=value"), 0);
            test.roll();
        }
    }

    private void closeAllUnused() {
        open.closeIdle();
        open.closeIdle();
    }

    @Test
    void aSmallSegmentDoesNotRollByTimeIfNothingWaitsForIt() {
        trickleBeyondTheShare(KEPT);

        assertThat(test.log.segmentCount()).isEqualTo(1);
        assertThat(readAll(test.log, 1 << 20)).hasSize(ROUNDS);
    }

    @Test
    void retentionByTimeStillDeletesFromALogThatIsNeverIdle() {
        trickleBeyondTheShare(KEPT.with(new RetentionConfig(5 * KEPT.rollMs(), RetentionConfig.UNLIMITED)));

        assertThat(test.log.segmentCount()).isLessThanOrEqualTo(3);
        assertThat(readAll(test.log, 1 << 20)).hasSizeBetween(4, 10);
    }

    @Test
    void retentionBySizeStillDeletes() {
        int bytes = 5 * Keyed.batch(0, "key=value").remaining();

        trickleBeyondTheShare(KEPT.with(new RetentionConfig(RetentionConfig.UNLIMITED, bytes)));

        assertThat(test.log.segmentCount()).isLessThanOrEqualTo(3);
        assertThat(readAll(test.log, 1 << 20)).hasSizeBetween(5, 10);
    }

    @Test
    void aCompactedLogRollsWheneverItHasDoubled() {
        trickleBeyondTheShare(KEPT.with(new CompactionConfig(0, 0.5, 0, Long.MAX_VALUE)));

        assertThat(test.log.segmentCount())
                .as("of 1, 1, 2, 4, 8, 16 and 8 records")
                .isEqualTo(7);
    }

    @Test
    void aLogThatIsCompactedAtAnyRatioRollsEachTime() {
        trickleBeyondTheShare(KEPT.with(new CompactionConfig(0, 0, 0, Long.MAX_VALUE)));

        assertThat(test.log.segmentCount()).isEqualTo(ROUNDS + 1);
    }

    @Test
    void aCompactedSegmentWithoutAbortsCountsOnce() throws IOException {
        open(KEPT.with(new CompactionConfig(0, 0.5, 0, Long.MAX_VALUE)));
        test.log.append(Keyed.batch(test.clock.millis(), "key=old", "key=new"), 0);
        test.roll();

        test.compact();

        assertThat(readAll(test.log, 1 << 20)).hasSize(1);
        assertThat(open.segmentCount()).isEqualTo(test.log.segmentCount());
    }

    @Test
    void anIdleSegmentIsReadAndDeletedAfterItHasDroppedItsIndexes() throws IOException {
        open(KEPT);
        for (int i = 0; i < ROUNDS; i++) {
            test.log.append(batch(100 + i, "a".repeat(100)), 0);
        }
        Segment first = test.log.view().segment(0);
        Object index = first.offsetIndex();
        int entries = first.offsetIndex().file().count();
        test.roll();

        closeAllUnused();

        assertThat(first.offsetIndex()).isNotSameAs(index);
        assertThat(first.offsetIndex().file().count()).isEqualTo(entries).isPositive();
        assertThat(readAll(test.log, 200)).hasSize(ROUNDS);
        assertThat(first.isIndexUsable()).isTrue();
        closeAllUnused();
        test.log.deleteRecordsBefore(ROUNDS);
        assertThat(test.files("index")).hasSize(2);
        assertThat(test.files(".deleted")).isEmpty();
    }

    @Test
    void smallSegmentsDoNotRollWhileTooManyWaitForTheirFlush() {
        open(KEPT);
        test.storage = neverRun -> {};

        for (int i = 0; !open.needLargerSegments(); i++) {
            assertThat(i).isLessThan((int) open.manySegments() / 10);
            open.segmentOpened(new Unflushed());
        }
        for (int i = 0; i < ROUNDS; i++) {
            test.log.append(Keyed.batch(test.clock.millis(), "key=value"), 0);
            test.roll();
        }

        assertThat(test.log.segmentCount()).isEqualTo(1);
    }

    private static final class Unflushed implements OpenFiles.Reopenable {
        @Override
        public void tryClose() {}

        @Override
        public boolean takeUsed() {
            return true;
        }
    }

    @Test
    void aRecoveryOfVeryManySegmentsWritesTheirIndexesAtOnce() throws IOException {
        open(KEPT);
        test.storage = neverRun -> {};
        for (int i = 0; i < ROUNDS; i++) {
            test.log.append(batch(100 + i, "a".repeat(100)), 0);
        }
        int entries = test.log.view().segment(0).offsetIndex().file().count();
        test.roll();
        test.close();
        Files.write(test.files(".index").get(0), new byte[0]);
        while (open.keepsRecoveredSegment()) {}

        test.open(LastStop.UNCLEAN, 0);

        assertThat(test.files(".index").get(0)).hasSize(8L * entries);
        assertThat(readAll(test.log, 200)).hasSize(ROUNDS);
    }

    @Test
    void aSegmentKeepsWhatItsFlushNeeds() throws IOException {
        open(KEPT);
        List<Runnable> flushes = new ArrayList<>();
        test.storage = flushes::add;
        for (int i = 0; i < ROUNDS; i++) {
            test.log.append(batch(100 + i, "a".repeat(100)), 0);
        }
        int entries = test.log.view().segment(0).offsetIndex().file().count();
        test.roll();
        closeAllUnused();

        test.reopenAfterCleanStop();

        assertThat(test.files(".index").get(0)).hasSize(8L * entries);
    }
}
