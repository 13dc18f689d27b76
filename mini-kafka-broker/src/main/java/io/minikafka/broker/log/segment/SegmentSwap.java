package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces segments with one cleaned segment, so that a crash at any moment leaves the old ones or the new one. The
 * file {@code compaction-swap} decides. It is written when the cleaned segment is completely on the disk, and says
 * which offsets that segment covers. Without the file the old segments are the log. With it the cleaned one is, and the
 * next start finishes renaming and deleting.
 *
 * <p>Threads: the one that changes the files of the log.
 *
 * <p>The cleaned segment replaces all segments from {@code baseOffset} to {@code endOffset}.
 */
public record SegmentSwap(FileSystem files, Path folder, long baseOffset, long endOffset) {
    public static final String FILE = "compaction-swap";

    private static final Logger LOG = LoggerFactory.getLogger(SegmentSwap.class);

    /**
     * Writes the file that makes the cleaned segment part of the log. Its content must be on the disk.
     *
     * @throws UncleanableException if it is not known whether the file is there; the next start finds out
     */
    public void decide() throws IOException {
        files.syncFolder(folder); // the names of the cleaned files have to be on the disk first
        try {
            files.replace(folder.resolve(FILE), CheckpointText.of(List.of(baseOffset + " " + endOffset)));
        } catch (IOException e) {
            throw files.exists(folder.resolve(FILE))
                    ? new UncleanableException("writing " + FILE + ": " + e.getMessage(), e)
                    : e;
        }
    }

    /** Gives the cleaned files their final names, the batches last. They replace the old files. */
    public void moveIn() throws IOException {
        for (String suffix : SegmentFiles.SUFFIXES) {
            Path cleaned = SegmentFiles.path(folder, baseOffset, suffix + SegmentFiles.CLEANED);
            if (files.exists(cleaned)) {
                files.rename(cleaned, SegmentFiles.path(folder, baseOffset, suffix));
            }
        }
        files.syncFolder(folder);
    }

    /**
     * Deletes the file. This has to happen before the next compaction, or the file would apply to the wrong segments.
     */
    public void end() throws IOException {
        files.delete(folder.resolve(FILE));
        files.syncFolder(folder);
    }

    /** Fails if a decided swap could not be finished: the next start has to do that before anything else changes. */
    public static void requireNone(FileSystem files, Path folder) throws IOException {
        if (files.exists(folder.resolve(FILE))) {
            throw new IOException("a compaction in " + folder + " could not be finished; start the broker again");
        }
    }

    /** At a start: finishes a decided swap, and deletes the files of an undecided one. */
    public static void recover(FileSystem files, FolderListing listing, TopicPartition partition) throws IOException {
        if (listing.has(FILE)) {
            SegmentSwap swap = read(files, listing.folder());
            swap.removeReplaced();
            swap.moveIn();
            swap.end();
            listing.invalidate();
            LOG.info(
                    "{}: a compaction that was under way is finished: one segment has the offsets from {} to {}",
                    partition,
                    swap.baseOffset,
                    swap.endOffset - 1);
        }
        removeCleaned(files, listing);
    }

    private static SegmentSwap read(FileSystem files, Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        try {
            List<String> lines = CheckpointText.lines(files.read(file));
            String[] fields = lines.size() == 1 ? lines.get(0).split(" ", -1) : new String[0];
            if (fields.length != 2) {
                throw new IOException("a line with two offsets expected, not " + lines);
            }
            return new SegmentSwap(files, folder, Long.parseLong(fields[0]), Long.parseLong(fields[1]));
        } catch (IOException | NumberFormatException e) {
            throw new IOException(file + " does not say which segments a compaction replaced: " + e.getMessage(), e);
        }
    }

    private void removeReplaced() throws IOException {
        for (Path path : files.list(folder)) {
            for (String suffix : SegmentFiles.SUFFIXES) {
                OptionalLong offset = SegmentFiles.baseOffset(path, suffix);
                if (offset.isPresent() && offset.getAsLong() > baseOffset && offset.getAsLong() < endOffset) {
                    files.delete(path);
                }
            }
        }
    }

    /** Deletes the files of a cancelled compaction. */
    public static void removeCleaned(FileSystem files, FolderListing listing) throws IOException {
        for (Path path : listing.paths()) {
            if (path.getFileName().toString().endsWith(SegmentFiles.CLEANED)) {
                files.delete(path);
            }
        }
    }
}
