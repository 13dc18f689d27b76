package io.minikafka.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Gives tests their temporary folders in memory, where a broker does not wait for the disk: each start and each new topic
 * syncs files. Where there is too little memory, the folders are on the disk, as usual.
 *
 * <p>JUnit finds this class as it finds {@link LongWaits}.
 */
public final class FoldersInMemory implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long ROOM_BYTES = 4L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
        return hasRoom() ? Files.createTempDirectory(MEMORY, "junit-") : Files.createTempDirectory("junit-");
    }

    /** Some tests run programs from their folders, which {@code noexec} would not allow. */
    private static boolean hasRoom() throws IOException {
        return Files.isWritable(MEMORY)
                && Files.getFileStore(MEMORY).getUsableSpace() >= ROOM_BYTES
                && Files.readAllLines(Path.of("/proc/mounts")).stream()
                        .anyMatch(line -> line.contains(" " + MEMORY + " tmpfs ") && !line.contains("noexec"));
    }
}
