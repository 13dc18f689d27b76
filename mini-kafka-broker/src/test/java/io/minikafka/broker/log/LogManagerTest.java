package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.disk.Checkpoints;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.recovery.ReadCheckBudget;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.sync.SharedSyncs;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.DiskThreads;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class LogManagerTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final LogSpec SPEC = TestLogs.unreplicated("WrwUkTc9SXSd0ELmEDmc1A", LogConfig.DEFAULT);
    private static final TopicPartition EVENTS = new TopicPartition("my-events", 12);

    @TempDir
    private Path data;

    private final FaultyDisk disk = new FaultyDisk();
    private final Queue<Runnable> storageTasks = new ArrayDeque<>();
    private DataFolder folder;
    private LogManager logs;

    @BeforeEach
    void start() {
        folder = DataFolder.open(data, 1, disk);
        logs = LogManager.open(folder, TestLogs.context(disk, BrokerClock.system(), storageTasks::add));
    }

    @AfterEach
    void crash() {
        logs.closeAll();
        folder.close();
    }

    private void runStorageTasks() {
        while (!storageTasks.isEmpty()) {
            storageTasks.remove().run();
        }
    }

    @Test
    void compactedLogsAreDeletedWithOneWriteOfTheCleanersOffsets() {
        for (TopicPartition partition : List.of(ORDERS, EVENTS)) {
            logs.openLog(partition, SPEC).append(batch(1, "a"), 0);
            logs.cleanerOffsets().put(partition, 1);
        }
        disk.takeForced();

        logs.deleteAll(List.of(ORDERS, EVENTS));

        assertThat(disk.takeForced())
                .filteredOn(file -> file.contains("cleaner-offset"))
                .hasSize(1);
        assertThat(logs.cleanerOffsets().cleanedUpTo(EVENTS)).isZero();
    }

    @Test
    void aCheckpointWritesDownHowFarTheLogsAreOnTheDisk() throws IOException {
        logs.openLog(ORDERS, SPEC).append(batch(1, "a", "b"), 0);
        logs.openLog(EVENTS, SPEC);

        assertThat(logs.checkpoint()).isTrue();

        assertThat(Files.readString(data.resolve("recovery-point-offset-checkpoint")))
                .isEqualTo(Checkpoints.of("my-events 12 0", "orders 0 2"));
        assertThat(logs.onDisk()).containsExactly(EVENTS, ORDERS);
    }

    /** A test suite leaves its topics behind, with all their producers. */
    @Test
    void aCheckpointTakesTheRoomForNewProducersFromThoseThatHaveBeenSilentForTheLongestTime() {
        TestClock clock = TestClock.standing();
        LogContext usual = TestLogs.context(disk, clock, storageTasks::add);
        logs = LogManager.open(
                folder,
                new LogContext(
                        disk,
                        clock,
                        clock,
                        usual.storage(),
                        usual.storageSyncs(),
                        usual.producerIdExpiration(),
                        usual.flush(),
                        usual.afterRollFlush(),
                        usual.stats(),
                        usual.gaps(),
                        new Budget(100),
                        new ReadCheckBudget(),
                        SharedSyncs.none(),
                        new DiskThreads(Runnable::run),
                        new DiskThreads(Runnable::run),
                        new WritePacing()));
        PartitionLog oldest = logs.openLog(ORDERS, SPEC);
        PartitionLog older = logs.openLog(EVENTS, SPEC);
        write(oldest, 50);
        logs.checkpoint();
        clock.advanceMs(3_600_000);
        write(older, 25);
        logs.checkpoint();
        clock.advanceMs(600_000);
        PartitionLog fresh = logs.openLog(new TopicPartition("fresh", 0), SPEC);

        write(fresh, 25);
        logs.checkpoint();

        assertThat(oldest.transactions().producers()).hasSize(25);
        assertThat(older.transactions().producers()).hasSize(25);
        write(logs.openLog(new TopicPartition("fresh", 1), SPEC), 25); // none is refused
    }

    private static void write(PartitionLog log, int producers) {
        for (int id = 0; id < producers; id++) {
            log.append(batch(id, (short) 0, 0, 1, "a"), 0);
        }
    }

    @Test
    void aTruncationLowersTheRecoveryPointAndTheLogGoesOn() throws IOException {
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 0);
        log.append(batch(1, "b"), 0);
        logs.checkpoint();

        PartitionLog cut = logs.cutTo(ORDERS, 1);

        assertThat(Files.readString(data.resolve("recovery-point-offset-checkpoint")))
                .isEqualTo(Checkpoints.of("orders 0 1"));
        assertThat(logs.log(ORDERS)).containsSame(cut);
        assertThat(logs.cutTo(ORDERS, 1)).isSameAs(cut);
        cut.append(batch(1, "c"), 1);
        assertThat(Batches.values(readAll(cut, 100))).containsExactly("a", "c");
        assertThatThrownBy(() -> log.append(batch(1, "d"), 0)).hasMessageContaining("is closed");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void aFlushThatEndsAfterATruncationWritesNoLeaderEpochs() throws IOException {
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 3);
        logs.checkpoint();
        log.append(batch(1, "b"), 5);
        disk.onForce(path -> {
            disk.onForce(next -> {});
            logs.cutTo(ORDERS, 1);
        });

        assertThatThrownBy(log::flush).hasMessageContaining("is closed");

        assertThat(Files.readString(data.resolve("orders-0").resolve("leader-epoch-checkpoint")))
                .isEqualTo("0\n1\n3 0\n");
    }

    @Test
    void afterAFailedTruncationTheLogIsCheckedAlthoughTheLastStopWasClean() throws IOException {
        logs.closeCleanly();
        folder.close();
        start();
        logs.openLog(ORDERS, SPEC).append(batch(1, "a"), 3);
        logs.openLog(ORDERS, SPEC).append(batch(1, "b"), 4);
        disk.failTruncate(true);
        assertThatThrownBy(() -> logs.cutTo(ORDERS, 1)).hasMessageContaining("truncating orders-0");
        disk.failTruncate(false);
        logs.closeCleanly();
        assertThat(data.resolve("clean-shutdown")).doesNotExist();

        PartitionLog left = logs.openLog(ORDERS, SPEC);

        assertThat(left.logEndOffset()).isEqualTo(2);
        assertThat(left.epochs().endOf(3)).isEqualTo(new EpochEnd(3, 1));
        assertThat(left.epochs().latest()).isEqualTo(4);
    }

    @Test
    void anUncleanStartReadsFromTheRecoveryPointAndACleanOneReadsNothing() throws IOException {
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 0);
        logs.checkpoint();
        log.append(batch(1, "b"), 0);
        crash();
        start();
        assertThat(folder.stoppedCleanly()).isFalse();
        assertThat(Batches.values(readAll(logs.openLog(ORDERS, SPEC), 100))).containsExactly("a", "b");
        if (!Files.isReadable(Path.of("/proc/sys/kernel/random/boot_id"))) {
            folder.lostWritesAreKnown(); // as a broker does, which has to take this crash for a power failure
        }

        logs.closeCleanly();
        folder.close();
        start();
        assertThat(folder.stoppedCleanly()).isTrue();
        PartitionLog reopened = logs.openLog(ORDERS, SPEC);
        assertThat(reopened.recoveryPoint()).isEqualTo(2);
        assertThat(Batches.values(readAll(reopened, 100))).containsExactly("a", "b");
        crash();
        start();
        assertThat(folder.stoppedCleanly()).isFalse();
    }

    @Test
    void aDiskThatDoesNotSyncGetsNoCleanMark() throws IOException {
        logs.openLog(ORDERS, SPEC).append(batch(1, "a"), 0);
        disk.failForce(true);
        try (CapturedLog said = new CapturedLog()) {
            assertThat(logs.checkpoint()).isFalse();
            assertThat(said.warnings())
                    .first()
                    .asString()
                    .contains("orders-0 is out of service", "its records below offset 0 are on the disk");
            logs.closeCleanly();
            assertThat(said.warnings()).as("each failure is told once").hasSize(2);
        }
        disk.failForce(false);

        assertThat(data.resolve("clean-shutdown")).doesNotExist();
    }

    @Test
    void whatIsAppendedDuringACleanStopIsFoundByTheNextStart() throws IOException {
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 3);
        disk.onForce(path -> {
            if (path.toString().endsWith(LeaderEpochs.FILE + ".tmp")) { // the batches have been flushed before
                disk.onForce(any -> {});
                log.append(batch(1, "b"), 4);
            }
        });

        logs.closeCleanly();
        folder.close();
        start();

        PartitionLog reopened = logs.openLog(ORDERS, SPEC);
        assertThat(Batches.values(readAll(reopened, 100))).containsExactly("a", "b");
        assertThat(reopened.epochs().endOf(3)).isEqualTo(new EpochEnd(3, 1));
    }

    @Test
    void aCheckpointFileThatCannotBeReadMakesRecoveryBeginAtTheStart() throws IOException {
        logs.openLog(ORDERS, SPEC).append(batch(1, "a"), 0);
        logs.checkpoint();
        Files.writeString(data.resolve("recovery-point-offset-checkpoint"), "0\n1\norders zero 1\n");
        crash();
        try (CapturedLog said = new CapturedLog()) {
            start();
            assertThat(said.warnings()).hasSize(1);
        }
        assertThat(Batches.values(readAll(logs.openLog(ORDERS, SPEC), 100))).containsExactly("a");
    }

    @Test
    void aRecoveryPointThatTheLogHasLostIsForgottenAtOnce() throws IOException {
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 0);
        log.append(batch(1, "b"), 0);
        logs.checkpoint();
        crash();
        Path segment = SegmentFiles.path(data.resolve("orders-0"), 0, ".log");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 100));
        try (CapturedLog said = new CapturedLog()) {
            start();
            assertThat(logs.openLog(ORDERS, SPEC).logEndOffset()).isEqualTo(1);
            assertThat(said.warnings()).anyMatch(warning -> warning.contains("had been on the disk up to 2"));
        }

        assertThat(Files.readString(data.resolve("recovery-point-offset-checkpoint")))
                .isEqualTo(Checkpoints.of("orders 0 1"));
    }

    @Test
    void aLogIsNotOpenedWhileThatCannotBeWritten() throws IOException {
        logs.openLog(ORDERS, SPEC).append(batch(1, "a"), 0);
        logs.checkpoint();
        crash();
        Files.write(SegmentFiles.path(data.resolve("orders-0"), 0, ".log"), new byte[0]);
        start();
        disk.failRename(path -> path.toString().contains("recovery-point"));

        assertThatThrownBy(() -> logs.openLog(ORDERS, SPEC))
                .hasMessageContaining("the recovery points cannot be written");

        disk.failRename(false);
        assertThat(logs.openLog(ORDERS, SPEC).logEndOffset()).isZero();
    }

    @Test
    void aFolderOfAnEarlierTopicOfThatNameIsPutAway() throws IOException {
        logs.openLog(ORDERS, SPEC).append(batch(1, "of the old topic"), 0);
        logs.checkpoint();
        crash(); // after topics.json had a new topic of that name, and before its folders were made
        start();

        PartitionLog log = logs.openLog(ORDERS, TestLogs.unreplicated("G5stHsiGQCmr2bpEl5ezWw", LogConfig.DEFAULT));

        assertThat(log.logEndOffset()).isZero();
        assertThat(Files.readString(data.resolve("orders-0/partition.metadata")))
                .isEqualTo("version: 0\ntopic_id: G5stHsiGQCmr2bpEl5ezWw\n");
        runStorageTasks();
        assertThat(logs.onDisk()).containsExactly(ORDERS);
        assertThat(data.resolve("orders-0.0-delete")).doesNotExist();
    }

    @Test
    void aFolderThatDoesNotSayWhoseItIsIsTakenOver() throws IOException {
        logs.openLog(ORDERS, SPEC).append(batch(1, "of an earlier version"), 0);
        crash();
        Files.delete(data.resolve("orders-0/partition.metadata"));
        start();

        assertThat(Batches.values(readAll(logs.openLog(ORDERS, SPEC), 100))).containsExactly("of an earlier version");
        assertThat(data.resolve("orders-0/partition.metadata")).exists();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it deletes or replaces a file that is open")
    void aDeletedLogIsGoneAtOnceAndItsFilesLaterWhileReadersKeepTheirBytes() throws IOException {
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 0);
        try (LogRegion region = log.read(0, 100, 1)) {
            logs.deleteLog(ORDERS);

            assertThat(data.resolve("orders-0")).doesNotExist();
            assertThat(data.resolve("orders-0.0-delete")).exists();
            PartitionLog recreated = logs.openLog(ORDERS, SPEC);
            assertThat(recreated.logEndOffset()).isZero();
            runStorageTasks();
            assertThat(data.resolve("orders-0.0-delete")).doesNotExist();
            assertThat(Batches.values(Batches.read(region.readFully()))).containsExactly("a");
            assertThat(logs.log(ORDERS)).containsSame(recreated);
        }
        assertThatThrownBy(() -> log.append(batch(1, "b"), 0)).isInstanceOf(BrokerException.class);
    }

    @Test
    void filesThatWereNotDeletedInTimeAreDeletedAfterTheNextStart() {
        logs.openLog(ORDERS, SPEC);
        logs.deleteLog(ORDERS);
        storageTasks.clear();
        crash();

        start();
        runStorageTasks();

        assertThat(data.resolve("orders-0.0-delete")).doesNotExist();
        assertThat(logs.onDisk()).isEmpty();
    }

    @Test
    void aDamagedLogOnAFullDiskDoesNotKeepTheOthersFromBeingServed() throws IOException {
        TopicPartition other = new TopicPartition("other", 0);
        logs.openLog(other, SPEC).append(batch(1, "a"), 0);
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        log.append(batch(1, "a"), 0);
        log.append(batch(1, "b"), 0);
        logs.checkpoint();
        crash();
        Path segment = SegmentFiles.path(data.resolve("orders-0"), 0, ".log");
        byte[] content = Files.readAllBytes(segment);
        Arrays.fill(content, 0, RecordBatch.HEADER_BYTES, (byte) 0);
        Files.write(segment, content);
        start();
        disk.leaveRoomFor(0);

        Map<TopicPartition, PartitionLog> opened = logs.openLogs(Map.of(ORDERS, SPEC, other, SPEC));

        disk.makeRoom();
        assertThat(opened.get(ORDERS).durability().outOfService()).isPresent();
        assertThat(Batches.values(readAll(opened.get(other), 100))).containsExactly("a");
        assertThat(segment).hasBinaryContent(content);
    }

    @Test
    void manyLogsAreOpenedAndOneThatCannotBeOpenedIsNamed() {
        Map<TopicPartition, LogSpec> configs = new HashMap<>();
        for (int i = 0; i < 50; i++) {
            configs.put(new TopicPartition("many", i), SPEC);
        }

        assertThat(logs.openLogs(configs)).containsOnlyKeys(configs.keySet());
        assertThat(logs.onDisk()).hasSize(50);
        crash();
        disk.failOpen(path -> path.getParent().endsWith("many-17"));
        start();
        assertThat(logs.openLogs(configs).values().stream().flatMap(log -> log.durability().outOfService().stream()))
                .singleElement()
                .satisfies(state -> assertThat(state.reason()).startsWith("opening many-17 in "));
        disk.failOpen(path -> false);
    }
}
