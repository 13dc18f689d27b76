package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FreeSpaceTest {
    private static final long MIB = 1 << 20;

    private final FaultyDisk disk = new FaultyDisk();
    private long nanos;
    private final FreeSpace space = new FreeSpace(disk, Path.of("data"), () -> nanos);
    private long free;

    private void append(DiskUse use, int bytes) throws IOException {
        space.require(use, bytes);
        free -= bytes;
        disk.shrinkTo(free);
    }

    private void sized(long total, long freeBytes) {
        free = freeBytes;
        disk.resize(total);
        disk.shrinkTo(free);
    }

    @ParameterizedTest
    @CsvSource({
        "64, RECORDS, 8",
        "64, DEAD_LETTERS, 4",
        "64, STATE, 1",
        "64, COMPACTION_OF_STATE, 0",
        "100000, RECORDS, 128"
    })
    void eachUseGetsAllButWhatItHasToLeave(long totalMib, DiskUse use, long leftMib) {
        sized(totalMib * MIB, (leftMib + 3) * MIB);

        assertThatThrownBy(() -> {
                    while (true) {
                        append(use, 1024);
                    }
                })
                .isInstanceOf(HeadroomException.class);

        assertThat(free).isEqualTo(leftMib * MIB);
    }

    @Test
    void appendsRarelyAskTheFileSystem() throws IOException {
        sized(8_000 * MIB, 1_200 * MIB);

        for (int i = 0; i < 1_000_000; i++) {
            append(DiskUse.RECORDS, 1024);
        }

        assertThat(disk.spaceQueries()).isLessThan(10);
    }

    @Test
    void whatOtherProgramsTakeIsNoticedWithinASecondAndWhatTheyFreeAtOnce() throws IOException {
        sized(64 * MIB, 60 * MIB);
        append(DiskUse.RECORDS, 1);

        disk.shrinkTo(MIB);
        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThatThrownBy(() -> space.require(DiskUse.RECORDS, 1)).hasMessageContaining("8388608 are kept");

        disk.shrinkTo(9 * MIB);
        append(DiskUse.RECORDS, 1);
    }
}
