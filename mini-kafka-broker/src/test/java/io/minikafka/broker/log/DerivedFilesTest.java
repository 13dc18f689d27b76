package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.BadSector;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.TimestampType;
import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that a log derives from its batches are never believed over them. */
final class DerivedFilesTest {
    @TempDir
    private Path data;

    private TestLog test;

    @BeforeEach
    void open() {
        test = TestLog.opened(data, new LogConfig(1 << 20, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME));
    }

    @AfterEach
    void close() {
        test.close();
    }

    /** Aborts every second transaction, and returns the offsets of the others. */
    private List<Long> writeTransactions(int count) throws IOException {
        for (int producer = 0; producer < count; producer++) {
            test.appendTransactional(Batches.transactional(producer, 0, 0, "value"), 2);
            test.end(producer, 1, producer % 2 == 0);
        }
        test.log.flush();
        List<Long> committed = committed();
        assertThat(committed).hasSize(count / 2);
        return committed;
    }

    private List<Long> committed() {
        return test.committedFrom(0).stream().map(RecordBatch::baseOffset).toList();
    }

    private static void flip(Path file, int bit) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bit / 8] ^= (byte) (1 << (bit % 8));
        Files.write(file, bytes, StandardOpenOption.WRITE);
    }

    @Test
    void aStartFindsEachChangedByteOfATransactionIndex() throws IOException {
        List<Long> committed = writeTransactions(6);
        Path index = test.lastFile(SegmentFiles.TRANSACTION_INDEX);
        byte[] intact = Files.readAllBytes(index);

        for (int at = 0; at < intact.length; at++) {
            flip(index, 8 * at + 6);
            test.reopenAfterCleanStop().flush();

            assertThat(committed()).as("byte %s", at).isEqualTo(committed);
            assertThat(index).hasBinaryContent(intact);
        }
    }

    @Test
    void aStartFindsThatAllFilesButTheSegmentAndTheSnapshotAreDeleted() throws IOException {
        List<Long> committed = writeTransactions(6);
        test.reopenAfterCleanStop().close();
        for (Path file : test.files("")) {
            if (!file.toString().matches(".*[.](log|snapshot)")) {
                Files.delete(file);
            }
        }

        test.open(LastStop.CLEAN, 12);

        assertThat(committed()).isEqualTo(committed);
    }

    @Test
    void aTransactionIndexThatChangesWhileItIsUsedTakesTheLogOutOfServiceUntilItIsRebuilt() throws IOException {
        Random random = new Random(Seeds.one());
        List<Long> committed = writeTransactions(600);
        flip(test.lastFile(SegmentFiles.TRANSACTION_INDEX), random.nextInt(8 * 300 * TransactionIndex.ENTRY_BYTES));

        assertThatThrownBy(this::committed).hasMessageContaining("something else changed");
        assertThat(test.log.durability().outOfService()).isPresent();

        test.reopenAfterCrash();
        assertThat(committed()).isEqualTo(committed);
    }

    /** Opens a log without snapshots whose first segment, with an aborted transaction, cannot be read. Returns the committed offsets. */
    private List<Long> openWithUnreadableMarker(BadSector disk) throws IOException {
        writeTransactions(2);
        test.roll();
        List<Long> committed = writeTransactionsOf(7);
        test.reopenAfterCleanStop().close();
        for (Path file : test.files(SegmentFiles.SNAPSHOT)) {
            Files.delete(file);
        }
        disk.breakAt(test.files(SegmentFiles.LOG).get(0), 0);
        test.files = disk;
        test.open(LastStop.CLEAN, 6);
        return committed;
    }

    private List<Long> writeTransactionsOf(long producer) {
        test.appendTransactional(Batches.transactional(producer, 0, 0, "value"), 2);
        test.end(producer, 1, true);
        return committed();
    }

    @Test
    void aTransactionIndexThatWasBuiltWithoutSomeBatchesIsNotKeptForTheNextStart() throws IOException {
        BadSector disk = new BadSector(test.disk);
        List<Long> committed = openWithUnreadableMarker(disk);
        test.log.flush();

        disk.recover();
        test.reopenAfterCleanStop();

        assertThat(committed()).isEqualTo(committed);
    }

    @Test
    void aLogWhoseUnreadBatchesTurnOutIntactIsOutOfServiceUntilItIsOpenedAgain() throws IOException {
        BadSector disk = new BadSector(test.disk);
        List<Long> committed = openWithUnreadableMarker(disk);
        assertThat(test.log.durability().outOfService()).isEmpty();

        disk.recover();
        test.log.damage().check().step(0, 1 << 20);

        assertThatThrownBy(this::committed).hasMessageContaining("could not be read when the log was opened");
        test.reopenAfterCrash();
        assertThat(committed()).isEqualTo(committed);
    }

    @Test
    void anIntactTransactionIndexIsKeptAfterATruncationAtAnyEntry() throws IOException {
        List<Long> committed = writeTransactions(300);

        for (int transactions : new int[] {258, 256, 254, 128, 2}) {
            test.cutTo(2L * transactions).flush();
            try (CapturedLog said = new CapturedLog()) {
                test.reopenAfterCleanStop();

                assertThat(said.warnings()).isEmpty();
            }
            assertThat(committed()).isEqualTo(committed.subList(0, transactions / 2));
        }
    }

    @Test
    void aStartFindsEachChangedBitOfTheLeaderEpochs() throws IOException {
        for (int epoch = 0; epoch < 3; epoch++) {
            test.log.append(Batches.batch(1, "a", "b"), epoch);
        }
        test.log.flush();
        Path file = test.folder.resolve(LeaderEpochs.FILE);
        byte[] intact = Files.readAllBytes(file);

        for (int bit = 0; bit < 8 * intact.length; bit++) {
            flip(file, bit);
            PartitionLog log = test.reopenAfterCleanStop();
            log.flush();

            assertThat(IntStream.range(0, 6).map(offset -> log.epochs().at(offset)))
                    .as("bit %s", bit)
                    .containsExactly(0, 0, 1, 1, 2, 2);
            assertThat(file).hasBinaryContent(intact);
        }
    }

    @Test
    void rebuiltLeaderEpochsLeaveOutOneThatLaterBatchesContradict() throws IOException {
        for (int epoch : new int[] {0, 0, 0, 1, 1}) {
            test.log.append(Batches.batch(1, "a"), epoch);
        }
        test.reopenAfterCleanStop().flush();
        Path segment = test.lastFile(SegmentFiles.LOG);
        int secondBatch = (int) Files.size(segment) / 5;
        int epochField = Long.BYTES + Integer.BYTES; // after the offset and the length

        flip(segment, 8 * (secondBatch + epochField) + 4);
        flip(test.folder.resolve(LeaderEpochs.FILE), 0);
        PartitionLog log = test.reopenAfterCleanStop();

        assertThat(IntStream.range(0, 5).map(offset -> log.epochs().at(offset))).containsExactly(0, 0, 0, 1, 1);
    }

    @Test
    void aRaisedStartOffsetDeletesNothingOnASingleBroker() throws IOException {
        for (int i = 0; i < 9; i++) {
            test.log.append(Batches.batch(1, "a"), 0);
        }
        test.log.deleteRecordsBefore(2);
        test.reopenAfterCleanStop();

        flip(test.folder.resolve(LogStart.FILE), 8 * "0\n1\n".length() + 2);

        assertThat(test.reopenAfterCleanStop().logStartOffset()).isEqualTo(2);
    }
}
