package io.minikafka.broker.log.cleaner;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.storage.FileSystem.DiskSpace;
import io.minikafka.common.DiskHeadroom;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first half of a compaction pass, which finds the latest record of each key. The caller reads the records, and is told if it has
 * to read them again.
 *
 * <p>If the keys of the dirty part fit into the map, one reading suffices. Otherwise the keys of the whole log go into
 * {@link SortedRuns}. If the disk has no room for all of them, the pass covers only the start of the dirty part: as much as fits into
 * the file, or else into the map.
 *
 * <p>Threads: one.
 */
final class KeySearch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeySearch.class);

    private final PartitionLog log;
    private final DirtyRange range;
    private final OffsetMap map;
    private final LongSupplier claimedByOthers;
    private KeyFile file; // null before the map was full for the first time
    private SortedRuns runs; // null while only the map is used
    private boolean awaitsRun; // whether the keys in the map still have to go into the file
    private long mapEndOffset; // up to which the map alone holds the keys

    /**
     * @param map is cleared first
     * @param claimedByOthers the sum of {@link #claimedBytes} of the other passes that are running
     */
    KeySearch(PartitionLog log, DirtyRange range, OffsetMap map, LongSupplier claimedByOthers) {
        this.claimedByOthers = claimedByOthers;
        this.log = log;
        this.range = range;
        this.map = map;
        map.clear();
    }

    /** The offset at which the reading begins. */
    long firstOffset() {
        return usesFile() ? 0 : range.firstOffset();
    }

    boolean usesFile() {
        return runs != null;
    }

    /** Adds the key of the next record. Returns false if there is no room for it, so that the reading has to end here. */
    boolean add(byte[] key, long offset) throws IOException {
        if (map.put(key, offset)) {
            return true;
        }
        if (!usesFile() || !hasRoomForAnotherRun()) {
            return false;
        }
        runs.add(offset);
        return map.put(key, offset);
    }

    /** The reading has ended before {@code endOffset}. Returns false if it has to begin again, at {@link #firstOffset}. */
    boolean endReading(long endOffset) throws IOException {
        if (!usesFile()) {
            return endOffset == range.endOffset() || file != null || !beginFile(endOffset);
        }
        if (endOffset <= mapEndOffset) {
            giveUpFile("the keys of the compacted part alone need more room than the file may take");
            return false;
        }
        runs.add(endOffset);
        awaitsRun = false;
        runs.beginMerge();
        return true;
    }

    private boolean beginFile(long fullAt) throws IOException {
        file = new KeyFile(log);
        runs = new SortedRuns(file, map); // first, so that the caller goes on without the file after a failure
        awaitsRun = true;
        if (!hasRoomForAnotherRun()) {
            runs = null;
            return false;
        }
        mapEndOffset = fullAt;
        map.clear();
        file.create();
        return true;
    }

    /** Whether the map may be written now, so that the last run still fits afterwards. */
    private boolean hasRoomForAnotherRun() throws IOException {
        DiskSpace space = log.files().diskSpace(log.folder());
        long spareBytes = space.usableBytes()
                - DiskHeadroom.of(space.totalBytes())
                - claimedBytes()
                - claimedByOthers.getAsLong();
        return runs.count() + 2 <= runs.maxRuns() && spareBytes >= 2 * runBytes();
    }

    private long runBytes() {
        return (long) map.capacity() * OffsetMap.SLOT_BYTES;
    }

    /**
     * The free space that this pass counts on: for the copy of a segment, and for its last run. For each byte of the file, it also claims
     * one for producers, so that the files of all passes take at most half of the spare room.
     */
    long claimedBytes() {
        long copyBytes = Math.min(Integer.MAX_VALUE, range.totalBytes());
        return copyBytes + (usesFile() ? file.size() + (awaitsRun ? 2 * runBytes() : 0) : 0);
    }

    /** Goes on with the map alone. The reading has to begin again. */
    void giveUpFile(String why) throws IOException {
        LOG.info(
                "{}: this compaction covers only the {} keys that fit into log.cleaner.dedupe.buffer.size, because {}",
                log.partition(),
                map.capacity(),
                why);
        runs = null;
        map.clear();
        file.close();
    }

    /** Does the next part of the work that follows the reading. Returns whether {@link #result} is ready. */
    boolean merge() throws IOException {
        return !usesFile() || runs.merge();
    }

    LatestRecords result() {
        return usesFile() ? runs : map;
    }

    long keyCount() {
        return usesFile() ? runs.keyCount() : map.size();
    }

    /** The bytes that were read from the file and written to it. */
    long bytesMoved() {
        return file == null ? 0 : file.bytesMoved();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
