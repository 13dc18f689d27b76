package io.minikafka.broker.log;

import io.minikafka.broker.log.recovery.LogCheckpoints;
import io.minikafka.broker.log.recovery.StartMark;
import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start offset of a log whose first segment begins earlier, because {@code deleteRecords} ended inside that
 * segment. The file {@code log-start-offset-checkpoint} is in the partition's folder and is deleted with it, so that a
 * new topic of the same name does not inherit it.
 */
final class LogStart {
    static final String FILE = "log-start-offset-checkpoint";

    private static final Logger LOG = LoggerFactory.getLogger(LogStart.class);

    private LogStart() {}

    /** The stored offset. The file must exist. */
    static long load(FileSystem files, Path folder, TopicPartition partition) {
        Path file = folder.resolve(FILE);
        try {
            List<String> lines = CheckpointText.lines(files.read(file));
            long offset = lines.size() == 1 ? Long.parseLong(lines.get(0)) : -1;
            if (offset < 0) {
                throw new IOException("one offset expected, not " + lines);
            }
            return offset;
        } catch (IOException | NumberFormatException e) {
            LOG.warn("{}: {} cannot be read, the log begins with its first segment: {}", partition, file, e.toString());
            return 0;
        }
    }

    /**
     * The offset before which records were deleted on purpose. The file has no checksum, so it counts only up to the {@link StartMark},
     * which always moves first. For a replica the mark alone decides, because it also records what retention has deleted.
     */
    static long load(FileSystem files, FolderListing listing, TopicPartition partition, LogCheckpoints checkpoints)
            throws IOException {
        Path folder = listing.folder();
        long stored = listing.has(FILE) ? load(files, folder, partition) : 0;
        long marked = StartMark.find(listing.paths()).orElse(stored);
        if (stored > marked) {
            LOG.warn(
                    "{}: {} has offset {}, but the log begins at {}; it is corrected", partition, FILE, stored, marked);
            files.freeRoom(() -> store(files, folder, marked));
        }
        return checkpoints.replicated() ? marked : Math.min(stored, marked);
    }

    static void store(FileSystem files, Path folder, long offset) throws IOException {
        StartMark.set(files, folder, offset);
        files.replace(folder.resolve(FILE), CheckpointText.of(List.of(Long.toString(offset))));
    }
}
