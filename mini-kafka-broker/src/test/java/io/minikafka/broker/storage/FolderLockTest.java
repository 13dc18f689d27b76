package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.disk.FaultyDisk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderLockTest {
    /** Windows lets nobody else read locked bytes. Earlier versions lock the whole file. */
    @Test
    void theOwnersNameIsNotLockedButALockOfTheWholeFileIsRefused(@TempDir Path path) throws IOException {
        try (DataFolder folder = DataFolder.open(path, 1, new FaultyDisk());
                FileChannel file = FileChannel.open(folder.path().resolve(".lock"))) {
            assertThatThrownBy(() -> file.tryLock(0, Long.MAX_VALUE, true))
                    .isInstanceOf(OverlappingFileLockException.class);
            assertThat(file.tryLock(0, file.size(), true)).isNotNull();
        }
    }
}
