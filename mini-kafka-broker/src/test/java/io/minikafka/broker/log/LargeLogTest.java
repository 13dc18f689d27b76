package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batchOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.producer.ProducerSnapshot;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.OffsetIndex;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.TimeIndex;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** That a start does not grow with the data: what it reads and opens is counted, not timed. */
@Tag("slow")
final class LargeLogTest {
    private static final TopicPartition PARTITION = new TopicPartition("large", 0);
    private static final LogSpec SPEC = TestLogs.unreplicated("WrwUkTc9SXSd0ELmEDmc1A", LogConfig.DEFAULT);
    private static final int SEGMENTS = 1000;
    private static final int SEGMENT_BYTES = 50_000_000;
    private static final int BATCHES = 10;

    @TempDir
    private Path data;

    private final FaultyDisk disk = new FaultyDisk();

    @Test
    void fiftyGigabytesInAThousandSegmentsAreNotReadAfterACleanStop() throws IOException {
        writeSegments();
        writeSnapshot((long) SEGMENTS * BATCHES);
        Files.writeString(data.resolve("clean-shutdown"), "");

        Deque<Runnable> background = new ArrayDeque<>();
        try (DataFolder folder = DataFolder.open(data, 1, disk)) {
            LogManager logs = LogManager.open(folder, TestLogs.context(disk, BrokerClock.system(), background::add));
            PartitionLog log = logs.openLog(PARTITION, SPEC);

            assertThat(log.sizeInBytes()).isEqualTo((long) SEGMENTS * SEGMENT_BYTES);
            assertThat(log.logEndOffset()).isEqualTo((long) SEGMENTS * BATCHES);
            assertThat(disk.bytesRead()).isLessThan(100_000);
            assertThat(disk.filesOpened()).isLessThan(20);

            background.forEach(Runnable::run); // looks for missing segments, by the last batch of each
            assertThat(disk.bytesRead()).isLessThan(5_000L * SEGMENTS);
            logs.closeAll();
        }
    }

    @Test
    void afterAKillOnlyWhatLiesAfterTheRecoveryPointIsRead() throws IOException {
        writeSegments();
        long recoveryPoint = (long) SEGMENTS * BATCHES - 2;
        writeSnapshot(recoveryPoint);
        Files.writeString(data.resolve("recovery-point-offset-checkpoint"), "0\n1\nlarge 0 " + recoveryPoint + "\n");

        try (DataFolder folder = DataFolder.open(data, 1, disk)) {
            LogManager logs = LogManager.open(folder, TestLogs.context(disk, BrokerClock.system(), Runnable::run));
            PartitionLog log = logs.openLog(PARTITION, SPEC);

            // The batches there are holes in a file, which no CRC fits: they are read, searched for valid ones, and cut
            // off.
            assertThat(log.logEndOffset()).isEqualTo(recoveryPoint);
            long afterIt = 2L * SEGMENT_BYTES / BATCHES;
            assertThat(disk.bytesRead()).isLessThan(5 * afterIt + 200_000);
            logs.closeAll();
        }
    }

    /** As a log without numbered producers has it. */
    private void writeSnapshot(long offset) throws IOException {
        Files.write(
                SegmentFiles.path(data.resolve(PARTITION.toString()), offset, SegmentFiles.SNAPSHOT),
                ProducerSnapshot.of(
                        new ProducerStates(PARTITION, 1, ProducerStates.newBudget(), BrokerClock.system()), List.of()));
    }

    /** Each batch has its header and, for a body, a hole in the file. */
    private void writeSegments() throws IOException {
        DataFolder.open(data, 1, disk).close(); // only a folder of a broker is opened
        Path folder = Files.createDirectories(data.resolve(PARTITION.toString()));
        Files.writeString(folder.resolve(LeaderEpochs.FILE), "0\n1\n0 0\n");
        int batchBytes = SEGMENT_BYTES / BATCHES;
        for (int i = 0; i < SEGMENTS; i++) {
            long baseOffset = (long) i * BATCHES;
            try (FileChannel file = FileChannel.open(
                    SegmentFiles.path(folder, baseOffset, SegmentFiles.LOG),
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.WRITE)) {
                for (int b = 0; b < BATCHES; b++) {
                    ByteBuffer header = batchOf(100, i);
                    header.putLong(RecordBatch.BASE_OFFSET_AT, baseOffset + b);
                    header.putInt(RecordBatch.LEADER_EPOCH_AT, 0);
                    header.putInt(RecordBatch.LENGTH_AT, batchBytes - RecordBatch.LOG_OVERHEAD);
                    file.write(header, (long) b * batchBytes);
                }
                file.write(ByteBuffer.allocate(1), SEGMENT_BYTES - 1L);
            }
            writeIndexes(folder, baseOffset, batchBytes, i);
        }
    }

    private static void writeIndexes(Path folder, long baseOffset, int batchBytes, long timestamp) throws IOException {
        ByteBuffer index = ByteBuffer.allocate((BATCHES - 1) * OffsetIndex.ENTRY_BYTES);
        for (int b = 1; b < BATCHES; b++) {
            index.putInt(b).putInt(b * batchBytes);
        }
        Files.write(SegmentFiles.path(folder, baseOffset, SegmentFiles.INDEX), index.array());
        byte[] timeIndex = ByteBuffer.allocate(TimeIndex.ENTRY_BYTES)
                .putLong(timestamp)
                .putInt(0)
                .array();
        Files.write(SegmentFiles.path(folder, baseOffset, SegmentFiles.TIME_INDEX), timeIndex);
    }
}
