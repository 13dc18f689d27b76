package io.minikafka.it.soak;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A file system in memory that gets full when a test wants it. Only root can have it. */
final class SmallDisk implements AutoCloseable {
    private static final String ROOM = "4g"; // uses no memory before it is written
    private static final int SLACK_BYTES = 64 << 10; // what is written until the size changes
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Path folder;

    SmallDisk(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        SystemCommand.run("mount -t tmpfs -o size=" + ROOM + " tmpfs " + folder, "");
    }

    /** From now on there is room for what is deleted, and for very little more. */
    void fill() {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .ignoreExceptions()
                .until(() -> {
                    FileStore store = Files.getFileStore(folder);
                    resize(Long.toString(store.getTotalSpace() - store.getUnallocatedSpace() + SLACK_BYTES));
                    return true;
                });
    }

    void makeRoom() {
        resize(ROOM);
    }

    private void resize(String size) {
        SystemCommand.run("mount -o remount,size=" + size + " " + folder, "");
    }

    /** Leaves the files in a normal folder, where somebody may look for a reason. */
    @Override
    public void close() {
        SystemCommand.run("cp -r " + folder + " " + folder + "-at-the-end", "");
        SystemCommand.run("umount -l " + folder, "");
    }
}
