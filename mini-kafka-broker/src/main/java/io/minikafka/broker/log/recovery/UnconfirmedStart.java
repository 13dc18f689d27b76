package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica without a {@link StartMark} cannot show why it lacks the records before its first segment. As the leader, it would make the
 * others delete theirs. So it presumes that they are missing, and an empty segment takes their place. The leader's start offset then
 * confirms their deletion, or a repair copies them, or finds that no replica has them.
 *
 * <p>Recovery would take that segment for a loss. So the empty file {@code start-unconfirmed.tmp} marks it, and each opening removes it
 * before the recovery.
 *
 * <p>Threads: the one that opens the log.
 */
public final class UnconfirmedStart {
    private static final Logger LOG = LoggerFactory.getLogger(UnconfirmedStart.class);
    private static final String FILE = "start-unconfirmed.tmp";

    private UnconfirmedStart() {}

    /** Returns the empty segment that begins at {@code startOffset}. */
    public static Segment createPlaceholder(FileSystem files, Segment first, long startOffset, LogConfig config)
            throws IOException {
        Path folder = first.path().getParent();
        LOG.info(
                "{} does not show that offsets {} to {} were deleted on purpose, so the other replicas are asked for them",
                folder,
                startOffset,
                first.baseOffset() - 1);
        files.createIfMissing(folder.resolve(FILE));
        files.syncFolder(folder);
        return MissingOffsets.createPlaceholder(files, first.path(), startOffset, config);
    }

    public static void removePlaceholder(FileSystem files, FolderListing listing) throws IOException {
        if (!listing.has(FILE) || StartMark.find(listing.paths()).isPresent()) {
            return;
        }
        List<Long> baseOffsets = listing.paths().stream()
                .flatMapToLong(path -> SegmentFiles.baseOffset(path, SegmentFiles.LOG).stream())
                .boxed()
                .toList();
        Path folder = listing.folder();
        if (baseOffsets.size() > 1
                && files.size(SegmentFiles.path(folder, baseOffsets.get(0), SegmentFiles.LOG)) == 0) {
            SegmentFiles.delete(files, folder, baseOffsets.get(0));
            files.syncFolder(folder);
            listing.invalidate();
        }
    }
}
