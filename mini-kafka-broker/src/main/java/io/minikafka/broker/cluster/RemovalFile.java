package io.minikafka.broker.cluster;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a removed broker out of its cluster where every process that ends is restarted, as in a pod. */
public record RemovalFile(Path path, FileSystem files) {
    private static final Logger LOG = LoggerFactory.getLogger(RemovalFile.class);

    /** Refuses the start if the broker was removed, or the file's directory is missing */
    public void checkStart() throws IOException {
        if (files.exists(path)) {
            throw new IOException("this broker was removed from its cluster; to join again, delete " + path
                    + " (cluster.removal.file), or the pod that has it");
        }
        if (!files.exists(directory())) {
            throw new IOException("cluster.removal.file is " + path + "; allowed: a file in a directory that exists");
        }
    }

    /** Waits for the disk. A removed broker has no partitions, so that delays no records. */
    public void create() {
        try {
            files.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            files.syncFolder(directory());
        } catch (IOException e) {
            LOG.error("Cannot create {}, so this broker joins again if it is restarted: {}", path, e.toString());
        }
    }

    private Path directory() {
        return path.toAbsolutePath().getParent();
    }
}
