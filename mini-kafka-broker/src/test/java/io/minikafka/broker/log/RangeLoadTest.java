package io.minikafka.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Time passes only while the disk is read. */
final class RangeLoadTest {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int BATCHES = 200;
    private static final int READ_BYTES = 256 << 10;

    private final SteppedDisk disk = new SteppedDisk();
    private TestLog test;

    @BeforeEach
    void fill(@TempDir Path data) {
        test = new TestLog(data, new LogConfig(1 << 30, 60_000, 4096, 1 << 20, TimestampType.CREATE_TIME));
        test.files = disk;
        test.open(LastStop.UNCLEAN, 0);
        for (int i = 0; i < BATCHES; i++) {
            test.log.append(Batches.batchOf(BATCH_BYTES, 0), 0);
        }
    }

    @AfterEach
    void close() throws Exception {
        test.close();
    }

    @Test
    void cachedRecordsAreOnlySampled() {
        long before = disk.bytesRead();

        CachedRange second = load(Optional.of(load(Optional.empty())));

        assertThat(second.endOffset()).isGreaterThan(BATCHES - 8);
        assertThat(disk.bytesRead() - before).isLessThan(3 * READ_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"0, 200", "0, 50", "50, 200", "50, 55"})
    void eachRangeIsCachedWhateverWasEvicted(int fromBatch, int upToBatch) {
        disk.evict(fromBatch * BATCH_BYTES, upToBatch * BATCH_BYTES);

        Optional<CachedRange> range = Optional.empty();
        for (long offset = 0; offset < BATCHES; ) {
            range = Optional.of(load(range));
            long nanos = disk.readNanos();
            for (; offset < range.get().endOffset(); offset++) {
                assertThat(Batches.read(test.log, offset, 1)).hasSize(1);
            }
            assertThat(disk.readNanos()).as("%s", range).isEqualTo(nanos);
        }
    }

    @Test
    void aLoadThatFailsClaimsNoLaterBatches() throws IOException {
        Files.write(test.log.view().segment(0).path(), new byte[BATCH_BYTES], StandardOpenOption.WRITE);

        assertThat(load(Optional.empty()).endOffset()).isOne();
    }

    private CachedRange load(Optional<CachedRange> before) {
        long offset = before.map(CachedRange::endOffset).orElse(0L);
        return new RangeLoad(test.log.context, disk::readNanos, offset, READ_BYTES, Long.MAX_VALUE, before)
                .run(test.log.view());
    }
}
