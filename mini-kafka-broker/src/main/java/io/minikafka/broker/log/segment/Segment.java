package io.minikafka.broker.log.segment;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A segment as readers see it: a file of batches and its two indexes; {@link SegmentAppender} writes. Each file is
 * opened at its first use and stays open while anybody but the log holds a reference. So a transfer can finish after its
 * log was closed or deleted.
 *
 * <p>Threads: any; every user must hold a reference ({@link #tryRetain}).
 */
public final class Segment {
    private static final Logger LOG = LoggerFactory.getLogger(Segment.class);

    /** What {@link #readUnchanged} reads before the batches. */
    public static final int OVERLAP_BYTES = WrittenEnd.MOST_BYTES;

    private static final long UNKNOWN_TIMESTAMP = Long.MIN_VALUE;

    private enum IndexState {
        USABLE,
        BROKEN,
        UNDER_REPAIR,
        /** The batches are damaged, not the index, with which readers can skip the damage. */
        KEPT
    }

    private final FileSystem files;
    private final long baseOffset;
    private final int indexIntervalBytes;
    private final LazyChannel log;
    private final OffsetIndex offsetIndex;
    private final TimeIndex timeIndex;
    private final TransactionIndex transactionIndex;
    private final Holders holders = new Holders();
    private final AtomicReference<IndexState> indexState = new AtomicReference<>(IndexState.USABLE);
    private final SegmentBatches batches;
    private volatile long maxTimestamp = UNKNOWN_TIMESTAMP; // written when sealed, or by the first reader that needs it
    private volatile long firstTimestamp = UNKNOWN_TIMESTAMP; // written by the first reader that needs it
    private volatile Executor removal; // written once, by delete, before the log releases its reference
    private volatile WrittenEnd writtenEnd = WrittenEnd.NONE; // written by checkEnd
    private volatile WrittenEnd verifiedEnd = WrittenEnd.NONE; // written by requireUnchanged and readUnchanged
    private int syncedBytes; // guarded by the lock of SegmentSync
    private volatile int sealedBytes; // written once, before the segment is published as sealed

    public Segment(FileSystem files, Path folder, long baseOffset, int indexIntervalBytes, SegmentEntries entries) {
        this(files, folder, baseOffset, indexIntervalBytes, entries, "");
    }

    private Segment(
            FileSystem files,
            Path folder,
            long baseOffset,
            int indexIntervalBytes,
            SegmentEntries entries,
            String mark) {
        this.files = files;
        this.baseOffset = baseOffset;
        this.indexIntervalBytes = indexIntervalBytes;
        this.log = new LazyChannel(files, SegmentFiles.path(folder, baseOffset, SegmentFiles.LOG + mark));
        Path offsetIndexPath = SegmentFiles.path(folder, baseOffset, SegmentFiles.INDEX + mark);
        this.offsetIndex = new OffsetIndex(files, offsetIndexPath, baseOffset, entries.inOffsetIndex());
        Path timeIndexPath = SegmentFiles.path(folder, baseOffset, SegmentFiles.TIME_INDEX + mark);
        this.timeIndex = new TimeIndex(files, timeIndexPath, baseOffset, entries.inTimeIndex());
        Path transactionIndexPath = SegmentFiles.path(folder, baseOffset, SegmentFiles.TRANSACTION_INDEX + mark);
        this.transactionIndex = new TransactionIndex(files, transactionIndexPath, entries.inTransactionIndex());
        this.batches = new SegmentBatches(this);
        channels().forEach(file -> file.usedBy(holders));
        files.openFiles().segmentAdded();
    }

    /** Creates an empty segment with its files. */
    public static Segment create(FileSystem files, Path folder, long baseOffset, LogConfig config) throws IOException {
        Segment segment = new Segment(files, folder, baseOffset, config.indexIntervalBytes(), SegmentEntries.NONE);
        try {
            segment.create();
            return segment;
        } catch (IOException e) {
            segment.release();
            throw e;
        }
    }

    /** An empty segment for compaction. A start does not take its files for part of the log. */
    public static Segment cleaned(FileSystem files, Path folder, long baseOffset, int indexIntervalBytes) {
        return new Segment(files, folder, baseOffset, indexIntervalBytes, SegmentEntries.NONE, SegmentFiles.CLEANED);
    }

    public long baseOffset() {
        return baseOffset;
    }

    public Path path() {
        return log.path();
    }

    public FileChannel channel() throws IOException {
        return log.get();
    }

    /** For reading the batches once, without keeping the file open. The caller closes it. */
    public FileChannel openPrivately() throws IOException {
        return files.open(path(), StandardOpenOption.READ);
    }

    /** Like {@link #openPrivately}, but for a check: the page cache can have bytes that the disk has lost. */
    public FileChannel openUncached() throws IOException {
        return files.open(path(), FileSystem.Option.UNCACHED);
    }

    public OffsetIndex offsetIndex() {
        return offsetIndex;
    }

    public TimeIndex timeIndex() {
        return timeIndex;
    }

    public SegmentBatches batches() {
        return batches;
    }

    public TransactionIndex transactionIndex() {
        return transactionIndex;
    }

    /**
     * Fails if something else changed the file, which has {@code sizeInBytes} now. Only for the holder of the append lock.
     *
     * @param writes since the last check. A second one may have hidden a cut, so that the size alone does not tell
     */
    void checkEnd(int sizeInBytes, WrittenEnd lastWrite, int writes) throws IOException {
        try {
            if (writes > 1) {
                writtenEnd.requireIn(this);
            }
            long found = channel().size();
            if (found != sizeInBytes) {
                throw SegmentChangedException.size(path(), sizeInBytes, found);
            }
            writtenEnd = lastWrite.orRead(this, sizeInBytes);
        } catch (NoSuchFileException e) {
            throw SegmentChangedException.missing(path());
        }
    }

    /** Fails if something else deleted or moved the file, or cut it, whatever was written after that. */
    public void requireUnchanged(int bytes) throws IOException {
        requireBytesByName(bytes);
        WrittenEnd newest = writtenEnd;
        newest.requireIn(this);
        if (verifiedEnd != newest) {
            verifiedEnd.requireIn(this); // shows a cut between a check of the size and its write
            verifiedEnd = newest;
        }
    }

    /**
     * Reads the batches between two positions into {@code buffer}, and returns them. Fails if one is corrupt, and as {@link
     * #requireUnchanged} does. A caller that continues where it has stopped usually needs a single read for all that.
     *
     * @param buffer has room for the batches and {@link #OVERLAP_BYTES}
     */
    public ByteBuffer readUnchanged(int start, int end, ByteBuffer buffer) throws IOException {
        requireBytesByName(end);
        int overlap = Math.min(start, OVERLAP_BYTES);
        FileSystem.readFully(channel(), buffer.clear().limit(overlap + end - start), start - overlap);
        writtenEnd.requireIn(this, buffer, end);
        verifiedEnd.requireIn(this, buffer, end);
        ByteBuffer read = buffer.slice(overlap, end - start);
        int intactBytes = 0;
        for (RecordBatch batch : RecordBatches.in(read)) {
            intactBytes += batch.isCrcValid() ? batch.sizeInBytes() : 0;
        }
        if (intactBytes != end - start) {
            throw SegmentChangedException.content(path(), end);
        }
        verifiedEnd = WrittenEnd.after(read, start);
        return read;
    }

    private void requireBytesByName(int bytes) throws IOException {
        long found;
        try {
            found = log.sizeByName();
        } catch (NoSuchFileException e) {
            throw SegmentChangedException.missing(path());
        }
        if (found < bytes) {
            throw SegmentChangedException.size(path(), bytes, found);
        }
    }

    /** Fails if something else cut the file to less than {@code bytes}. */
    public void requireBytes(int bytes) throws IOException {
        long found = channel().size();
        if (found < bytes) {
            throw SegmentChangedException.size(path(), bytes, found);
        }
    }

    /** Creates the files that each segment has, empty. */
    public void create() throws IOException {
        log.create();
        offsetIndex.file().create();
        timeIndex.file().create();
    }

    /** Whether there are so many segments that this one should not end while it is small. */
    boolean hasToGrow() {
        return files.openFiles().needLargerSegments();
    }

    /** Writes the index entries in memory to the files, without fsync. Only for the holder of the append lock. */
    public void flushIndexes() throws IOException {
        whileUsed(() -> {
            offsetIndex.file().flush();
            timeIndex.file().flush();
            return null;
        });
    }

    /** Reads or writes files. */
    public interface Use<T> {
        T run() throws IOException;
    }

    /** For the log itself: its own reference does not keep the files open. */
    public <T> T whileUsed(Use<T> use) throws IOException {
        if (!tryRetain()) {
            throw new ClosedChannelException();
        }
        try {
            return use.run();
        } finally {
            release();
        }
    }

    /** The log appends to it under {@code appendLock}. At other times its files may be closed while nobody uses them. */
    public void appendedUnder(ReentrantLock appendLock) {
        holders.lend(appendLock);
    }

    /** Nobody appends any more: from now on the files may be closed while nobody uses them. */
    public void completed() {
        holders.lend();
    }

    /** For recovery, which is the only user. */
    public void closeUntilUsed() {
        channels().forEach(LazyChannel::closeUntilUsed);
    }

    /** Whether the file of the batches was closed with more than the bytes of the last {@link #synced}. */
    public boolean wasClosedUnsynced() {
        return log.bytesWhenClosed() > syncedBytes;
    }

    public void synced(int bytes) {
        syncedBytes = bytes;
    }

    /** Whether readers hold so many files open that they should take no more. */
    public boolean areFilesScarce() {
        return files.openFiles().areTooMany();
    }

    /** The size of a closed segment. */
    public int sealedBytes() {
        return sealedBytes;
    }

    public void seal(int sizeInBytes) {
        seal(sizeInBytes, UNKNOWN_TIMESTAMP);
    }

    public void seal(int sizeInBytes, long greatestTimestamp) {
        sealedBytes = sizeInBytes;
        maxTimestamp = greatestTimestamp;
    }

    /** Takes a reference, to be given back with {@link #release}. Returns false if the files are closed already. */
    public boolean tryRetain() {
        return holders.tryAdd();
    }

    /** Whether anybody but its owner holds a reference. */
    public boolean hasReaders() {
        return holders.count() > 1;
    }

    public void release() {
        if (holders.remove() == 0) {
            files.openFiles().segmentRemoved();
            channels().forEach(LazyChannel::close);
            if (removal != null) {
                remove(removal);
            }
        }
    }

    /** The log is closed. Until the last user has released the segment, its files stay open, because others may get their names. */
    public void releaseByLog() {
        holders.endLending();
        release();
        if (tryRetain()) {
            try {
                channel(); // a reader may be about to open it
            } catch (IOException e) {
                LOG.debug("{} cannot be kept open for its last readers", path(), e);
            } finally {
                release();
            }
        }
    }

    private List<LazyChannel> channels() {
        return List.of(log, offsetIndex.file().channel(), timeIndex.file().channel(), transactionIndex.channel());
    }

    /**
     * Renames the files, the batches first, so that a start does not take them for part of the log. Users can go on
     * reading. After the last one has released the segment, {@code storage} deletes the files. If the batches cannot be
     * renamed, nothing has changed.
     */
    public void delete(Executor storage) throws IOException {
        try {
            log.rename(deletedName(log));
        } catch (NoSuchFileException e) {
            LOG.warn("something else has already deleted {}", path());
        }
        holders.endLending();
        for (LazyChannel index : channels().subList(1, 4)) {
            try {
                if (index != transactionIndex.channel() || index.exists()) {
                    index.rename(deletedName(index));
                }
            } catch (IOException e) {
                LOG.warn("{} could not be renamed, the next start removes it: {}", index.path(), e.toString());
            }
        }
        removal = storage;
    }

    /**
     * Finds an unused name: a compacted segment may be deleted while readers still use the old one with the same
     * offset.
     */
    private Path deletedName(LazyChannel file) {
        Path name;
        int attempt = 0;
        do {
            String number = attempt == 0 ? "" : "." + attempt;
            name = file.path().resolveSibling(file.path().getFileName() + number + SegmentFiles.DELETED);
            attempt++;
        } while (files.exists(name));
        return name;
    }

    public boolean isDeleted() {
        return removal != null;
    }

    private void remove(Executor storage) {
        try {
            storage.execute(() -> channels().forEach(this::remove));
        } catch (RejectedExecutionException e) {
            LOG.debug("{} is removed at the next start", log.path(), e);
        }
    }

    private void remove(LazyChannel file) {
        try {
            if (file.path().toString().endsWith(SegmentFiles.DELETED)) {
                files.delete(file.path());
            }
        } catch (IOException e) {
            LOG.warn("{} could not be removed, the next start tries again: {}", file.path(), e.toString());
        }
    }

    /** The number of bytes between two index entries. */
    int indexIntervalBytes() {
        return indexIntervalBytes;
    }

    /** The maximum timestamp of a closed segment; read from the files at the first call. */
    public long maxTimestamp(long endOffset) throws IOException {
        long known = maxTimestamp;
        if (known == UNKNOWN_TIMESTAMP) {
            known = whileUsed(() -> new TimestampSearch(this, sealedBytes, endOffset).max());
            maxTimestamp = known;
        }
        return known;
    }

    /** The time of the newest record of a closed segment; see {@link BrokerClock#newestMs}. */
    public long newestMs(long endOffset, BrokerClock clock) throws IOException {
        return clock.newestMs(maxTimestamp(endOffset), files.lastModifiedMs(path()));
    }

    /** The time of the first batch of a closed segment. */
    public long oldestMs() throws IOException {
        long known = firstTimestamp;
        if (known == UNKNOWN_TIMESTAMP) {
            known = whileUsed(() -> {
                BatchWalker first = new BatchWalker(channel(), 0, sealedBytes, RecordBatch.HEADER_BYTES);
                return first.advance() && first.latestRecordTime() >= 0
                        ? first.latestRecordTime()
                        : files.lastModifiedMs(path());
            });
            firstTimestamp = known;
        }
        return known;
    }

    public boolean isIndexUsable() {
        IndexState state = indexState.get();
        return state == IndexState.USABLE || state == IndexState.KEPT;
    }

    public void reportBrokenIndex(String why) {
        if (indexState.compareAndSet(IndexState.USABLE, IndexState.BROKEN)) {
            LOG.warn("the index of {} is broken and will be rebuilt: {}", path(), why);
        }
    }

    /** Returns true to one caller, which then has to rebuild the broken index. */
    public boolean claimIndexRepair() {
        return indexState.get() == IndexState.BROKEN
                && indexState.compareAndSet(IndexState.BROKEN, IndexState.UNDER_REPAIR);
    }

    /** Keeps the index as it is and ends further repairs. */
    public void keepIndex() {
        indexState.set(IndexState.KEPT);
    }

    public void indexRepaired() {
        indexState.set(IndexState.USABLE);
    }
}
