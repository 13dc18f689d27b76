package io.minikafka.benchmarks.machine;

import io.minikafka.benchmarks.scenario.MachineLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Makes free memory fast to write. A virtual machine may return free memory to its host. The next write to such a page
 * takes up to nine times as long ({@link MachineLimits} shows it), and would slow down one of the brokers by chance. So
 * the benchmarks fill and free as much memory as a run needs before the run starts.
 */
public final class HotMemory {
    private static final Path FOLDER = Path.of("/dev/shm");
    private static final int CHUNK = 1 << 20;

    private HotMemory() {}

    /** Fills this much memory and frees it again. The free space in {@code /dev/shm} is the limit. */
    public static void prepare(long bytes) throws IOException {
        if (bytes == 0 || !Files.isDirectory(FOLDER)) {
            return;
        }
        long usable = Math.min(bytes, Files.getFileStore(FOLDER).getUsableSpace() - CHUNK);
        Path file = Files.createTempFile(FOLDER, "bench", null);
        try (FileChannel memory =
                FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK);
            for (long written = 0; written < usable; ) {
                written += memory.write(chunk.clear());
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
