package io.minikafka.broker.log;

import static io.minikafka.broker.log.Batches.batch;
import static io.minikafka.broker.log.Batches.batchOf;
import static io.minikafka.broker.log.Batches.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.LocalFileSystem;
import io.minikafka.broker.storage.OpenFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More logs than the process may have open files. */
@Tag("slow")
final class ClosedFilesTest {
    private static final int KEPT_OPEN = 120;

    private final OpenFiles open = new OpenFiles(3 * KEPT_OPEN);
    private final FaultyDisk disk = new FaultyDisk(new LocalFileSystem(open));
    private final List<TestLog> logs = new ArrayList<>();

    @TempDir
    private Path data;

    @AfterEach
    void everyFileIsClosed() {
        logs.forEach(TestLog::close);
        assertThat(open.count()).isZero();
    }

    private TestLog logWith(String value) {
        TestLog test = new TestLog(data.resolve("broker-" + logs.size()), TestLog.SMALL);
        test.files = disk;
        test.open(LastStop.UNCLEAN, 0).append(batch(100, value), 0);
        logs.add(test);
        return test;
    }

    private void closeAllUnused() {
        open.closeIdle();
        open.closeIdle();
    }

    @Test
    void allLogsAreWrittenFlushedAndReadWithAThirdOfTheFiles() throws IOException {
        for (int i = 0; i < 2 * KEPT_OPEN; i++) {
            logWith("a" + i);
        }

        for (int i = 0; i < logs.size(); i++) {
            PartitionLog log = logs.get(i).log;
            log.append(batch(100, "b"), 0);
            log.flush();
            assertThat(Batches.values(readAll(log, 100))).containsExactly("a" + i, "b");
            assertThat(open.count()).isLessThanOrEqualTo(KEPT_OPEN);
        }
    }

    @Test
    void aFlushOpensNoIndexThatHasNotChanged() throws IOException {
        TestLog test = logWith("a");
        disk.takeForced();

        test.log.flush();

        assertThat(disk.takeForced()).noneMatch(name -> name.endsWith("index"));
        assertThat(open.count()).isEqualTo(1);
    }

    @Test
    void aCheckpointFlushesEachChangedLogAndTheOthersInTurn() {
        List<PartitionLog> all = new ArrayList<>();
        AtomicInteger looks = new AtomicInteger();
        for (int i = 0; i < 300; i++) {
            TestLog test = new TestLog(data.resolve("idle-" + i), TestLog.SMALL);
            test.files = disk;
            test.ageClock = () -> { // each flush asks once, for the producers that have expired
                looks.incrementAndGet();
                return test.clock.instant();
            };
            all.add(test.open(LastStop.UNCLEAN, 0));
            logs.add(test);
        }
        LoggedFlushes flushes = new LoggedFlushes();
        flushes.flush(flushes.changed(all), log -> true);
        all.get(0).append(batch(100, "a"), 0);
        all.get(1).append(batch(100, "a"), 0);
        looks.set(0);

        assertThat(flushes.flush(flushes.changed(all), log -> true)).isTrue();

        assertThat(looks).hasValue(150 + 1);
        assertThat(all.subList(0, 2)).allMatch(log -> log.recoveryPoint() == 1);
    }

    @Test
    void aStopFlushesVeryManyLogsSideBySide() {
        for (int i = 0; i < 2 * KEPT_OPEN; i++) {
            logWith("a");
        }
        List<PartitionLog> all = logs.stream().map(test -> test.log).toList();
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        disk.onForce(path -> threads.add(Thread.currentThread()));

        assertThat(new LoggedFlushes().flush(all, log -> true)).isTrue();

        assertThat(all).allMatch(log -> log.recoveryPoint() == 1);
        assertThat(threads).hasSizeGreaterThan(1);
    }

    @Test
    void aFileIsClosedWhenItWasIdleForAWholeInterval() {
        logWith("idle");
        TestLog busy = logWith("busy");
        open.closeIdle();
        assertThat(open.count()).isEqualTo(2);

        busy.log.append(batch(100, "b"), 0);
        open.closeIdle();

        assertThat(open.count()).isEqualTo(1);
    }

