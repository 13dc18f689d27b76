package io.minikafka.broker.log.cleaner;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.log.Keyed;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.DiskHeadroom;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs with more keys than the 2,457 that fit into the cleaner's memory. */
final class ManyKeysTest extends LogCleanerTestBase {
    private static final int BATCH = 500;
    private static final int KEYS = 30_000;
    private static final long DISK_BYTES = 1L << 30;

    @Test
    void tenTimesTheKeysTakeAtMostFifteenTimesTheIo() {
        long few = bytesToCompact(ORDERS, 5_000);
        long many = bytesToCompact(EVENTS, 50_000);

        assertThat(many).isBetween(5 * few, 15 * few);
    }

    /** Each key is written twice, and once more after its compaction. */
    private long bytesToCompact(TopicPartition partition, int keys) {
        PartitionLog log = writtenTwice(partition, keys);
        long bytes = compact();
        assertOnlyTheLastIsLeft(log, keys, 1);
        write(log, keys, 2);
        write(log, BATCH, 2); // so that more than half of the log is dirty
        roll(log);
        bytes += compact();
        assertThat(Keyed.stored(log, 0, Integer.MAX_VALUE).stream().flatMap(batch -> batch.records().stream()))
                .hasSize(keys)
                .allMatch(record -> record.record().endsWith("=2"));
        assertThat(keyFile(log)).doesNotExist();
        return bytes;
    }

    private long compact() {
        logs.checkpoint();
        long before = disk.bytesRead() + disk.bytesWritten();
        clock.advance(BACKOFF.multipliedBy(2));
        return disk.bytesRead() + disk.bytesWritten() - before;
    }

    @Test
    void aStartDeletesTheKeyFileOfACrash() {
        PartitionLog log = writtenTwice(ORDERS, KEYS);
        runUntilTheKeyFileHas(log, 1);

        crash();
        start();
        PartitionLog reopened = open(ORDERS, COMPACTED);

        assertThat(keyFile(reopened)).doesNotExist();
        compact();
        assertOnlyTheLastIsLeft(reopened, KEYS, 1);
    }

    @Test
    void aStopDeletesTheKeyFile() {
        PartitionLog log = writtenTwice(ORDERS, KEYS);
        runUntilTheKeyFileHas(log, 1);

        cleaner.stop();
        clock.advance(BACKOFF);

        assertThat(keyFile(log)).doesNotExist();
    }

    @Test
    void theKeyFileOfAClosedLogTakesNoRoom() {
        PartitionLog log = writtenTwice(ORDERS, KEYS);
        runUntilTheKeyFileHas(log, 1);

        log.close();
        clock.advance(BACKOFF);

        assertThat(keyFile(log)).isEmptyFile();
    }

    /** The room is for no run, for fewer runs than the compacted part comes to have, and for nearly all. */
    @ParameterizedTest
    @ValueSource(ints = {0, 500_000, 2_400_000})
    void theKeyFileTakesAtMostHalfOfTheSpareRoom(int spareBytes) {
        PartitionLog log = writtenTwice(ORDERS, KEYS);
        disk.resize(DISK_BYTES);
        disk.shrinkTo(DiskHeadroom.of(DISK_BYTES) + log.sizeInBytes() + spareBytes);
        long[] largest = {0};
        long logBytes = log.sizeInBytes();
        disk.onForce(
                path -> largest[0] = Math.max(largest[0], keyFile(log).toFile().length()));

        compact();

        long freedBytes = logBytes - log.sizeInBytes(); // it counts twice: as free space, and for a smaller copy
        assertThat(largest[0]).isLessThanOrEqualTo(spareBytes / 2 + freedBytes);
        assertOnlyTheLastIsLeft(log, KEYS, 1);
    }

    @Test
    void passesThatRunTogetherShareTheSpareRoom() {
        LogConfig urgent = PLAIN.with(new CompactionConfig(1000, 0.5, 0, 1000));
        List<PartitionLog> both = List.of(writtenTwice(ORDERS, KEYS, urgent), writtenTwice(EVENTS, KEYS, urgent));
        int spareBytes = 2_400_000;
        disk.resize(DISK_BYTES);
        disk.shrinkTo(DiskHeadroom.of(DISK_BYTES) + 2 * both.get(0).sizeInBytes() + spareBytes);

        long largest = 0;
        while (logs.cleanerOffsets().cleanedUpTo(ORDERS) + logs.cleanerOffsets().cleanedUpTo(EVENTS) == 0) {
            clock.runNextTimer();
            largest = Math.max(
                    largest,
                    both.stream()
                            .mapToLong(log -> keyFile(log).toFile().length())
                            .sum());
        }
        compact();

        assertThat(largest).isBetween(spareBytes / 4L, spareBytes / 2L);
        both.forEach(log -> assertOnlyTheLastIsLeft(log, KEYS, 1));
    }

