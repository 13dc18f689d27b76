package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The write side of a segment. It knows the end of the file and decides when the indexes get an entry.
 *
 * <p>Threads: the holder of the log's append lock, or the one thread that opens the log.
 */
public final class SegmentAppender {
    private static final int SMALL_BYTES = 1 << 20;

    private final Segment segment;
    private LogConfig config;
    private long createdMs;
    private int sizeInBytes;
    private long nextOffset;
    private int bytesSinceIndexEntry;
    private long firstTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private long offsetOfMaxTimestamp;
    private long lastTimeEntry = RecordBatch.NO_TIMESTAMP;
    private long checkedMs = -1;
    private int writesSinceCheck;
    private WrittenEnd lastWrite = WrittenEnd.NONE;
    private boolean tailDirty; // the file may have bytes after the last batch

    /** Appends to an empty segment. */
    public SegmentAppender(Segment segment, LogConfig config, long createdMs) {
        this.segment = segment;
        this.config = config;
        this.createdMs = createdMs;
        this.nextOffset = segment.baseOffset();
        this.offsetOfMaxTimestamp = segment.baseOffset();
    }

    /**
     * Rebuilds the indexes of a segment from the batch headers in its first {@code bytes} bytes. Returns an appender at
     * their end, or at the first damage.
     */
    public static SegmentAppender rebuilding(Segment segment, int bytes, LogConfig config, long createdMs)
            throws IOException {
        segment.offsetIndex().file().truncate(0);
        segment.timeIndex().file().truncate(0);
        SegmentAppender appender = new SegmentAppender(segment, config, createdMs);
        BatchWalker walker = new BatchWalker(segment.channel(), 0, bytes, BatchWalker.FAR_BYTES);
        while (walker.advance()) {
            appender.added(walker.lastOffset(), walker.latestRecordTime(), walker.sizeInBytes());
        }
        return appender;
    }

    /** Continues at the last index entry. Then call {@link #added} for its batch and all later ones. */
    public void resumeAt(int position, long firstBatchTimestamp, TimestampOffset lastTime) {
        sizeInBytes = position;
        firstTimestamp = firstBatchTimestamp;
        maxTimestamp = lastTime.timestamp();
        offsetOfMaxTimestamp = lastTime.offset();
        lastTimeEntry = lastTime.timestamp();
    }

    /** Applies new settings. The indexes of this segment keep the distance of their entries. */
    public void reconfigure(LogConfig next) {
        config = next;
    }

