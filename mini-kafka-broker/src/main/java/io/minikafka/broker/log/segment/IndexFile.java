package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of sorted entries of equal size, to which entries are appended: the base of both indexes. The newest entries
 * stay in memory until there are enough of them, or until a flush or a roll. A crash loses them, and recovery rebuilds
 * them. An index that is more than a hint keeps {@link EntryChecksums}, and verifies all that it reads from its file.
 *
 * <p>Threads: one writer at a time (the holder of the log's append lock). Any thread may search at the same time.
 */
public final class IndexFile {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFile.class);
    private static final int TAIL_BYTES = 4096;
    private static final int BLOCK_ENTRIES = 256;

    /** Reads the sort key of the entry at {@code at}. */
    interface Key {
        long of(ByteBuffer entries, int at);
    }

    /**
     * The entries in the file and those in memory. Bytes of {@code tail} below {@code tailBytes} never change.
     *
     * @param checksums of the entries in the file; null unless they are kept
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record State(int entriesInFile, byte[] tail, int tailBytes, EntryChecksums checksums) {}

    private final LazyChannel file;
    private final int entryBytes;
    private volatile State state; // written by the writer only
    private volatile boolean changed; // set by the writer after it has changed the file; cleared before an fsync

    IndexFile(LazyChannel file, int entryBytes, int entriesInFile) {
        this.file = file;
        this.entryBytes = entryBytes;
        this.state = new State(entriesInFile, new byte[0], 0, null);
    }

    public void create() throws IOException {
        file.create();
    }

    public int count() {
        return count(state);
    }

    /** Computes the checksums of what the file has now, and keeps them from now on. Before the first append. */
    void keepChecksums() throws IOException {
        int entries = state.entriesInFile;
        EntryChecksums checksums = new EntryChecksums(entryBytes);
        for (int first = 0; first < entries; first += BLOCK_ENTRIES) {
            checksums = checksums.plus(readUnverified(first, Math.min(BLOCK_ENTRIES, entries - first)));
        }
        state = new State(entries, new byte[0], 0, checksums);
    }

    /** Has no entries any more, and keeps checksums from now on. The file must be empty or missing. */
    void restartWithChecksums() {
        state = new State(0, new byte[0], 0, new EntryChecksums(entryBytes));
    }

    /** Takes the entries and checksums of an index whose file has got this one's name. */
    void takeOver(IndexFile renamed) {
        state = renamed.state;
    }

    /** The checksum of all entries. It reads nothing. */
    int checksum() {
        State now = state;
        return now.checksums.sum(now.entriesInFile, ByteBuffer.wrap(now.tail, 0, now.tailBytes));
    }

    /** The checksum of the first {@code entries} in the file. */
    int checksumOfFirst(int entries) throws IOException {
        State now = state;
        int block = blockStart(entries);
        return now.checksums.sum(block, read(now, block, entries - block));
    }

    /** Appends an entry. If the disk is full, the entry stays in memory until the next flush. */
    void append(ByteBuffer entry) {
        State now = state;
        byte[] tail = now.tail;
        if (now.tailBytes + entryBytes > tail.length) {
            tail = Arrays.copyOf(tail, Math.max(16 * entryBytes, 2 * tail.length));
        }
        entry.get(tail, now.tailBytes, entryBytes);
        state = new State(now.entriesInFile, tail, now.tailBytes + entryBytes, now.checksums);
        if (state.tailBytes >= TAIL_BYTES && state.tailBytes % TAIL_BYTES < entryBytes) {
            tryFlush();
        }
    }

    /** Writes the entries in memory to the file. If the disk is full, they stay in memory until the next flush. */
    void tryFlush() {
        try {
            flush();
        } catch (IOException e) {
            LOG.warn("{} could not be written and is kept in memory for now: {}", file.path(), e.toString());
        }
    }

    /** Writes the entries in memory to the file, without fsync. If this fails, they stay in memory. */
    void flush() throws IOException {
        State now = state;
        if (now.tailBytes > 0) {
            FileSystem.writeFully(
                    file.get(), ByteBuffer.wrap(now.tail, 0, now.tailBytes), (long) now.entriesInFile * entryBytes);
            EntryChecksums checksums =
                    now.checksums == null ? null : now.checksums.plus(ByteBuffer.wrap(now.tail, 0, now.tailBytes));
            state = new State(count(now), new byte[0], 0, checksums);
            changed = true;
        }
    }

    void force() throws IOException {
        changed = false;
        try {
            file.get().force(false);
        } catch (IOException e) {
            changed = true;
            throw e;
        }
    }

    /** Whether all entries are written and fsynced. */
    boolean isOnDisk() {
        return state.tailBytes == 0 && !changed;
    }

    /** Does not even open a file that is unchanged, as the indexes of a log with little traffic mostly are. One thread at a time. */
    public void forceChanges() throws IOException {
        if (changed) {
            force();
        }
    }

    /** Removes all but the first {@code entries} entries. Writes nothing, so that a log can be recovered on a full disk. */
    void truncate(int entries) throws IOException {
        State now = state;
        if (entries > now.entriesInFile && entries < count(now)) {
            int bytes = (entries - now.entriesInFile) * entryBytes;
            state = new State(now.entriesInFile, Arrays.copyOf(now.tail, bytes), bytes, now.checksums);
        } else if (entries < count(now)) {
            int block = blockStart(entries);
            EntryChecksums checksums =
                    now.checksums == null ? null : now.checksums.before(block).plus(read(now, block, entries - block));
            file.get().truncate((long) entries * entryBytes);
            state = new State(entries, new byte[0], 0, checksums);
            changed = true;
        }
    }

    /** The last entry. */
    Optional<ByteBuffer> last() throws IOException {
        State now = state;
        int count = count(now);
        return count == 0 ? Optional.empty() : Optional.of(entry(now, count - 1));
    }

    /** The last entry whose key is at most {@code most}. */
    Optional<ByteBuffer> floor(Key key, long most) throws IOException {
        State now = state;
        int upTo = countUpTo(now, key, most);
        return upTo == 0 ? Optional.empty() : Optional.of(entry(now, upTo - 1));
    }

    /** The number of entries whose key is at most {@code most}. */
    int countUpTo(Key key, long most) throws IOException {
        return countUpTo(state, key, most);
    }

    private int countUpTo(State now, Key key, long most) throws IOException {
        ByteBuffer tail = ByteBuffer.wrap(now.tail);
        if (now.tailBytes > 0 && key.of(tail, 0) <= most) {
            return now.entriesInFile + search(tail, now.tailBytes / entryBytes, key, most);
        }
        int low = 0; // entries below have keys up to most
        int high = now.entriesInFile; // entries from here on have greater keys
        // Powers of two, so that a search reads the same pages while the index grows, and finds them in the cache.
        for (int step = Integer.highestOneBit(high); step >= BLOCK_ENTRIES; step >>>= 1) {
            int middle = low + step;
            if (middle >= high) {
                continue;
            }
            if (key.of(read(now, middle, 1), 0) <= most) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high == low ? low : low + search(read(now, low, high - low), high - low, key, most);
    }

    /** The entries from {@code index} on that can be read at once; empty after the last one. */
    ByteBuffer entriesFrom(int index) throws IOException {
        State now = state;
        int inTail = index - now.entriesInFile;
        return inTail < 0
                ? read(now, index, Math.min(BLOCK_ENTRIES, -inTail))
                : ByteBuffer.wrap(now.tail, inTail * entryBytes, now.tailBytes - inTail * entryBytes)
                        .slice();
    }

    private ByteBuffer entry(State now, int index) throws IOException {
        int inTail = index - now.entriesInFile;
        return inTail < 0
                ? read(now, index, 1)
                : ByteBuffer.wrap(now.tail, inTail * entryBytes, entryBytes).slice();
    }

    private int count(State now) {
        return now.entriesInFile + now.tailBytes / entryBytes;
    }

    private int search(ByteBuffer entries, int count, Key key, long most) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key.of(entries, middle * entryBytes) <= most) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private ByteBuffer read(State now, int first, int entries) throws IOException {
        if (now.checksums == null || entries == 0) {
            return readUnverified(first, entries);
        }
        int from = blockStart(first);
        int upTo = Math.min(now.entriesInFile, blockStart(first + entries - 1) + EntryChecksums.BLOCK_ENTRIES);
        ByteBuffer blocks = readUnverified(from, upTo - from);
        if (!now.checksums.match(from, blocks)) {
            throw SegmentChangedException.content(file.path(), (long) upTo * entryBytes);
        }
        return blocks.slice((first - from) * entryBytes, entries * entryBytes);
    }

    private static int blockStart(int entry) {
        return entry - entry % EntryChecksums.BLOCK_ENTRIES;
    }

    private ByteBuffer readUnverified(int first, int entries) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(entries * entryBytes);
        FileSystem.readFully(file.get(), target, (long) first * entryBytes);
        return target.flip();
    }

    public LazyChannel channel() {
        return file;
    }
}