    @Test
    void aFileThatWasClosedBeforeItsFsyncIsSynced() throws IOException {
        TestLog test = logWith("a");
        closeAllUnused();
        disk.takeForced();

        test.log.flush();

        assertThat(disk.takeForced()).anyMatch(name -> name.endsWith(".log"));
        assertThat(test.log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void aWriteThatTheSystemLostWhileTheFileWasClosedFailsTheFsync() throws IOException {
        TestLog test = logWith("a");
        test.log.flush();
        long synced = test.log.sizeInBytes();
        test.log.append(batchOf(500, 100), 0);
        closeAllUnused();
        try (FileChannel file = FileChannel.open(test.lastFile(".log"), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(100), synced);
        }

        assertThatThrownBy(test.log::flush).hasMessageContaining("it does not have what was written");

        assertThat(test.log.durability().outOfService()).isPresent();
        assertThat(test.log.durability().durableOffset()).isEqualTo(1);
    }

    @Test
    void noWriteGoesToAClosedFileThatSomebodyDeleted() throws IOException {
        TestLog test = logWith("a");
        closeAllUnused();
        Files.delete(test.lastFile(".log"));
        test.clock.advanceMs(1);

        assertThatThrownBy(() -> test.log.append(batch(100, "b"), 0)).hasMessageContaining("deleted or moved");

        assertThat(test.log.durability().outOfService()).isPresent();
    }

    @Test
    void aRegionKeepsItsFileOpenAlsoAfterItsSegmentOrItsLogIsGone() {
        TestLog active = logWith("a");
        TestLog deleted = logWith("b");
        TestLog closed = logWith("c");
        List<LogRegion> regions =
                logs.stream().map(test -> test.log.read(0, 100, 1)).toList();

        deleted.log.deleteRecordsBefore(1);
        closed.close();
        closeAllUnused();

        assertThat(regions).allMatch(region -> region.channel().isOpen());
        regions.forEach(LogRegion::close);
        closeAllUnused();
        assertThat(open.count()).isZero();
        assertThat(Batches.values(readAll(active.log, 100))).containsExactly("a");
    }

    @Test
    void aReaderThatHasNotOpenedItsFileYetDoesNotGetThatOfTheNextLog() throws IOException {
        TestLog test = logWith("a");
        long bytes = test.log.sizeInBytes();
        closeAllUnused();
        Segment segment = test.log.view().segment(0);
        assertThat(segment.tryRetain()).isTrue();

        test.close();
        Files.move(test.lastFile(".log"), data.resolve("deleted"));
        test.open(LastStop.UNCLEAN, 0);

        assertThat(segment.channel().size()).isEqualTo(bytes);
        segment.release();
    }

    @Test
    void regionsSayWhenTheyHoldTooManyFiles() {
        List<LogRegion> regions = new ArrayList<>();
        for (int i = 0; i < KEPT_OPEN; i++) {
            regions.add(logWith("a").log.read(0, 100, 1));
        }
        assertThat(regions.get(0).areFilesScarce()).isFalse();

        for (int i = 0; i < KEPT_OPEN / 4; i++) {
            regions.add(logWith("a").log.read(0, 100, 1));
        }

        assertThat(regions.get(0).areFilesScarce()).isTrue();
        regions.forEach(LogRegion::close);
    }

    @Test
    void appendsReadsAndFlushesGoOnWhileAnotherThreadClosesFiles() throws IOException {
        PartitionLog log = logWith("a").log;
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> closer = CompletableFuture.runAsync(() -> {
            while (!done.get()) {
                open.closeIdle();
            }
        });

        try {
            for (int i = 1; i <= 3000; i++) {
                log.append(batch(100, "v" + i), 0);
                assertThat(Batches.values(Batches.read(log, i, 100))).containsExactly("v" + i);
                if (i % 100 == 0) {
                    log.flush();
                }
            }
        } finally {
            done.set(true);
            closer.join();
        }

        assertThat(log.durability().durableOffset()).isEqualTo(3001);
    }
}