    public Segment segment() {
        return segment;
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** The offset after the last batch. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Whether an append of {@code bytes} that ends at {@code lastOffset} needs a new segment. */
    public boolean mustRollBefore(int bytes, long lastOffset, long appendTimestamp, long nowMs) {
        if (sizeInBytes == 0) {
            return false;
        }
        if (lastOffset - segment.baseOffset() > Integer.MAX_VALUE) {
            return true;
        }
        boolean timed = firstTimestamp >= 0 && appendTimestamp >= 0;
        long ageMs = timed ? appendTimestamp - firstTimestamp : nowMs - createdMs;
        boolean isDue = bytes > config.segmentBytes() - sizeInBytes
                || ageMs > config.rollMs()
                || isFull(segment.offsetIndex().file().count() + 1, OffsetIndex.ENTRY_BYTES)
                || isFull(segment.timeIndex().file().count() + 2, TimeIndex.ENTRY_BYTES);
        return isDue && !hasToGrow();
    }

    /** Whether it is small while the broker has very many. A client could use up files and heap with segments of a kilobyte. */
    public boolean hasToGrow() {
        return sizeInBytes < SMALL_BYTES && segment.hasToGrow();
    }

    private boolean isFull(int entries, int entryBytes) {
        return (long) entries * entryBytes > config.segmentIndexBytes();
    }

    /**
     * After a start, the time of the first record counts as the segment's creation time, unless it is in the future.
     */
    public void resumeAge() {
        if (firstTimestamp >= 0) {
            createdMs = Math.min(createdMs, firstTimestamp);
        }
    }

    /** Whether a new segment has to begin even without an append. */
    public boolean isTooOld(long nowMs) {
        return isOlderThan(config.rollMs(), nowMs);
    }

    /** False for an empty segment. */
    public boolean isOlderThan(long ageMs, long nowMs) {
        return sizeInBytes > 0 && nowMs - createdMs > ageMs;
    }

    /** The maximum timestamp; {@link RecordBatch#NO_TIMESTAMP} if no record has one. */
    public long maxTimestamp() {
        return maxTimestamp;
    }

    /**
     * Writes the remaining bytes of {@code batches} after the last batch. Then call {@link #added} for each batch, and {@link
     * #allAdded}. After a failure call {@link #truncateTail} before anything else is written.
     */
    public void write(ByteBuffer batches, long nowMs) throws IOException {
        if (sizeInBytes == 0) {
            createdMs = nowMs;
        }
        lastWrite = WrittenEnd.after(batches, sizeInBytes);
        writesSinceCheck++;
        tailDirty = true;
        try {
            FileSystem.writeFully(segment.channel(), batches, sizeInBytes);
        } catch (IOException e) {
            try {
                truncateTail();
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
    }

    /** The file ends with the last batch. */
    public void allAdded() {
        tailDirty = false;
    }

    /** Cuts off what a failed append left after the last batch, if it could not do that itself. */
    public void truncateTail() throws IOException {
        if (tailDirty) {
            cutTail();
            tailDirty = false;
        }
    }

    /**
     * Fails if something else cut or extended the file. Looks only once in a millisecond, because that takes as long as a small
     * write, and each fsync looks too. So some writes may still be acknowledged after a cut. They are not lost: they are in the
     * file, behind a hole, and the next start keeps them.
     */
    public void requireUnchanged(long nowMs) throws IOException {
        if (nowMs != checkedMs) {
            segment.checkEnd(sizeInBytes, lastWrite, writesSinceCheck);
            writesSinceCheck = 0;
            checkedMs = nowMs;
        }
    }

    /** Truncates the file after the last batch. */
    public void cutTail() throws IOException {
        segment.channel().truncate(sizeInBytes);
    }

    /** Adds the next batch, which is in the file already. */
    public void added(long batchLastOffset, long batchMaxTimestamp, int batchBytes) {
        if (sizeInBytes == 0) {
            firstTimestamp = batchMaxTimestamp;
        }
        if (batchMaxTimestamp > maxTimestamp) {
            maxTimestamp = batchMaxTimestamp;
            offsetOfMaxTimestamp = batchLastOffset;
        }
        if (bytesSinceIndexEntry > segment.indexIntervalBytes()) {
            segment.offsetIndex().append(batchLastOffset, sizeInBytes);
            addTimeEntry();
            bytesSinceIndexEntry = 0;
        }
        bytesSinceIndexEntry += batchBytes;
        sizeInBytes += batchBytes;
        nextOffset = batchLastOffset + 1;
    }

    private void addTimeEntry() {
        if (maxTimestamp > lastTimeEntry) {
            segment.timeIndex().append(maxTimestamp, offsetOfMaxTimestamp);
            lastTimeEntry = maxTimestamp;
        }
    }

    /** Closes the segment for appends. The newest index entries may still be in memory; a flush writes them. */
    public void seal() {
        addTimeEntry();
        segment.seal(sizeInBytes, maxTimestamp);
    }

    /** The same for recovery, which has to go on when the disk is full. */
    public void sealRecovered() {
        seal();
        segment.offsetIndex().file().tryFlush();
        segment.timeIndex().file().tryFlush();
    }

    /** Writes and fsyncs the rebuilt indexes of a closed segment. */
    public void finishIndexes() throws IOException {
        addTimeEntry();
        segment.flushIndexes();
        segment.offsetIndex().file().force();
        segment.timeIndex().file().force();
    }
}
