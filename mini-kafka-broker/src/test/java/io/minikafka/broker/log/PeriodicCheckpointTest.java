package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A periodic checkpoint syncs the batches of all logs, and flushes the logs in turns. */
final class PeriodicCheckpointTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final LogSpec SPEC = TestLogs.unreplicated("WrwUkTc9SXSd0ELmEDmc1A", LogConfig.DEFAULT);
    private static final int BATCH_BYTES = batch(1, "a").remaining();

    @TempDir
    private Path data;

    private final FaultyDisk disk = new FaultyDisk();
    private final Queue<Runnable> storage = new ConcurrentLinkedQueue<>();
    private FileSystem files = disk;
    private DataFolder folder;
    private LogManager logs;

    @BeforeEach
    void start() {
        folder = DataFolder.open(data, 1, files);
        logs = LogManager.open(folder, TestLogs.context(files, BrokerClock.system(), storage::add));
    }

    @AfterEach
    void crash() {
        logs.closeAll();
        folder.close();
    }

    private List<PartitionLog> written(int count) {
        List<PartitionLog> all = IntStream.range(0, count)
                .mapToObj(i -> logs.openLog(new TopicPartition("many", i), SPEC))
                .toList();
        all.forEach(log -> log.append(batch(1, "a"), 0));
        return all;
    }

    /** Three batches of one producer, each in its own epoch. They are synced, but another log had the turn to be flushed. */
    private void syncOrders() {
        written(2);
        logs.periodicCheckpoint();
        PartitionLog log = logs.openLog(ORDERS, SPEC);
        for (int i = 0; i < 3; i++) {
            log.append(batch(7, (short) 0, i, 1, "a"), i);
        }
        logs.periodicCheckpoint();
        assertThat(log.durability().durableOffset()).isEqualTo(3);
        assertThat(data.resolve(SyncedOffsets.FILE)).hasContent("0\n1\norders 0 0 3\n");
    }

    private PartitionLog restart() {
        crash();
        start();
        return logs.openLog(ORDERS, SPEC);
    }

    private void cutOrders(int bytes) throws IOException {
        Path segment = SegmentFiles.path(data.resolve("orders-0"), 0, ".log");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), bytes));
    }

    @Test
    void allLogsAreSyncedAtOnceAndFlushedWithinTwelveRounds() {
        List<PartitionLog> all = written(24);
        logs.checkpoint();
        for (PartitionLog log : all) {
            log.append(batch(2, "b".repeat(5000)), 0);
            log.append(batch(3, "gets an entry in each index"), 0);
        }
        disk.takeForced();

        logs.periodicCheckpoint();

        assertThat(all).allMatch(log -> log.durability().durableOffset() == 3);
        assertThat(disk.takeForced())
                .as("segments, indexes of two logs, two checkpoint files")
                .hasSize(24 + 4 + 4);
        for (int round = 1; round < FlushRotation.ROUNDS; round++) {
            logs.periodicCheckpoint();
        }
        assertThat(all).allMatch(log -> log.storedRecoveryPoint() == 3);
        assertThat(data.resolve(SyncedOffsets.FILE)).doesNotExist();
    }

    @Test
    void otherTasksOfTheStorageThreadRunBetweenTheStepsOfALongCheckpoint() {
        List<PartitionLog> all = written(SideBySide.STEP + 1);
        storage.clear();

        logs.periodicCheckpoint();
        logs.periodicCheckpoint(); // shows the watchdog that the thread runs

        assertThat(all).filteredOn(log -> log.durability().durableOffset() == 1).hasSize(SideBySide.STEP);
        assertThat(storage).hasSize(1);
        storage.remove().run();
        assertThat(all).allMatch(log -> log.durability().durableOffset() == 1);
        assertThat(data.resolve(SyncedOffsets.FILE)).exists();
    }

    @Test
    void aLogDoesNotWaitWithManyBytesOrAfterARoll() throws IOException {
        List<PartitionLog> all = written(5);
        assertThat(new FlushRotation(BATCH_BYTES, 2L * BATCH_BYTES).next(all)).hasSameElementsAs(all.subList(0, 3));

        all.get(2).append(batch(1, "b"), 0);
        all.get(4).rollIf(any -> true, 0);

        assertThat(new FlushRotation(BATCH_BYTES, 1 << 20).next(all)).containsOnly(all.get(0), all.get(2), all.get(4));
    }

    @Test
    void recoveryFindsProducersAndEpochsInTheSyncedBatches() {
        syncOrders();

        PartitionLog log = restart();

        assertThat(log.hasLostRecords()).isFalse();
        assertThat(log.epochs().endOf(1)).isEqualTo(new EpochEnd(1, 2));
        assertThat(log.append(batch(7, (short) 0, 2, 1, "a"), 2).duplicate()).isTrue();
    }

    @Test
    void aLossOfSyncedRecordsIsReportedOnceAndTheirRemainsAreKept() throws IOException {
        syncOrders();
        cutOrders(BATCH_BYTES + 10);

        PartitionLog log = restart();

        assertThat(logs.losses().of(ORDERS))
                .extracting(loss -> loss.describe(log.folder()))
                .containsExactly("it begins again at offset 1, although it had records up to offset 2");
        assertThat(SegmentFiles.path(log.folder(), 1, SegmentFiles.DAMAGED)).hasSize(10);
        log.forgetLostRecords();
        assertThat(restart().hasLostRecords()).isFalse();
    }

    private void flipInOrders(int position) throws IOException {
        Path segment = SegmentFiles.path(data.resolve("orders-0"), 0, ".log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[position] ^= RecordBatch.CONTROL_BIT;
        Files.write(segment, bytes);
    }

    @Test
    void corruptSyncedBatchesCostNoLaterOnes() throws IOException {
        syncOrders();
        flipInOrders(BATCH_BYTES - 2);
        flipInOrders(2 * BATCH_BYTES - 2);

        for (int start = 0; start < 2; start++) {
            PartitionLog log = restart();

            assertThat(log.hasLostRecords()).isFalse();
            assertThat(Batches.values(Batches.read(log, 2, 1000))).containsExactly("a");
            assertThat(log.epochs().endOf(1)).isEqualTo(new EpochEnd(1, 2));
            assertThat(log.append(batch(7, (short) 0, 2, 1, "a"), 2).duplicate())
                    .isTrue();
            log.view().segment(0).closeUntilUsed(); // so that the sync reads the batches again
            assertThat(logs.checkpoint()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {RecordBatch.ATTRIBUTES_AT + 1, RecordBatch.LAST_OFFSET_DELTA_AT, RecordBatch.RECORD_COUNT_AT})
    void aCorruptMarkerOrHeaderIsNotTrusted(int position) throws IOException {
        syncOrders();
        flipInOrders(BATCH_BYTES + position);

        assertThat(restart().hasLostRecords()).isTrue();
    }

    @Test
    void aCorruptBatchAfterTheSyncedOffsetIsCut() throws IOException {
        syncOrders();
        logs.openLog(ORDERS, SPEC).append(batch(1, "a"), 2);
        flipInOrders(4 * BATCH_BYTES - 2);

        assertThat(restart().logEndOffset()).isEqualTo(3);
    }

    @Test
    void theFileHasTheSuffixThatBackupsCopyFirst() {
        assertThat(SyncedOffsets.FILE).endsWith("-checkpoint");
    }

    @Test
    void aTruncationIsNoLossAndHidesNone() throws IOException {
        syncOrders();

        logs.cutTo(ORDERS, 2);

        assertThat(restart().hasLostRecords()).isFalse();
        cutOrders(BATCH_BYTES);
        assertThat(restart().hasLostRecords()).isTrue();
    }

    @Test
    void aNewTopicDoesNotInheritTheSyncedOffset() {
        syncOrders();

        logs.createLog(ORDERS, SPEC);

        assertThat(restart().hasLostRecords()).isFalse();
    }

    @Test
    void aTruncationByAnOlderReleaseIsNoLoss() throws IOException {
        syncOrders();

        cutOrders(BATCH_BYTES);
        Files.writeString(data.resolve("recovery-point-offset-checkpoint"), "0\n1\norders 0 1\n");

        assertThat(restart().hasLostRecords()).isFalse();
    }

    @Test
    void anUnreadableFileIsReportedAndRemoved() throws IOException {
        syncOrders();
        Files.writeString(data.resolve(SyncedOffsets.FILE), "0\n1\norders 0\n");

        try (CapturedLog said = new CapturedLog()) {
            assertThat(restart().logEndOffset()).isEqualTo(3);
            assertThat(said.warnings()).singleElement().asString().contains("synced-offset-checkpoint cannot be read");
        }
        logs.closeCleanly();
        assertThat(data.resolve(SyncedOffsets.FILE)).doesNotExist();
    }

    @Test
    void aStartListsEachFolderOnceAndLogsOneLine() {
        Map<TopicPartition, LogSpec> specs = new HashMap<>();
        written(3).forEach(log -> specs.put(log.partition(), SPEC));
        logs.periodicCheckpoint();
        crash();
        List<String> calls = new CopyOnWriteArrayList<>();
        files = (FileSystem) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FileSystem.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(disk, arguments);
                });
        start();
        calls.clear();

        try (CapturedLog said = new CapturedLog()) {
            logs.openLogs(specs);
            assertThat(said.messages()).singleElement().asString().startsWith("recovered 2 of 3 logs: read 138 bytes");
        }

        assertThat(calls)
                .doesNotContain("createFolders")
                .filteredOn("list"::equals)
                .hasSize(3);
        assertThat(calls).filteredOn("exists"::equals).hasSizeLessThanOrEqualTo(3);
    }
}
