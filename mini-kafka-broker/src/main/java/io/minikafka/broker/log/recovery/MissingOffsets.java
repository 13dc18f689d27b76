package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.OffsetIndex;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for segments that are missing between others, as after a restore of only some files. Each segment goes up to the
 * offset at which the next one begins, in a compacted log too, because compaction keeps the last batch of a segment. So
 * offsets between two segments are missing only if a whole segment is.
 *
 * <p>Threads: any; reads through files of its own, so that a log with many segments does not keep them all open.
 */
public final class MissingOffsets {
    private static final Logger LOG = LoggerFactory.getLogger(MissingOffsets.class);

    private final TopicPartition partition;
    private final FileSystem files;
    private final long nowMs;
    private volatile Optional<Loss> lostStart = Optional.empty(); // written by the thread that reports
    private final List<Gap> found = new CopyOnWriteArrayList<>();

    public MissingOffsets(TopicPartition partition, FileSystem files, long nowMs) {
        this.nowMs = nowMs;
        this.partition = partition;
        this.files = files;
    }

    /** Logs an error if an index shows that segments are missing at the start of a log. */
    public void reportFirst(Set<Path> paths, long startOffset) {
        long from = Math.max(firstIndex(paths), startOffset);
        firstSegment(paths).filter(first -> from < baseOffset(first)).ifPresent(first -> {
            Loss loss = new Loss(Loss.Kind.START, from, baseOffset(first), nowMs);
            LOG.error("{}: {}", partition, loss.describe(first.getParent()));
            lostStart = Optional.of(loss);
        });
    }

    /** What {@link #reportFirst} has found. The next start will not find it again. */
    public Optional<Loss> lostStart() {
        return lostStart;
    }

    /**
     * Puts an empty segment in the place of the lost first segments of a replica. Its start offset then stays where it was, so that no
     * follower deletes these records, and the gap is repaired like any other.
     *
     * @return whether it has changed the folder
     */
    public boolean keepStart(Set<Path> paths, long startOffset, LogConfig config) throws IOException {
        Optional<Path> first = firstSegment(paths).filter(file -> startOffset < baseOffset(file));
        if (first.isEmpty()) {
            return false;
        }
        long from = StartMark.find(paths).isPresent() ? startOffset : Math.max(firstIndex(paths), startOffset);
        if (from >= baseOffset(first.get())) {
            return false;
        }
        createPlaceholder(files, first.get(), from, config).release();
        return true;
    }

    /** An empty segment before {@code next}. It is as old as that one, for retention if nobody has the records. */
    static Segment createPlaceholder(FileSystem files, Path next, long baseOffset, LogConfig config)
            throws IOException {
        Segment empty = Segment.create(files, next.getParent(), baseOffset, config);
        try {
            files.setLastModifiedMs(empty.path(), files.lastModifiedMs(next));
            files.syncFolder(next.getParent());
        } catch (IOException e) {
            empty.release();
            throw e;
        }
        empty.seal(0);
        return empty;
    }

    private static Optional<Path> firstSegment(Set<Path> paths) {
        return paths.stream()
                .filter(path -> SegmentFiles.baseOffset(path, SegmentFiles.LOG).isPresent())
                .findFirst();
    }

    private static long baseOffset(Path segment) {
        return SegmentFiles.baseOffset(segment, SegmentFiles.LOG).orElseThrow();
    }

    /**
     * The base offset of the first index up to the first segment, or {@code Long.MAX_VALUE}. The broker itself deletes an index before
     * its segment, or renames the segment first.
     *
     * @param paths all files in the folder of the log, sorted by name
     */
    private static long firstIndex(Set<Path> paths) {
        long from = Long.MAX_VALUE;
        for (Path path : paths) {
            if (SegmentFiles.baseOffset(path, SegmentFiles.LOG).isPresent()) {
                break;
            }
            from = path.getFileName().toString().endsWith(SegmentFiles.DELETED)
                    ? Long.MAX_VALUE
                    : Math.min(
                            from,
                            SegmentFiles.baseOffset(path, SegmentFiles.INDEX).orElse(from));
        }
        return from;
    }

