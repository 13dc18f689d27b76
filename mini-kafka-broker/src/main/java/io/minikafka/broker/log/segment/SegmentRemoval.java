package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of {@link Segment#delete}: the files are renamed at once, and removed after their last user. */
final class SegmentRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(Segment.class);

    private SegmentRemoval() {}

    static void renameBatches(FileSystem files, LazyChannel log) throws IOException {
        try {
            log.rename(deletedName(files, log));
        } catch (NoSuchFileException e) {
            LOG.warn("something else has already deleted {}", log.path());
        }
    }

    static void renameIndex(FileSystem files, LazyChannel index) {
        try {
            index.rename(deletedName(files, index));
        } catch (IOException e) {
            LOG.warn("{} could not be renamed, the next start removes it: {}", index.path(), e.toString());
        }
    }

    /**
     * Finds an unused name: a compacted segment may be deleted while readers still use the old one with the same
     * offset.
     */
    private static Path deletedName(FileSystem files, LazyChannel file) {
        Path name;
        int attempt = 0;
        do {
            String number = attempt == 0 ? "" : "." + attempt;
            name = file.path().resolveSibling(file.path().getFileName() + number + SegmentFiles.DELETED);
            attempt++;
        } while (files.exists(name));
        return name;
    }

    /** Removes those that were renamed. */
    static void remove(FileSystem files, List<LazyChannel> all, Executor storage) {
        try {
            storage.execute(() -> all.forEach(file -> remove(files, file)));
        } catch (RejectedExecutionException e) {
            LOG.debug("{} is removed at the next start", all.get(0).path(), e);
        }
    }

    private static void remove(FileSystem files, LazyChannel file) {
        try {
            if (file.path().toString().endsWith(SegmentFiles.DELETED)) {
                files.delete(file.path());
            }
        } catch (IOException e) {
            LOG.warn("{} could not be removed, the next start tries again: {}", file.path(), e.toString());
        }
    }
}
