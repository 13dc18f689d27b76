package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentEntries;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.SegmentSwap;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.Leftovers;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sets aside the files of a log that belong to another of its states, as far as the files themselves tell: segments that retention has
 * deleted, that compaction has merged into an earlier one, or that lie beyond the end at a clean stop.
 *
 * <p>Threads: one, before the log is opened.
 */
final class LeftoverSegments {
    private final DataFolder data;
    private final FileSystem files;
    private final Path folder;
    private final MissingOffsets ends;
    private final long cleanEnd;

    /** @param cleanEnd of the log in the copy of a stopped broker; otherwise {@code Long.MAX_VALUE} */
    LeftoverSegments(DataFolder data, TopicPartition partition, long cleanEnd) {
        this.data = data;
        this.files = data.files();
        this.folder = PartitionFolders.of(data, partition);
        this.ends = new MissingOffsets(partition, files, 0);
        this.cleanEnd = cleanEnd;
    }

    void setAside() throws IOException {
        if (data.isCopy() && files.exists(folder.resolve(SegmentSwap.FILE))) {
            dropSwap();
        }
        List<Path> paths = files.list(folder);
        NavigableSet<Long> bases = new TreeSet<>();
        paths.forEach(path -> SegmentFiles.baseOffset(path, SegmentFiles.LOG).ifPresent(bases::add));
        List<Path> laterStarts = paths.stream()
                .filter(path -> StartMark.offsetOf(path).orElse(0) > cleanEnd)
                .toList();
        long start =
                laterStarts.isEmpty() && data.isCopy() ? StartMark.find(paths).orElse(0) : 0;
        Long first = bases.floor(start);
        setAside(bases.headSet(first == null ? 0 : first), "The log begins at offset " + start);
        setAsideReplaced(bases);
        if (cleanEnd != Long.MAX_VALUE) {
            setAsideBeyondEnd(bases, laterStarts);
        }
        List<Path> marks = JournalMark.allStored(new FolderListing(files, folder)).stream()
                .skip(1)
                .map(JournalMark::path)
                .toList();
        Leftovers.setAside(files, data.path(), marks, "A log has only one such mark");
    }

    private void setAsideBeyondEnd(NavigableSet<Long> bases, List<Path> laterStarts) throws IOException {
        boolean isRolled = bases.contains(cleanEnd) && files.size(log(cleanEnd)) == 0;
        if (isRolled || (bases.lower(cleanEnd) != null && endOf(bases.lower(cleanEnd)) == cleanEnd)) {
            String reason = "The log ended at offset " + cleanEnd + " when the broker stopped";
            setAside(bases.tailSet(cleanEnd, !isRolled), reason);
            Leftovers.setAside(files, data.path(), laterStarts, reason);
            if (!laterStarts.isEmpty() && StartMark.find(files.list(folder)).isEmpty()) {
                StartMark.set(files, folder, bases.first()); // it overrules the stored start, which is as old
            }
        }
    }

    /** The files of a swap may be from any moment. Its segment is needed only if the one that it replaces is gone. */
    private void dropSwap() throws IOException {
        for (Path path : files.list(folder)) {
            long base = SegmentFiles.baseOffset(path, SegmentFiles.LOG + SegmentFiles.CLEANED)
                    .orElse(-1);
            if (base >= 0 && !data.stoppedCleanly() && !files.exists(log(base))) {
                files.rename(path, log(base));
            }
        }
        Leftovers.setAside(
                files, data.path(), List.of(folder.resolve(SegmentSwap.FILE)), "The segments show what is compacted");
    }

    /** No CRC covers an offset. So the end of a segment counts only if the log goes on there, unless that may not have been copied. */
    private void setAsideReplaced(NavigableSet<Long> bases) throws IOException {
        for (Long base = bases.ceiling(0L); base != null && base < bases.last(); base = bases.higher(base)) {
            long end = endOf(base);
            Set<Long> replaced = bases.subSet(base, false, Math.max(base, end), false);
            if (!replaced.isEmpty() && (bases.contains(end) || end == cleanEnd || data.isUncleanCopy())) {
                files.delete(folder.resolve(DamageFile.FILE)); // an earlier release has taken them for damage
                setAside(replaced, log(base).getFileName() + " has replaced them");
            }
        }
    }

    private long endOf(long base) throws IOException {
        Segment segment = new Segment(files, folder, base, 0, SegmentEntries.NONE);
        try {
            segment.seal((int) Math.min(files.size(log(base)), Integer.MAX_VALUE));
            return ends.endOffset(segment);
        } finally {
            segment.release();
        }
    }

    /** Empties {@code bases}. */
    private void setAside(Set<Long> bases, String reason) throws IOException {
        List<Path> found = new ArrayList<>();
        bases.forEach(base -> SegmentFiles.SUFFIXES.stream()
                .map(suffix -> SegmentFiles.path(folder, base, suffix))
                .filter(files::exists)
                .forEach(found::add));
        Leftovers.setAside(files, data.path(), found, reason);
        bases.clear();
    }

    private Path log(long base) {
        return SegmentFiles.path(folder, base, SegmentFiles.LOG);
    }
}
