package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskReserveTest {
    @TempDir
    private Path folder;

    private final FaultyDisk disk = new FaultyDisk();
    private FileSystem files;
    private Path small;

    @BeforeEach
    void fillTheDisk() throws IOException {
        files = new ReservingFileSystem(disk, folder);
        requireRoom();
        small = folder.resolve("small");
        files.replace(small, new byte[100]);
        disk.shrinkTo(0);
    }

    private void requireRoom() throws IOException {
        files.requireRoom(DiskUse.RECORDS, 1);
    }

    private long reservedBytes() throws IOException {
        return Files.size(folder.resolve(DiskReserve.FILE));
    }

    @Test
    void aFileCanBeReplacedOnAFullDiskAsOftenAsNeeded() throws IOException {
        for (int i = 0; i < 100; i++) {
            files.replace(small, new byte[] {(byte) i});
            assertThat(Files.readAllBytes(small)).containsExactly(i);
        }

        assertThat(reservedBytes()).isEqualTo(DiskReserve.BYTES);
    }

    @Test
    void aNewFileGetsReservedRoomOnlyForAChangeThatFreesSome() throws IOException {
        Path created = folder.resolve("new");
        assertThatThrownBy(() -> files.replace(created, new byte[5000])).hasMessage("No space left on device");

        files.freeRoom(() -> files.replace(created, new byte[5000]));

        assertThat(created).hasSize(5000);
        assertThat(reservedBytes()).isEqualTo(DiskReserve.BYTES - 5000);
    }

    @Test
    void recordsGetNoRoomUntilTheReserveIsFullAgain() throws IOException {
        files.freeRoom(() -> {
            files.replace(folder.resolve("new"), new byte[5000]);
            assertThatThrownBy(this::requireRoom).hasMessage("No space left on device, except for deleting");
        });
        assertThatThrownBy(this::requireRoom).hasMessage("No space left on device");
        disk.shrinkTo(4999);
        assertThatThrownBy(this::requireRoom).hasMessage("No space left on device");

        disk.shrinkTo(1);
        requireRoom();

        assertThat(reservedBytes()).isEqualTo(DiskReserve.BYTES);
    }

    @Test
    void theNextProcessFindsTheReserve() throws IOException {
        files = new ReservingFileSystem(disk, folder);

        files.replace(small, new byte[1]);
        requireRoom();

        assertThat(reservedBytes()).isEqualTo(DiskReserve.BYTES);
    }

    @Test
    void aFailedFsyncIsNotTriedAgain() {
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> files.freeRoom(() -> {
                    runs.incrementAndGet();
                    throw new SyncFailedException("no");
                }))
                .hasMessage("no");

        assertThat(runs).hasValue(1);
    }
}