    @Test
    void aKeyFileThatCannotBeWrittenCostsMorePassesAndNoWarning() {
        PartitionLog log = writtenTwice(ORDERS, 5_000);
        disk.failWrite(keyFile(log)::equals);

        try (CapturedLog said = new CapturedLog()) {
            compact();
            assertThat(said.warnings()).isEmpty();
        }

        assertOnlyTheLastIsLeft(log, 5_000, 1);
        assertThat(keyFile(log)).doesNotExist();
    }

    /** The damage hits the last run, which has the latest records: before the end of the merge, or after it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aDamagedKeyFileCostsNoRecord(int laterSteps) throws IOException {
        PartitionLog log = writtenTwice(ORDERS, KEYS);
        long runBytes = (long) new OffsetMap(MAP_BYTES).capacity() * OffsetMap.SLOT_BYTES;
        long fileBytes = 2L * KEYS * OffsetMap.SLOT_BYTES;
        runUntilTheKeyFileHas(log, fileBytes);
        for (int i = 0; i < laterSteps; i++) {
            clock.runNextTimer();
        }

        try (RandomAccessFile file = new RandomAccessFile(keyFile(log).toFile(), "rw")) {
            assertThat(file.length()).isEqualTo(fileBytes);
            file.seek(fileBytes / runBytes * runBytes);
            file.write(new byte[(int) (fileBytes % runBytes)]);
        }
        compact();

        assertOnlyTheLastIsLeft(log, KEYS, 1);
    }

    @Test
    void aLogThatNeedsSeveralPassesLetsAnotherOneGoBetweenThem() {
        PartitionLog small = open(EVENTS, COMPACTED);
        small.append(Keyed.batch(1, "large=" + "v".repeat(2000)), 0);
        fill(small, 10);
        compact();
        fill(small, 20);
        PartitionLog large = writtenTwice(ORDERS, 5_000);
        disk.failWrite(keyFile(large)::equals);

        while (logs.cleanerOffsets().cleanedUpTo(EVENTS) < small.logEndOffset()) {
            clock.runNextTimer();
        }

        assertThat(logs.cleanerOffsets().cleanedUpTo(ORDERS)).isEqualTo(new OffsetMap(MAP_BYTES).capacity());
    }

    private PartitionLog writtenTwice(TopicPartition partition, int keys) {
        return writtenTwice(partition, keys, COMPACTED);
    }

    private PartitionLog writtenTwice(TopicPartition partition, int keys, LogConfig config) {
        PartitionLog log = open(partition, config);
        write(log, keys, 0);
        write(log, keys, 1);
        roll(log);
        logs.checkpoint();
        return log;
    }

    private static void write(PartitionLog log, int keys, int value) {
        for (int key = 0; key < keys; key += BATCH) {
            int first = key;
            String[] records = new String[BATCH];
            Arrays.setAll(records, i -> (100_000 + first + i) + "=" + value);
            log.append(Keyed.batch(1, records), 0);
        }
    }

    private static void assertOnlyTheLastIsLeft(PartitionLog log, int keys, int value) {
        List<String> expected = IntStream.range(0, keys)
                .mapToObj(key -> (100_000 + key) + "=" + value)
                .toList();
        assertThat(Keyed.stored(log, 0, Integer.MAX_VALUE).stream()
                        .flatMap(batch -> batch.records().stream())
                        .map(Keyed.Read::record)
                        .toList())
                .isEqualTo(expected);
    }

    private void runUntilTheKeyFileHas(PartitionLog log, long bytes) {
        for (int i = 0; i < 100 && keyFile(log).toFile().length() < bytes; i++) {
            clock.runNextTimer();
        }
        assertThat(keyFile(log)).isNotEmptyFile();
    }

    /** Earlier releases delete files with this suffix too. */
    private static Path keyFile(PartitionLog log) {
        return log.folder().resolve("keys.cleaned");
    }
}
