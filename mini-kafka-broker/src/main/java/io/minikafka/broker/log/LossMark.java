package io.minikafka.broker.log;

import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file {@code lost-records} in the folder of a replica. Recovery and {@link LogRepair} create it before they remove records
 * that may have been committed. It stays until the controller knows, or the coordinators of a single broker: if the broker dies before that, the next start finds no damage any more.
 */
final class LossMark {
    private static final String FILE = "lost-records";

    private final FileSystem files;
    private final Path folder;

    LossMark(FileSystem files, Path folder) {
        this.files = files;
        this.folder = folder;
    }

    static boolean hasSchemaIds(TopicPartition partition) {
        return partition.topic().equals(TopicNames.SCHEMAS);
    }

    /** The file is empty, so that a full disk takes it. */
    void leave() throws IOException {
        files.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                .close();
        files.syncFolder(folder);
    }

    static boolean isIn(FolderListing listing) throws IOException {
        return listing.has(FILE);
    }

    void remove() throws IOException {
        files.delete(folder.resolve(FILE));
        files.syncFolder(folder);
    }
}
