package io.minikafka.broker.log;

import static io.minikafka.broker.log.Keyed.batch;
import static io.minikafka.broker.log.Keyed.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.recovery.StartMark;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica with three closed segments of three batches. Each batch has two offsets, and each segment its own leader epoch. */
final class LogCheckTest {
    @TempDir
    private Path data;

    private TestLog test;

    @BeforeEach
    void write() {
        test = written(data);
    }

    private static TestLog written(Path folder) {
        TestLog test = new TestLog(folder, new LogConfig(8192, 60_000, 50, 1 << 20, TimestampType.CREATE_TIME));
        test.replicated = true;
        test.open(LastStop.UNCLEAN, 0);
        for (int i = 0; i < 9; i++) {
            test.log.append(batch(test.clock.millis(), "a=" + i, "b=" + i), i / 3);
            if (i % 3 == 2) {
                test.roll();
            }
        }
        return test;
    }

    @AfterEach
    void close() {
        test.close();
    }

    private Path segment(long baseOffset) {
        return SegmentFiles.path(test.folder, baseOffset, SegmentFiles.LOG);
    }

    private List<Damage> checkAll() {
        for (long offset = 0; offset < test.log.logEndOffset(); ) {
            offset = test.log.damage().check().step(offset, 1).nextOffset();
        }
        return test.log.damage().all();
    }

    private void flip(int bit) throws IOException {
        byte[] bytes = Files.readAllBytes(segment(6));
        bytes[bit / 8] ^= (byte) (1 << (bit % 8));
        Files.write(segment(6), bytes, StandardOpenOption.WRITE);
    }

    private void assertRefused(long offset) {
        assertThatThrownBy(() -> test.log.read(offset, 1, 18).close())
                .hasMessageContaining("another replica has to serve them");
    }

