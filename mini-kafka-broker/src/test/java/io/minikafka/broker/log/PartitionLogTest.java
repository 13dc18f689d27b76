package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.batchOf;
import static io.minikafka.broker.log.Batches.read;
import static io.minikafka.broker.log.Batches.readAll;
import static io.minikafka.broker.log.Batches.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.minikafka.broker.log.Batches.Read;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.recovery.ReadCheckBudget;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.log.sync.SharedSyncs;
import io.minikafka.broker.overload.Budget;
import io.minikafka.broker.stats.DiskStats;
import io.minikafka.broker.storage.DiskThreads;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.OpenFiles;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PartitionLogTest {
    @TempDir
    private Path data;

    @Test
    void givesRecordsTheirOffsetsInTheOrderOfTheAppends() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            AppendResult first = test.log.append(batch(100, "a", "b"), 7);
            AppendResult second = test.log.append(together(batch(200, "c"), batch(300, "d", "e")), 7);

            assertThat(first).isEqualTo(new AppendResult(0, 1, -1, false));
            assertThat(second).isEqualTo(new AppendResult(2, 4, -1, false));
            assertThat(test.log.logEndOffset()).isEqualTo(5);
            assertThat(test.log.epochs().latest()).isEqualTo(7);
            assertThat(readAll(test.log, 1000))
                    .containsExactly(
                            new Read(0, 100, "a"),
                            new Read(1, 101, "b"),
                            new Read(2, 200, "c"),
                            new Read(3, 300, "d"),
                            new Read(4, 301, "e"));
        }
    }

    @Test
    void usesNoOffsetTwiceIfMemoryRunsOutAfterAWrite() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(1, "a"), 0);
            test.log.replica().committedBy(() -> {
                throw new OutOfMemoryError("after the write");
            });
            assertThatThrownBy(() -> test.log.append(batch(2, "b"), 0)).isInstanceOf(OutOfMemoryError.class);
            test.log.replica().committedBy(() -> 0);

            assertThat(test.log.append(batch(3, "c"), 0).baseOffset()).isEqualTo(2);

            assertThat(readAll(test.log, 100)).extracting(Read::value).containsExactly("a", "b", "c");
            test.reopenAfterCrash();
            assertThat(readAll(test.log, 100)).extracting(Read::value).containsExactly("a", "b", "c");
        }
    }

    /** Each segment takes heap for as long as it exists: a client could fill it with segments of a kilobyte. */
    @Test
    void endsNoSmallSegmentWhileThereAreVeryMany() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            OpenFiles files = test.files.openFiles();
            int others = 0;
            while (!files.needLargerSegments()) {
                files.segmentAdded();
                others++;
            }
            for (int i = 0; i < 100; i++) {
                test.log.append(batchOf(200, i), 0);
            }
            assertThat(test.log.view().segmentCount()).isEqualTo(1);

            for (int i = 0; i < others; i++) {
                files.segmentRemoved();
            }
            test.log.append(batchOf(200, 100), 0);

            assertThat(test.log.view().segmentCount()).isEqualTo(2);
        }
    }

    /** Or after many attempts, the broker would take the heap for full. */
    @Test
    void aLogThatCannotBeOpenedDoesNotCount() throws IOException {
        Budget room = new Budget(1);
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(7, (short) 0, 0, 1, "a"), 0);
            test.roll();
            test.log.append(batch(8, (short) 0, 0, 1, "b"), 0);
            test.log.flush(); // writes a snapshot of the producers, which the next start does not trust
            test.log.close();
            OpenFiles files = test.files.openFiles();
            while (!files.needLargerSegments()) {
                files.segmentAdded();
            }
            files.segmentRemoved();
            LogContext context = new LogContext(
                    test.files,
                    test.clock,
                    test.clock,
                    Runnable::run,
                    new SideBySide("log-flusher", Runnable::run),
                    Duration.ofDays(1),
                    test.flushThreads,
                    () -> {},
                    new DiskStats(),
                    (partition, offset) -> {},
                    room,
                    new ReadCheckBudget(),
                    SharedSyncs.none(),
                    new DiskThreads(Runnable::run),
                    new DiskThreads(Runnable::run),
                    new WritePacing());
            int failures = 0;
            for (int changes = 0; changes < 10; changes++) {
                test.disk.stopAfter(changes);
                try (PartitionLog log = new LogLoader(
                                TestLog.PARTITION,
                                new FolderListing(context.files(), test.folder),
                                TestLog.SMALL,
                                context)
                        .open(LastStop.UNCLEAN, TestLog.checkpoints(0, 0, false))) {
                    assertThat(log.logEndOffset()).isEqualTo(2);
                    assertThat(room.isFull()).isTrue();
                } catch (BrokerException e) {
                    failures++;
                }
                assertThat(room.isFull()).isFalse();
                assertThat(files.needLargerSegments()).isFalse();
            }
            assertThat(failures).isBetween(1, 9);
        }
    }

    @Test
    void refusesOffsetsThatItDoesNotHaveAndNamesThoseThatItHas() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(100, "a", "b"), 0);

            assertThatThrownBy(() -> test.log.read(3, 100, 2))
                    .isInstanceOfSatisfying(
                            BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE))
                    .hasMessage("read of orders-0 at offset 3: the log has offsets 0 to 2");
            assertThatThrownBy(() -> test.log.read(-1, 100, 2)).hasMessageContaining("offset -1");
            try (LogRegion atTheEnd = test.log.read(2, 100, 2)) {
                assertThat(atTheEnd.isEmpty()).isTrue();
                assertThat(atTheEnd.readFully().remaining()).isZero();
            }
        }
    }

    @Test
    void readsWholeBatchesUpToTheLimitButAtLeastOne() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            for (int i = 0; i < 20; i++) {
                test.log.append(batchOf(200, i), 0);
            }

            assertThat(read(test.log, 3, 599)).extracting(Read::offset).containsExactly(3L, 4L);
            assertThat(read(test.log, 3, 600)).extracting(Read::offset).containsExactly(3L, 4L, 5L);
            assertThat(read(test.log, 3, 1)).extracting(Read::offset).containsExactly(3L);
            assertThat(read(test.log, 3, 0)).extracting(Read::offset).containsExactly(3L);
            assertThat(read(test.log, 3, Integer.MAX_VALUE)).hasSize(17);
            assertThat(read(test.log, 0, 3999)).hasSize(19);
        }
    }

    @Test
    void readsTheWholeBatchAroundAnOffset() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(100, "a", "b", "c"), 0);
            test.log.append(batch(200, "d", "e", "f"), 0);

            assertThat(Batches.values(read(test.log, 4, 1))).containsExactly("d", "e", "f");
        }
    }

    @Test
    void neverReadsPastTheHighWatermark() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            for (int i = 0; i < 60; i++) {
                test.log.append(batchOf(200, i), 0);
            }
            for (long highWatermark = 0; highWatermark <= 60; highWatermark++) {
                for (long offset = 0; offset < highWatermark; offset++) {
                    try (LogRegion region = test.log.read(offset, 1 << 20, highWatermark)) {
                        List<Read> records = read(region.readFully());
                        assertThat(records.get(0).offset()).isEqualTo(offset);
                        assertThat(records.get(records.size() - 1).offset()).isLessThan(highWatermark);
                    }
                }
                assertThat(test.log.read(highWatermark, 100, highWatermark).isEmpty())
                        .isTrue();
            }
        }
    }

    @Test
    void rollsBySize() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            List<Read> expected = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                ByteBuffer batch = batchOf(1000, i);
                test.log.append(batch, 0);
                expected.addAll(Batches.read(batch));
            }

            assertThat(test.files(".log")).hasSize(13);
            assertThat(test.files(".log").get(1).getFileName()).hasToString("00000000000000000008.log");
            for (Path file : test.files(".log")) {
                assertThat(Files.size(file)).isLessThanOrEqualTo(TestLog.SMALL.segmentBytes());
            }
            assertThat(test.log.sizeInBytes()).isEqualTo(100_000);
            assertThat(readAll(test.log, 2500)).isEqualTo(expected);
        }
    }

    @Test
    void rollsByTheAgeOfTheFirstRecord() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(1_000, "a"), 0);
            test.log.append(batch(61_000, "b"), 0);
            assertThat(test.files(".log")).hasSize(1);

            test.reopenAfterCleanStop();
            test.log.append(batch(61_001, "c"), 0);

            assertThat(test.files(".log")).hasSize(2);
            assertThat(Batches.values(readAll(test.log, 1000))).containsExactly("a", "b", "c");
        }
    }

    @Test
    void rollsByTheClockWhereRecordsHaveNoTime() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(-1, "a"), 0);
            test.clock.advanceMs(60_001);
            test.log.append(batch(-1, "b"), 0);

            assertThat(test.files(".log")).hasSize(2);
        }
    }

    @Test
    void rollsWhereAnIndexIsFull() throws IOException {
        LogConfig tinyIndex = new LogConfig(1 << 20, 60_000, 0, 60, TimestampType.CREATE_TIME);
        try (TestLog test = TestLog.opened(data, tinyIndex)) {
            for (int i = 0; i < 50; i++) {
                test.log.append(batch(i, "a"), 0);
            }
            test.log.flush();

            assertThat(test.files(".log").size()).isGreaterThan(5);
            for (Path file : test.files("index")) {
                assertThat(Files.size(file)).isLessThanOrEqualTo(60);
            }
            assertThat(readAll(test.log, 100)).hasSize(50);
        }
    }

    @Test
    void givesRecordsTheTimeOfTheBrokerWhereTheLogSaysSo() {
        LogConfig appendTime = new LogConfig(8192, 60_000, 512, 1 << 20, TimestampType.LOG_APPEND_TIME);
        try (TestLog test = TestLog.opened(data, appendTime)) {
            AppendResult result = test.log.append(batch(5, "a", "b"), 0);

            assertThat(result.logAppendTimeMs()).isEqualTo(test.clock.millis());
            assertThat(read(test.log, 0, 1000))
                    .containsExactly(new Read(0, test.clock.millis(), "a"), new Read(1, test.clock.millis(), "b"));
        }
    }

    @Test
    void findsTheFirstRecordAtOrAfterATime() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            for (int i = 0; i < 300; i++) {
                test.log.append(batch(i * 100L, "a", "b", "c".repeat(100)), 0);
            }
            for (int i = 0; i < 300; i++) {
                assertThat(test.log.offsetForTimestamp(i * 100L, 900)).contains(new TimestampOffset(i * 100L, 3L * i));
                assertThat(test.log.offsetForTimestamp(i * 100L + 2, 900))
                        .contains(new TimestampOffset(i * 100L + 2, 3L * i + 2));
            }
            assertThat(test.log.offsetForTimestamp(-5, 900)).contains(new TimestampOffset(0, 0));
            assertThat(test.log.offsetForTimestamp(29_903, 900)).isEmpty();
            assertThat(test.log.offsetForTimestamp(29_900, 897)).isEmpty();
        }
    }

    /** Otherwise each search would make the garbage collector stop all threads. */
    @Test
    void findsALargeRecordByItsTimeWithoutKeepingItInMemory() {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1024], Compression.GZIP);
        builder.append(5, null, new byte[20_000_000], List.of());
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (TestLog test =
                TestLog.opened(data, new LogConfig(1 << 20, 60_000, 512, 1 << 20, TimestampType.CREATE_TIME))) {
            test.log.append(
                    builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE),
                    0);
            long before = thread.getCurrentThreadAllocatedBytes();

            assertThat(test.log.offsetForTimestamp(1, 1)).contains(new TimestampOffset(5, 0));

            assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(2_000_000);
        }
    }

    @Test
    void keepsTheBytesOfARegionReadableAfterTheLogIsClosed() {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            test.log.append(batch(1, "a"), 0);
            FileChannel file;
            try (LogRegion region = test.log.read(0, 1000, 1)) {
                test.log.close();

                assertThat(Batches.values(Batches.read(region.readFully()))).containsExactly("a");
                file = region.channel();
                assertThat(file.isOpen()).isTrue();
            }
            assertThat(file.isOpen()).isFalse();
            assertThatThrownBy(() -> test.log.read(0, 1000, 1)).hasMessage("the log of orders-0 is closed");
            assertThatThrownBy(() -> test.log.append(batch(1, "a"), 0)).hasMessage("the log of orders-0 is closed");
        }
    }

    @Test
    void searchesOnceForTheRecordsOfOneBatch() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            for (int i = 0; i < 3; i++) {
                test.log.append(batch(1, "a", "b", "c"), 0);
            }
            long batchBytes = test.log.sizeInBytes() / 3;
            assertThat(positionOf(test, 4)).isEqualTo(batchBytes);
            long readBefore = test.disk.bytesRead();

            assertThat(positionOf(test, 5)).isEqualTo(batchBytes);

            assertThat(test.disk.bytesRead()).isEqualTo(readBefore);
            assertThat(positionOf(test, 6)).isEqualTo(2 * batchBytes);
            assertThat(positionOf(test, 5)).isEqualTo(batchBytes);
        }
    }

    @Test
    void aDamagedLastOffsetDoesNotMisleadLaterSearches() throws IOException {
        try (TestLog test = TestLog.opened(data, JournaledLogs.CONFIG.with(FlushConfig.OS))) {
            for (int i = 0; i < 4; i++) {
                test.log.append(batch(1, "a", "b".repeat(5000)), 0);
            }
            byte[] bytes = Files.readAllBytes(test.lastFile(".log"));
            bytes[RecordBatch.LAST_OFFSET_DELTA_AT + 2] ^= 1;
            Files.write(test.lastFile(".log"), bytes);

            assertThat(positionOf(test, 1)).isZero();
            assertThat(positionOf(test, 7)).isEqualTo(bytes.length / 4 * 3L);
        }
    }

    private static long positionOf(TestLog test, long offset) {
        try (LogRegion region = test.log.read(offset, Integer.MAX_VALUE, Long.MAX_VALUE)) {
            return region.position();
        }
    }

    @Test
    void goesOnWhereACleanStopLeftItWithoutReadingTheRecords() throws IOException {
        try (TestLog test = TestLog.opened(data, TestLog.SMALL)) {
            for (int i = 0; i < 500; i++) {
                test.log.append(batchOf(1000, i), 3);
            }
            List<Read> before = readAll(test.log, 5000);
            test.log.flush();
            long readBefore = test.disk.bytesRead();
            test.storage = task -> {}; // what is looked for after the start

            test.reopenAfterCleanStop();

            assertThat(test.disk.bytesRead() - readBefore).isLessThan(20_000);
            assertThat(test.log.epochs().latest()).isEqualTo(3);
            assertThat(test.log.append(batch(7, "more"), 3).baseOffset()).isEqualTo(500);
            assertThat(readAll(test.log, 5000))
                    .startsWith(before.toArray(new Read[0]))
                    .hasSize(501);
        }
    }
}
