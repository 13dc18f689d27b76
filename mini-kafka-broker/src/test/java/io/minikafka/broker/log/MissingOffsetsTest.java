package io.minikafka.broker.log;

import static io.minikafka.broker.log.Keyed.batch;
import static io.minikafka.broker.log.Keyed.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log from whose middle a segment is missing, as after a restore of only some files. */
final class MissingOffsetsTest {
    private static final LogConfig CONFIG = new LogConfig(8192, 60_000, 50, 1 << 20, TimestampType.CREATE_TIME)
            .with(new CompactionConfig(0, 0, 0, Long.MAX_VALUE));
    private static final String MESSAGE =
            "orders-0: offsets 3 to 4 are missing: no segment has them. Consumers skip them."
                    + " To bring them back, stop the broker and put the missing segment into ";

    @TempDir
    private Path data;

    @TempDir
    private Path backup;

    private TestLog test;

    /** Offsets 0 to 2, 3 to 4, 5 to 6, and 7. */
    @BeforeEach
    void writeFourSegments() {
        test = TestLog.opened(data, CONFIG);
        test.log.append(batch(100, "a=1", "b=1", "c=1"), 0);
        test.roll();
        test.log.append(batch(200, "a=2"), 0);
        test.log.append(batch(200, "d=1"), 0);
        test.roll();
        test.log.append(batch(300, "e=1", "b=2"), 0);
        test.roll();
        test.log.append(batch(400, "f=1"), 0);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private List<String> warningsOfAStart() throws IOException {
        try (CapturedLog said = new CapturedLog()) {
            test.reopenAfterCleanStop();
            return said.warnings();
        }
    }

    private void moveSecondSegment(Path from, Path to) throws IOException {
        for (String suffix : List.of(".log", ".index", ".timeindex")) {
            String name = SegmentFiles.path(from, 3, suffix).getFileName().toString();
            Files.move(from.resolve(name), to.resolve(name));
        }
    }

    @Test
    void aWholeLogIsFine() throws IOException {
        assertThat(warningsOfAStart()).isEmpty();
    }

    @Test
    void aLogShortenedByRetentionAndCompactionIsFine() throws IOException {
        test.compact();
        test.log.append(batch(500, "f=2", "e=2"), 0);
        test.roll();
        test.compact();
        test.log.deleteRecordsBefore(4);

        assertThat(warningsOfAStart()).isEmpty();
    }

    @Test
    void theMissingOffsetsAreNamedAndTheRestIsServed() throws IOException {
        test.log.flush();
        moveSecondSegment(test.folder, backup);

        assertThat(warningsOfAStart()).containsExactly(MESSAGE + test.folder);

        assertThat(texts(test.log)).containsExactly("0:a=1", "1:b=1", "2:c=1", "5:e=1", "6:b=2", "7:f=1");
        assertThat(test.log.append(batch(500, "g=1"), 0).baseOffset()).isEqualTo(8);
    }

    @Test
    void theMissingSegmentCanBeBroughtBackAfterACompactionToo() throws IOException {
        test.log.flush();
        moveSecondSegment(test.folder, backup);
        test.reopenAfterCleanStop();
        test.compact();
        assertThat(texts(test.log)).containsExactly("0:a=1", "2:c=1", "5:e=1", "6:b=2", "7:f=1");
        test.log.flush();

        moveSecondSegment(backup, test.folder);

        assertThat(warningsOfAStart()).isEmpty();
        assertThat(texts(test.log)).containsExactly("0:a=1", "2:c=1", "3:a=2", "4:d=1", "5:e=1", "6:b=2", "7:f=1");
    }

    private void reopenWithoutCheckpoints() {
        test.log.close();
        test.open(LastStop.UNCLEAN, 0);
    }

    /** The log is only trusted as far as its segments follow each other, but nothing else is deleted. */
    @Test
    void withoutCheckpointsTheLogGoesOnAfterTheSegmentsAfterTheGap() throws IOException {
        moveSecondSegment(test.folder, backup);

        try (CapturedLog said = new CapturedLog()) {
            reopenWithoutCheckpoints();
            assertThat(said.warnings())
                    .containsExactly("orders-0: offsets 3 to 4 are missing, after a power failure or because a file is"
                            + " gone. So the records from offset 5 to 7 cannot be served. They are kept as *.log.set-aside in "
                            + test.folder
                            + ". New records begin at offset 8. To bring the others back, stop the broker, replace"
                            + " 00000000000000000003.log with the missing segment (if it is lost, only delete that"
                            + " file), and rename *.log.set-aside to *.log");
        }

        assertThat(texts(test.log)).containsExactly("0:a=1", "1:b=1", "2:c=1");
        assertThat(test.log.append(batch(500, "g=1"), 0).baseOffset()).isEqualTo(8);
        try (CapturedLog said = new CapturedLog()) {
            reopenWithoutCheckpoints();
            assertThat(said.warnings()).as("of the next start").isEmpty();
        }
        assertThat(texts(test.log)).containsExactly("0:a=1", "1:b=1", "2:c=1", "8:g=1");
        bringBackSetAside();
        assertThat(texts(test.log))
                .containsExactly("0:a=1", "1:b=1", "2:c=1", "3:a=2", "4:d=1", "5:e=1", "6:b=2", "7:f=1", "8:g=1");
    }

    /** This is also what a power failure leaves right after a segment was rolled. */
    @Test
    void withoutRecordsAfterTheGapOnlyTheMissingOffsetsAreNamed() throws IOException {
        test.log.append(batch(500, "g=1"), 0);
        test.roll();
        Files.delete(SegmentFiles.path(test.folder, 7, SegmentFiles.LOG));

        try (CapturedLog said = new CapturedLog()) {
            reopenWithoutCheckpoints();
            assertThat(said.warnings())
                    .last()
                    .isEqualTo("orders-0: offsets 7 to 8 are missing, after a power failure or because a file is"
                            + " gone. New records begin at offset 9. If a file is gone, stop the broker and put it back"
                            + " as " + SegmentFiles.path(test.folder, 7, SegmentFiles.LOG));
        }

        assertThat(test.files(SegmentFiles.SET_ASIDE)).isEmpty();
        assertThat(test.log.append(batch(600, "h=1"), 0).baseOffset()).isEqualTo(9);
    }

    private void bringBackSetAside() throws IOException {
        test.log.close();
        Files.copy(
                SegmentFiles.path(backup, 3, SegmentFiles.LOG),
                SegmentFiles.path(test.folder, 3, SegmentFiles.LOG),
                StandardCopyOption.REPLACE_EXISTING);
        for (Path file : test.files(SegmentFiles.SET_ASIDE)) {
            Files.move(file, Path.of(file.toString().replace(SegmentFiles.SET_ASIDE, SegmentFiles.LOG)));
        }
        reopenWithoutCheckpoints();
    }

    @Test
    void noOffsetIsUsedTwiceWhereverTheStartThatFindsTheGapIsKilled() throws IOException {
        moveSecondSegment(test.folder, backup);
        test.log.close();
        int kills = 0;
        boolean killed = true;
        while (killed) {
            Path copy = data.resolve("killed-" + kills);
            copyFolder(test.folder, copy.resolve(TestLog.PARTITION.toString()));
            TestLog again = new TestLog(copy, CONFIG);
            again.disk.stopAfter(kills);
            killed = isKilledWhileOpening(again);
            again.disk.goOn();

            again.open(LastStop.UNCLEAN, 0);

            assertThat(again.log.append(batch(500, "g=1"), 0).baseOffset())
                    .as("killed after change %s", kills)
                    .isEqualTo(8);
            assertThat(texts(again.log)).containsExactly("0:a=1", "1:b=1", "2:c=1", "8:g=1");
            assertThat(again.files(SegmentFiles.SET_ASIDE)).hasSize(2);
            again.close();
            kills++;
        }
        assertThat(kills).isGreaterThan(10);
    }

    private static boolean isKilledWhileOpening(TestLog log) {
        try {
            log.open(LastStop.UNCLEAN, 0);
            log.close();
            return false;
        } catch (BrokerException e) {
            assertThat(e).hasMessageContaining("killed");
            return true;
        }
    }

    private static void copyFolder(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : FileSystem.local().list(from)) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
    }
}