    @Test
    void eachChangedBitIsFoundAndCostsOnlyItsBatch() throws IOException {
        test.storage = task -> {};
        int bitsOfBatch = (int) Files.size(segment(6)) / 3 * 8;
        try (CapturedLog said = new CapturedLog()) {
            for (int bit = 0; bit < 3 * bitsOfBatch; bit += bit % bitsOfBatch < 8 * RecordBatch.CRC_AT ? 1 : 8) {
                long from = 6 + bit / bitsOfBatch * 2L;
                flip(bit);

                assertRefused(from);
                assertThat(checkAll())
                        .as("bit %s", bit)
                        .containsExactly(new Damage(from, from + 2, Damage.Kind.CORRUPT));

                flip(bit);
                assertThat(checkAll()).isEmpty();
            }
            assertThat(said.warnings()).isNotEmpty().allMatch(line -> line.contains("corrupt"));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void aSegmentThatIsCutOrDeletedWhileTheLogIsOpenIsFound() throws IOException {
        Files.delete(segment(0));
        Files.write(segment(12), new byte[0]);

        assertThat(checkAll())
                .containsExactly(new Damage(0, 6, Damage.Kind.CORRUPT), new Damage(12, 18, Damage.Kind.CORRUPT));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void beyondTheBudgetOnlyTheReadsOfFollowersAreChecked(boolean isFollower) throws IOException {
        for (int i = 0; i < 1000; i++) {
            test.log.read(0, 1, 18).close();
        }
        flip(500);

        test.log.read(6, 1, 18).close();

        if (isFollower) {
            assertThatThrownBy(() -> test.log.read(6, 1, Long.MAX_VALUE).close())
                    .hasMessageContaining("corrupt");
        } else {
            test.clock.advanceMs(1000);
            assertRefused(6);
        }
    }

    @Test
    void corruptOffsetsOfAnOnlyCopyCountAsMissingOnceTheyAreCutOff() throws IOException {
        test.replicated = false;
        test.reopenAfterCleanStop();
        flip(500);
        assertThat(checkAll()).containsExactly(new Damage(6, 8, Damage.Kind.CORRUPT));
        test.reopenAfterCleanStop().close();
        Files.write(segment(6), new byte[0]);

        assertThat(test.open(LastStop.CLEAN, 18).damage().all()).containsExactly(new Damage(6, 8, Damage.Kind.MISSING));
    }

    @Test
    void damageIsRememberedAfterARestart() throws IOException {
        flip(500);
        List<Damage> found = checkAll();

        assertThat(test.reopenAfterCleanStop().damage().pending()).hasSize(1).isEqualTo(found);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostFirstSegmentsDoNotMoveTheStart(boolean isMarked) throws IOException {
        if (isMarked) {
            SegmentFiles.delete(test.files, test.folder, 0);
        } else { // as an older release leaves it
            StartMark.remove(test.files, test.folder);
            Files.delete(segment(0));
        }

        test.reopenAfterCleanStop();

        assertThat(test.log.logStartOffset()).isZero();
        assertThat(test.log.damage().pending()).containsExactly(new Damage(0, 6, Damage.Kind.MISSING));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 18}) // the first one has recovery read the whole log
    void aReplicaThatCannotShowWhyItStartsLaterPresumesAGapAndKeepsItsRecords(long recoveryPoint) throws IOException {
        test.reopenAfterCleanStop().close();
        StartMark.remove(test.files, test.folder);
        SegmentFiles.delete(test.files, test.folder, 0);

        for (int start = 0; start < 2; start++) {
            test.open(LastStop.UNCLEAN, recoveryPoint);

            assertThat(test.log.logStartOffset()).isZero();
            assertThat(test.log.logEndOffset()).isEqualTo(18);
            assertThat(test.log.damage().pending()).containsExactly(new Damage(0, 6, Damage.Kind.MISSING));
            test.close();
        }

        test.open(LastStop.UNCLEAN, recoveryPoint).deleteRecordsBefore(6); // as the leader says
        assertThat(test.reopenAfterCleanStop().damage().all()).isEmpty();
        assertThat(texts(test.log)).hasSize(12);
    }

    @Test
    void aConsumersReadOfSyncedBatchesInTheActiveSegmentIsChecked() throws IOException {
        test.log.append(batch(test.clock.millis(), "a=9", "b=9"), 2);
        test.log.flush();
        flipLastByte(18);

        assertThatThrownBy(() -> test.log.read(18, 1, 20).close())
                .hasMessageContaining("another replica has to serve them");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCorruptBatchThatTheBrokerItselfReadsIsReported(boolean isReplicated) throws IOException {
        test.log.damage().setReplicated(isReplicated);
        test.log.append(batch(test.clock.millis(), "a=9", "b=9"), 2);
        flipLastByte(18);

        try (LogRegion region = test.log.read(18, 1, 20)) {
            if (isReplicated) {
                assertThatThrownBy(region::readFully).hasMessageContaining("another replica has to serve them");
            } else {
                assertThat(RecordBatch.at(region.readFully(), 0).isCrcValid()).isFalse();
            }
        }

        assertThat(test.log.damage().all())
                .containsExactly(new Damage(18, isReplicated ? 19 : 20, Damage.Kind.CORRUPT));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aReaderInTheBrokerNoticesAChangedOffsetAmongTheNewestBatches(int damaged) throws IOException {
        for (int i = 0; i < 3; i++) {
            test.log.append(batch(test.clock.millis(), "a=" + i), 3);
        }
        byte[] bytes = Files.readAllBytes(segment(18));
        bytes[bytes.length / 3 * damaged + Long.BYTES - 1] ^=
                16; // the batch's offset falls by 16, and its CRC stays right
        Files.write(segment(18), bytes, StandardOpenOption.WRITE);

        assertThatThrownBy(() -> {
                    try (LogRegion region = test.log.read(18, bytes.length, 21)) {
                        region.readFully();
                    }
                })
                .hasMessageContaining("another replica has to serve them");
    }

    private void flipLastByte(long baseOffset) throws IOException {
        byte[] bytes = Files.readAllBytes(segment(baseOffset));
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment(baseOffset), bytes, StandardOpenOption.WRITE);
    }

    @Test
    void aSegmentThatSomethingElseHasDeletedDoesNotHoldUpLaterDeletions() throws IOException {
        test.reopenAfterCleanStop();
        Files.delete(segment(0));

        test.log.deleteRecordsBefore(12);

        assertThat(test.files(SegmentFiles.LOG)).containsExactly(segment(12), segment(18));
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 19}) // the second one leaves a single segment
    void aChangedBitInTheStoredStartDeletesNothing(long start) throws IOException {
        test.log.append(batch(test.clock.millis(), "a=9", "b=9"), 2);
        test.log.deleteRecordsBefore(start);
        test.reopenAfterCleanStop();
        byte[] stored = Files.readAllBytes(test.folder.resolve(LogStart.FILE));
        stored["0\n1\n".length()] ^= 4;
        Files.write(test.folder.resolve(LogStart.FILE), stored);

        assertThat(test.reopenAfterCleanStop().logStartOffset()).isEqualTo(start);
        assertThat(LogStart.load(test.files, test.folder, TestLog.PARTITION)).isEqualTo(start);
    }

    @Test
    void aSegmentThatDamageMakesLookOldDoesNotExpire() throws IOException {
        int batchBytes = (int) Files.size(segment(6)) / 3;
        byte[] bytes = Files.readAllBytes(segment(6));
        for (int at = 0; at < bytes.length; at += batchBytes) {
            ByteBuffer.wrap(bytes).putLong(at + RecordBatch.MAX_TIMESTAMP_AT, 1);
        }
        Files.write(segment(6), bytes, StandardOpenOption.WRITE);
        test.reopenAfterCleanStop();

        test.log.trim.applyRetention(new RetentionConfig(150_000, -1), 18, Long.MAX_VALUE);

        assertThat(test.log.logStartOffset()).isEqualTo(6);
        assertThat(test.log.damage().pending()).containsExactly(new Damage(6, 12, Damage.Kind.CORRUPT));
    }

    @Test
    void whatRetentionHasDeletedIsNotMissing() throws IOException {
        test.log.trim.applyRetention(new RetentionConfig(0, 0), 12, Long.MAX_VALUE);

        assertThat(test.reopenAfterCleanStop().logStartOffset()).isEqualTo(12);
        assertThat(checkAll()).isEmpty();
    }

    @Test
    void aGapIsNeitherSkippedNorExpiredUntilItIsGivenUp() throws IOException {
        Files.delete(segment(6));
        test.reopenAfterCleanStop();

        test.log.trim.applyRetention(new RetentionConfig(0, 0), 18, Long.MAX_VALUE);
        assertRefused(6);
        assertThat(test.log.damage().loss().orElseThrow()).startsWith("offsets 6 to 11 are missing");

        test.log.damage().giveUp(6, 12);
        test.reopenAfterCleanStop();
        assertThat(texts(test.log)).hasSize(12);
    }

    @Test
    void aKillDuringTheInstallationLeavesTheOldSegmentOrTheNewOne() throws IOException {
        List<String> all = texts(test.log);
        boolean isKilled = true;
        for (int changes = 0; isKilled; changes++) {
            test.close();
            test = written(data.resolve("attempt-" + changes));
            byte[] intact = Files.readAllBytes(segment(6));
            flip(500);
            byte[] damaged = Files.readAllBytes(segment(6));
            checkAll();
            try (RepairedSegment copy = new RepairedSegment(test.log, 6)) {
                copy.append(ByteBuffer.wrap(intact));
                copy.finish(12);
                test.disk.stopAfter(changes);
                copy.moveIn();
                isKilled = false;
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("killed");
            }
            test.disk.goOn();

            assertThat(test.open(LastStop.UNCLEAN, 18).logEndOffset()).isEqualTo(18);
            assertThat(Files.readAllBytes(segment(6))).isEqualTo(checkAll().isEmpty() ? intact : damaged);
        }
        assertThat(texts(test.log)).isEqualTo(all);
    }
}
