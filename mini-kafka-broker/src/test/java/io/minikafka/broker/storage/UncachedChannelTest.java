package io.minikafka.broker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The suite {@code disk} shows that these reads bypass the page cache. */
final class UncachedChannelTest {
    @TempDir(factory = TempDirFactory.Standard.class) // on a disk, since a file system in memory may lack direct I/O
    private Path folder;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc")
    void aFileWithoutDirectReadsIsReadThroughTheCacheAndSaysSo() throws IOException {
        Path file = Path.of("/proc/version");

        try (FileChannel channel = FileSystem.local().open(file, FileSystem.Option.UNCACHED)) {
            assertThat(channel.read(ByteBuffer.allocate(5), 0)).isEqualTo(5);
        }
        assertThat(FileSystem.local().bypassesCache(file)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4095, 4096, 4097, 1_200_000})
    void readsAnyRangeOfAFile(int size) throws IOException {
        Random random = new Random(Seeds.one());
        byte[] content = new byte[size];
        random.nextBytes(content);
        Path file = Files.write(folder.resolve("file"), content);

        try (FileChannel channel = FileSystem.local().open(file, FileSystem.Option.UNCACHED)) {
            for (int i = 0; i < 30; i++) {
                int from = i == 0 ? 0 : random.nextInt(size + 1);
                ByteBuffer read = ByteBuffer.allocate(i == 0 ? size : random.nextInt(size - from + 1));
                FileSystem.readFully(channel, read, from);

                assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(content, from, read.limit()));
            }
            assertThat(channel.read(ByteBuffer.allocate(1), size)).isEqualTo(-1);
        }
    }
}