    private void report(long from, long upTo, Path folder) {
        report(new Gap(from, upTo, true, Loss.missingSegment(from, upTo, folder)));
    }

    private void report(Gap gap) {
        LOG.error("{}: {}", partition, gap.description());
        found.add(gap);
    }

    /** The gaps between segments that were reported. */
    public List<Gap> found() {
        return List.copyOf(found);
    }

    /** Logs an error for each gap between two segments of {@code view}. Those of a replica go to {@code damage}, to be repaired. */
    void report(LogView view, LogDamage damage) {
        for (int i = damage.isStartUnconfirmed() ? 1 : 0; i < view.segmentCount() - 1; i++) {
            Segment segment = view.segment(i);
            long nextBaseOffset = view.endOffsetOf(i);
            try {
                End end = end(segment);
                if (damage.isReplicated()) {
                    damageAt(end, segment, nextBaseOffset).ifPresent(damage::suspect);
                } else if (end.position() < segment.sealedBytes() && !segment.isDeleted()) {
                    report(new Gap(
                            end.offset(),
                            nextBaseOffset,
                            false,
                            "offsets " + end.offset() + " to " + (nextBaseOffset - 1) + " cannot be read: "
                                    + segment.path()
                                    + " has no valid batch at position " + end.position()
                                    + ". Consumers stop there. Stop the broker and put the file back from a backup, or cut it to "
                                    + end.position()
                                    + " bytes to give these offsets up"));
                } else if (end.offset() < nextBaseOffset && !segment.isDeleted()) {
                    report(end.offset(), nextBaseOffset, segment.path().getParent());
                    damage.removed(end.offset(), nextBaseOffset);
                }
            } catch (IOException e) {
                if (!segment.isDeleted()) {
                    LOG.warn(
                            "{}: {} could not be checked for its last offset: {}",
                            partition,
                            segment.path(),
                            e.toString());
                }
            }
        }
    }

    private static Optional<Damage> damageAt(End end, Segment segment, long nextBaseOffset) {
        boolean isWhole = end.position() == segment.sealedBytes();
        if (segment.isDeleted() || (isWhole && end.offset() == nextBaseOffset)) {
            return Optional.empty();
        }
        long from = Math.max(segment.baseOffset(), Math.min(end.offset(), nextBaseOffset - 1));
        return Optional.of(new Damage(
                from, nextBaseOffset, isWhole && from == end.offset() ? Damage.Kind.MISSING : Damage.Kind.CORRUPT));
    }

    /** The offset and the position after the last whole batch. */
    private record End(long offset, int position) {}

    long endOffset(Segment sealed) throws IOException {
        return end(sealed).offset();
    }

    /** For a segment that takes no more appends. */
    private End end(Segment segment) throws IOException {
        try (FileChannel batches = segment.openPrivately()) {
            int position = lastIndexedPosition(segment);
            End end = walk(segment, batches, position, BatchWalker.NEAR_BYTES);
            boolean isMisled = position > 0 && end.offset() <= segment.baseOffset();
            return isMisled ? walk(segment, batches, 0, BatchWalker.FAR_BYTES) : end;
        }
    }

    private static End walk(Segment segment, FileChannel batches, int from, int windowBytes) throws IOException {
        BatchWalker walker = new BatchWalker(batches, from, segment.sealedBytes(), windowBytes);
        long offset = segment.baseOffset();
        while (walker.advance()) {
            offset = walker.lastOffset() + 1;
        }
        return new End(offset, walker.nextPosition());
    }

    /** 0 if the index is missing, is empty or leads nowhere. */
    private int lastIndexedPosition(Segment segment) throws IOException {
        try (FileChannel entries = files.open(segment.offsetIndexPath(), StandardOpenOption.READ)) {
            long bytes = entries.size();
            if (bytes < OffsetIndex.ENTRY_BYTES) {
                return 0;
            }
            ByteBuffer last = ByteBuffer.allocate(Integer.BYTES);
            FileSystem.readFully(entries, last, bytes - Integer.BYTES);
            int position = last.getInt(0);
            return position > 0 && position < segment.sealedBytes() ? position : 0;
        } catch (NoSuchFileException e) {
            return 0;
        }
    }
}
