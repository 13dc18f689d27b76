package io.minikafka.broker.log;

import static io.minikafka.broker.log.JournaledLogs.A;
import static io.minikafka.broker.log.JournaledLogs.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalWriter;
import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.recovery.LogRepair;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JournalTest {
    private static final String SEGMENT = "00000000000000000000.log";

    private JournaledLogs logs;

    @BeforeEach
    void create(@TempDir Path temporary) {
        logs = new JournaledLogs(1, temporary.resolve("disk"));
    }

    @AfterEach
    void close() {
        logs.close();
    }

    @Test
    void theAppendsOfALoopsIterationShareOneFsync() {
        EmbeddedChannel loop = new EmbeddedChannel();
        logs.filled().loops.add(loop.eventLoop());
        logs.disk.takeForced();

        for (TopicPartition partition : List.of(A, B)) {
            logs.append(partition, 10);
            assertThat(logs.threads.run()).isZero();
        }
        loop.runPendingTasks();
        assertThat(forced()).as("the disk has not proved fast").isEmpty();
        logs.threads.run();

        assertThat(forced()).containsExactly("journal");
        assertThat(logs.acknowledged.values()).allMatch(records -> records.size() == 5);
    }

    @Test
    void aStreamIsNotWrittenAThirdTimeAsZerosAndLeavesNoRecordsBehind() throws IOException {
        logs.filledBytes = 1 << 20;
        logs.filled().manager.checkpoint();
        for (int i = 0; i < 30; i++) {
            logs.append(A, 16_000);
            logs.threads.run();
        }

        logs.manager.checkpoint();

        assertThat(logs.journalFiles().getLast())
                .content(StandardCharsets.ISO_8859_1)
                .contains("v".repeat(16_000));
        for (int i = 0; i < 4; i++) {
            logs.manager.checkpoint();
        }
        for (Path file : logs.journalFiles()) {
            assertThat(file).hasBinaryContent(new byte[logs.filledBytes]);
        }
    }

    @Test
    void whatAStreamHasLeftInAFileIsNoDamage() {
        logs.filledBytes = 1 << 20;
        logs.filled();
        for (int i = 0; i < 30; i++) {
            logs.append(A, 16_000);
            logs.threads.run();
        }
        logs.manager.checkpoint();
        logs.manager.checkpoint();
        logs.write();

        assertSurvivesAPowerCut();

        assertThat(logs.manager.losses().partitionCount()).isZero();
    }

    @Test
    void aSmallWriteToOneLogTakesOneFsyncOfAFileThatDoesNotGrow() throws IOException {
        logs.filled().disk.takeForced();

        logs.append(A, 10);
        logs.threads.run();

        assertThat(forced()).containsExactly("journal");
        assertThat(logs.journalFiles())
                .singleElement()
                .matches(file -> file.toFile().length() == logs.filledBytes);
    }

    @Test
    void largeBatchesAreNotWrittenTwiceAndSmallOnesReturnToTheJournal() {
        logs.filled().disk.takeForced();

        logs.append(A, 300_000);
        logs.threads.run();
        assertThat(forced()).containsExactly("a-0", "log");
        logs.append(A, 300_000);
        logs.disk.onForce(file -> {
            logs.disk.onForce(any -> {});
            logs.append(A, 10);
        });
        logs.threads.run();
        assertThat(forced()).containsExactly("log", "journal");

        assertThat(logs.acknowledged.get(A)).hasSize(7);
        assertSurvivesAPowerCut();
    }

    @Test
    void newPartitionsAndSegmentsNeedNoFsyncOfTheirOwn() throws IOException {
        logs.storage = task -> {};
        logs.filled()
                .create(IntStream.range(0, 20)
                        .mapToObj(i -> new TopicPartition("c", i))
                        .toList());
        logs.log(A).rollIf(active -> true, logs.log(A).nowMs());
        logs.disk.takeForced();

        logs.write();

        assertThat(forced()).containsExactly("journal");
        assertThat(logs.acknowledged.values()).noneMatch(Map::isEmpty);
        assertSurvivesAPowerCut();
        assertThat(logs.manager.losses().partitionCount()).isZero();
    }

    @Test
    void recordsThatWaitForARoundDoNotReturnAfterTheirTruncation() throws IOException {
        logs.filled().manager.checkpoint();
        logs.append(A, 300_000);
        logs.disk.onForce(file -> {
            logs.disk.onForce(any -> {});
            logs.append(A, 10);
        });
        logs.threads.runOne(); // syncs the large append, and leaves the small one to the next round
        logs.disk.onForce(file -> logs.threads.run());

        logs.manager.cutTo(A, 5);

        logs.disk.onForce(file -> {});
        logs.acknowledged.get(A).remove(5L);
        logs.write();
        logs.manager.closeCleanly();
        assertNoTraceOfAJournal();
        assertSurvivesAPowerCut();
    }

    @Test
    void aCleanStartSyncsNoLogAndNeitherDoesTheFirstWrite() {
        logs.filled().manager.closeCleanly();
        logs.close();
        logs.disk.takeForced();

        logs.open();
        logs.write();

        assertThat(forced()).doesNotContain("log", "a-0", "b-0");
        assertSurvivesAPowerCut();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStartAfterACrashSyncsEachLogOnceAndTheFirstWriteNone(boolean losesPower) {
        logs.maxFileBytes = 1000;
        logs.storage = task -> {};
        logs.filled();
        if (losesPower) {
            logs.loseUnsyncedWrites();
        }
        logs.close();
        logs.disk.takeForced();

        logs.open();
        logs.write();

        assertThat(forced())
                .filteredOn(List.of("log", "a-0", "b-0")::contains)
                .containsExactlyInAnyOrder("log", "log", "a-0", "b-0");
        assertSurvivesAPowerCut();
    }

    @Test
    void theFramesOfAnEarlierUseOfAFileAreNotReplayed() throws IOException {
        logs.filledBytes = 100; // so the file is reused as it is
        byte[] first = Files.readAllBytes(logs.filled().journalFiles().get(0));
        logs.manager.periodicCheckpoint();
        logs.log(A).deleteRecordsBefore(4);
        logs.append(B, 10);
        logs.threads.run();
        assertThat(Files.readAllBytes(logs.journalFiles().get(1))).startsWith(first);

        logs.loseUnsyncedWrites();
        logs.folder = DataFolder.open(logs.data(), 1, logs.disk);
        LogManager.open(logs.folder, TestLogs.context(logs.disk, logs.clock, Runnable::run));

        assertThat(logs.data().resolve("a-0").resolve(SEGMENT)).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 16 << 10})
    void anIdleJournalSoonHasNoRecordsAndSyncsNothing(int filledBytes) throws IOException {
        logs.filledBytes = filledBytes;
        logs.filled().manager.checkpoint();
        logs.manager.checkpoint();
        logs.manager.checkpoint();
        logs.disk.takeForced();

        logs.manager.periodicCheckpoint();

        assertThat(forced()).isEmpty();
        assertThat(logs.journalFiles()).hasSize(2);
        for (Path file : logs.journalFiles()) {
            assertThat(file).hasBinaryContent(new byte[filledBytes]);
        }
    }

    @Test
    void aRoundThatExceedsTheBufferTakesSeveralFrames() {
        for (int i = 0; i < 10; i++) {
            logs.define(new TopicPartition("c", i), "first");
        }
        logs.filled().disk.takeForced();

        logs.specs.keySet().forEach(partition -> logs.append(partition, 190_000));
        logs.threads.run();

        assertThat(forced()).containsExactly("journal", "journal");
        assertSurvivesAPowerCut();
    }

    @Test
    void theSegmentIsSyncedAfterAFailedAppend() {
        logs.filled().disk.leaveRoomFor(100);
        assertThatThrownBy(() -> logs.append(A, 1000)).isInstanceOf(BrokerException.class);
        logs.disk.makeRoom();
        logs.disk.takeForced();

        logs.write();

        assertThat(forced()).containsExactly("a-0", "log", "journal");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void theNextCheckpointNoticesADeletedSegment() throws IOException {
        Files.delete(logs.filled().log(A).folder().resolve(SEGMENT));

        logs.manager.periodicCheckpoint();

        assertThat(logs.log(A).durability().outOfService()).isPresent();
        assertThat(logs.log(B).durability().outOfService()).isEmpty();
    }

    @Test
    void theNextCheckpointNoticesAHoleInASegment() throws IOException {
        TestClock clock = TestClock.standing();
        logs.clock = clock;
        Path segment = logs.filled().log(A).folder().resolve(SEGMENT);
        clock.advanceMs(1); // appends note the end once in a millisecond
        logs.write();
        Files.write(segment, new byte[(int) Files.size(segment)]);

        logs.manager.periodicCheckpoint();

        assertThat(logs.log(A).durability().outOfService().orElseThrow().message())
                .contains("has other bytes before position");
        assertSurvivesAPowerCut();
    }

    @Test
    void aSnapshotThatAPowerCutHasLeftAheadOfAReplayedLogIsNoLoss() throws IOException {
        logs.filled().manager.checkpoint();
        logs.write();
        logs.loseUnsyncedWrites();
        logs.power.replace(logs.data().resolve(A.toString()).resolve("00000000000000000006.snapshot"), new byte[0]);

        try (CapturedLog log = new CapturedLog()) {
            logs.open();

            assertThat(log.warnings()).noneMatch(line -> line.contains("had been written"));
        }
        logs.assertNothingLost();
    }

    @Test
    void aRoundReadsNoSegment() {
        logs.filled().append(A, 10);
        logs.append(B, 10);
        long readBefore = logs.disk.bytesRead();

        logs.threads.run();

        assertThat(logs.disk.bytesRead()).isEqualTo(readBefore);
        assertThat(logs.acknowledged.values()).allMatch(records -> records.size() == 5);
    }

    @Test
    void aFailedJournalIsReplacedAtTheNextCheckpoint() {
        logs.filled().disk.failForce(file -> file.toString().endsWith(".journal"));
        logs.write();
        logs.disk.failForce(false);
        logs.disk.takeForced();

        logs.write();
        assertThat(forced()).containsExactly("log", "log");
        logs.manager.checkpoint();
        logs.disk.takeForced();
        logs.write();

        assertThat(forced()).containsOnly("journal");
        assertThat(logs.acknowledged.get(A)).hasSize(7);
        assertSurvivesAPowerCut();
    }

    @Test
    void atMostFourFilesWaitForLogsThatCannotBeSynced() throws IOException {
        for (int i = 0; i < 6; i++) {
            logs.define(new TopicPartition("c", i), "first");
        }
        logs.filled();

        for (int i = 0; i < 6; i++) {
            Path failing = logs.log(new TopicPartition("c", i)).folder();
            logs.append(new TopicPartition("c", i), 10);
            logs.append(A, 10);
            logs.threads.run();
            logs.power.breakSync(failing.resolve(SEGMENT)::equals);
            logs.manager.checkpoint();
        }

        assertThat(logs.journalFiles()).hasSize(4);
        assertThat(logs.acknowledged.get(A)).hasSize(10);
        assertSurvivesAPowerCut();
    }

    @Test
    void fullFilesThatWaitForTheStorageThreadAreAllReplayed() throws IOException {
        logs.maxFileBytes = 1;
        logs.storage = task -> {};

        assertThat(logs.filled().journalFiles()).hasSize(4);

        assertSurvivesAPowerCut();
        assertThat(logs.manager.losses().of(A)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void theSegmentsAreSyncedIfSomebodyDeletesOrEmptiesTheJournal(boolean deletes) throws IOException {
        Path file = logs.filled().journalFiles().get(0);
        if (deletes) {
            logs.power.delete(file);
        } else {
            logs.power.replace(file, new byte[0]);
            logs.manager.periodicCheckpoint(); // until then, the writer does not notice another file with the name
        }
        logs.power.syncFolder(file.getParent());

        logs.write();

        assertThat(logs.acknowledged.get(A)).hasSize(5);
        assertSurvivesAPowerCut();
    }

    @Test
    void aFailedSyncLeavesNoHoleAlthoughTheDiskTookNoOtherWrite() {
        logs.filled().manager.checkpoint();
        logs.append(A, 100_000);
        logs.power.breakSync(file -> true);
        logs.disk.failWrite(file -> true);
        logs.threads.run();
        assertThat(logs.log(A).durability().outOfService()).isPresent();
        logs.close();
        logs.power.breakSync(file -> false);
        logs.disk.failWrite(file -> false);

        logs.open();
        logs.write();

        assertThat(logs.acknowledged.get(A)).containsKey(5L);
        assertSurvivesAPowerCut();
    }

    @Test
    void aFailedSyncOfTheReplayLeavesNoHoleBeforeLaterRecords() {
        logs.filled().append(A, 20_000);
        logs.close();
        logs.power.breakSync(file -> file.endsWith(Path.of(A.toString(), SEGMENT)));
        logs.open();
        assertThat(logs.log(A).durability().outOfService()).isPresent();
        logs.close();
        logs.power.breakSync(file -> false);

        logs.open();
        logs.write();

        assertThat(logs.acknowledged.get(A)).containsKey(5L);
        assertSurvivesAPowerCut();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege there")
    void aLinkedDirectoryKeepsItsEntriesUntilItsDiskIsBack(@TempDir Path other) throws IOException {
        logs.filled().loseUnsyncedWrites();
        logs.disk = new FaultyDisk();
        Path link = logs.data().resolve(A.toString());
        Files.move(link, other.resolve("unmounted"));
        Files.createSymbolicLink(link, other.resolve("mounted"));
        logs.open();
        assertThat(logs.log(A).durability().outOfService()).isPresent();
        logs.close();

        Files.move(other.resolve("unmounted"), other.resolve("mounted"));
        logs.open();

        logs.assertNothingLost();
    }

    @Test
    void logsWithoutSyncedCommitsGetNoJournal() throws IOException {
        logs.specs.replaceAll(
                (partition, spec) -> new LogSpec("first", spec.config().with(FlushConfig.OS), false));

        logs.filled();

        assertNoTraceOfAJournal();
    }

    @Test
    void aCleanStopRemovesTheJournal() throws IOException {
        logs.filled().manager.periodicCheckpoint();
        logs.write();
        assertThat(logs.folder.hasJournal()).isTrue();

        logs.manager.closeCleanly();

        assertThat(logs.data().resolve("clean-shutdown")).exists();
        assertNoTraceOfAJournal();
    }

    @Test
    void aLogThatCannotBeReplayedKeepsItsEntriesWhileTheOthersChange() throws IOException {
        logs.filled().loseUnsyncedWrites();
        logs.disk.failWrite(file -> file.endsWith(Path.of(A.toString(), SEGMENT)));

        logs.open();
        assertThat(logs.log(A).durability().outOfService().orElseThrow().message())
                .contains("replaying the journal into a-0");
        logs.manager.cutTo(B, 1);
        logs.manager.closeCleanly();
        logs.loseUnsyncedWrites();
        logs.open();

        assertThat(logs.read(A)).isEqualTo(logs.acknowledged.get(A));
        assertThat(logs.read(B)).containsOnlyKeys(0L);
    }

    @Test
    void aReplayThatFindsTheDiskFullEndsTheStartAndCanBeRepeated() {
        logs.filled().loseUnsyncedWrites();
        logs.disk.shrinkTo(500);

        assertThatThrownBy(logs::open).hasMessageContainingAll("replaying the journal", "No space left", "Free some");
        logs.close();
        logs.disk.makeRoom();
        logs.open();

        logs.assertNothingLost();
    }

    /** The previous release does not write meta.json again if that has a journal already. */
    @Test
    void theJournalOfARollbackBetweenTwoCrashesIsReplayed() {
        logs.filled().folder.setJournal(List.of(0L));
        logs.loseUnsyncedWrites();

        logs.open();

        logs.assertNothingLost();
    }

    /** The positions are in each field of the first frame's header, in an entry, and in the second frame. */
    @ParameterizedTest
    @ValueSource(ints = {0, 8, 12, 16, 19, 22, 100, 900})
    void damageInTheMiddleIsReportedAndLaterRecordsAreKept(int position) throws IOException {
        logs.filled().loseUnsyncedWrites();
        Path file = logs.journalFiles().get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);

        logs.open();

        assertDamageIsReported(file);
        assertThat(logs.log(A).logEndOffset()).isEqualTo(4);
        assertThat(logs.log(A).folder()).isDirectoryContaining("glob:**.log.set-aside");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.5, 0.99})
    void anUnreadableSectorIsDamageAndTheOtherFramesAreReplayed(double place) throws IOException {
        logs.filled();
        for (int i = 0; i < 30; i++) {
            logs.write();
        }
        logs.loseUnsyncedWrites();
        Path file = logs.journalFiles().get(0);
        logs.disk.failRead(file, (long) (place * framesEnd(file)));

        logs.open();

        assertDamageIsReported(file);
        assertThat(logs.log(A).logEndOffset()).isGreaterThan(25);
    }

    @Test
    void aGarbledLastBlockIsNotTakenForTheEnd() throws IOException {
        logs.filled().loseUnsyncedWrites();
        Path file = logs.journalFiles().get(0);
        byte[] bytes = Files.readAllBytes(file);
        int block = framesEnd(file) / 512 * 512;
        Arrays.fill(bytes, block, block + 512, (byte) 0x5a);
        Files.write(file, bytes);

        logs.open();

        assertDamageIsReported(file);
    }

    @Test
    void anEntryBeyondTheEndOfItsSegmentLeavesNoHole() throws IOException {
        logs.filled().manager.checkpoint();
        logs.write();
        logs.loseUnsyncedWrites();
        Path segment = logs.data().resolve(A.toString()).resolve(SEGMENT);
        logs.power.replace(segment, new byte[0]);

        logs.open();

        assertThat(segment).isEmptyFile();
        assertThat(logs.manager.losses().of(A)).extracting(Loss::kind).containsExactly(Loss.Kind.END);
    }

    @Test
    void aDeletedJournalIsReportedOnce() throws IOException {
        logs.filled().loseUnsyncedWrites();
        logs.disk.deleteFolder(logs.data().resolve(JournalFile.FOLDER));

        logs.open();

        assertThat(logs.log(A).hasLostRecords()).isTrue();
        assertThat(logs.manager.losses().of(A)).extracting(Loss::kind).containsExactly(Loss.Kind.JOURNAL);
        logs.manager.closeCleanly();
        assertNoTraceOfAJournal();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJournalThatTheBrokerHasRemovedIsNoLoss(boolean stopsCleanly) throws IOException {
        logs.filled();
        if (stopsCleanly) {
            logs.manager.closeCleanly();
        }
        logs.close();
        try (DataFolder folder =
                DataFolder.open(logs.data(), 1, logs.disk)) { // opens no log, which would sync its folder
            LogManager.open(folder, TestLogs.context(logs.disk, logs.clock, Runnable::run));
            logs.disk.syncFolder(logs.data());
        }

        assertSurvivesAPowerCut();

        assertThat(logs.manager.losses().partitionCount()).isZero();
    }

    @Test
    void aMissingEndIsDamageIfAnotherFileFollows() throws IOException {
        Path file = tearLastFrame();
        JournalFile next = JournalFile.of(file).orElseThrow().successor();
        logs.power.replace(next.path(), new byte[0]);
        try (JournalWriter writer = JournalWriter.open(logs.power, next, 0)) {
            writer.finish();
        }

        logs.open();

        assertDamageIsReported(file);
    }

    @Test
    void anInterruptedLastWriteIsNoDamage() throws IOException {
        tearLastFrame();

        logs.open();

        assertThat(logs.read(A)).hasSize(3);
        assertThat(logs.manager.losses().of(A)).isEmpty();
    }

    @Test
    void acceptLossWaitsForTheReplay() {
        logs.filled().loseUnsyncedWrites();

        assertThatThrownBy(new LogRepair(FileSystem.local(), logs.data().resolve("a-0"))::run)
                .hasMessageContaining("start and stop the broker first");
    }

    private Path tearLastFrame() throws IOException {
        logs.filled().loseUnsyncedWrites();
        Path file = logs.journalFiles().get(0);
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, framesEnd(file) - 10, bytes.length, (byte) 0);
        return Files.write(file, bytes);
    }

    private static int framesEnd(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private void assertDamageIsReported(Path file) {
        assertThat(Path.of(file + ".damaged")).exists();
        for (TopicPartition partition : List.of(A, B)) {
            assertThat(logs.log(partition).hasLostRecords()).isTrue();
            assertThat(logs.manager.losses().of(partition))
                    .extracting(Loss::kind)
                    .contains(Loss.Kind.JOURNAL);
        }
    }

    private void assertSurvivesAPowerCut() {
        logs.loseUnsyncedWrites();
        logs.open();
        logs.assertNothingLost();
    }

    private void assertNoTraceOfAJournal() throws IOException {
        assertThat(logs.journalFiles()).isEmpty();
        assertThat(logs.folder.hasJournal()).isFalse();
    }

    /** The suffixes of the files, and the names of the folders. */
    private List<String> forced() {
        return logs.disk.takeForced().stream()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .toList();
    }
}
