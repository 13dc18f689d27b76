package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of sorted entries of equal size, to which entries are appended: the base of both indexes. The newest entries
 * stay in memory until there are enough of them, or until a flush or a roll. A crash loses them, and recovery rebuilds
 * them.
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

    /** The entries in the file and those in memory. Bytes of {@code tail} below {@code tailBytes} never change. */
    private static final class State {
        final int entriesInFile;
        final byte[] tail;
        final int tailBytes;

        State(int entriesInFile, byte[] tail, int tailBytes) {
            this.entriesInFile = entriesInFile;
            this.tail = tail;
            this.tailBytes = tailBytes;
        }
    }

    private final LazyChannel file;
    private final int entryBytes;
    private volatile State state; // written by the writer only
    private volatile boolean changed; // set by the writer after it has changed the file; cleared before an fsync

    IndexFile(FileSystem files, Path path, int entryBytes, int entriesInFile) {
        this(new LazyChannel(files, path), entryBytes, entriesInFile);
    }

    IndexFile(LazyChannel file, int entryBytes, int entriesInFile) {
        this.file = file;
        this.entryBytes = entryBytes;
        this.state = new State(entriesInFile, new byte[0], 0);
    }

    public void create() throws IOException {
        file.create();
    }

    public int count() {
        return count(state);
    }

    /** Appends an entry. If the disk is full, the entry stays in memory until the next flush. */
    void append(ByteBuffer entry) {
        State now = state;
        byte[] tail = now.tail;
        if (now.tailBytes + entryBytes > tail.length) {
            tail = Arrays.copyOf(tail, Math.max(16 * entryBytes, 2 * tail.length));
        }
        entry.get(tail, now.tailBytes, entryBytes);
        state = new State(now.entriesInFile, tail, now.tailBytes + entryBytes);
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
            state = new State(now.entriesInFile + now.tailBytes / entryBytes, new byte[0], 0);
            changed = true;
        }
    }

    void force() throws IOException {
        file.get().force(false);
    }

    /** Does not even open a file that is unchanged, as the indexes of a log with little traffic mostly are. One thread at a time. */
    public void forceChanges() throws IOException {
        if (changed) {
            changed = false;
            try {
                force();
            } catch (IOException e) {
                changed = true;
                throw e;
            }
        }
    }

    /** Removes all but the first {@code entries} entries. Writes nothing, so that a log can be recovered on a full disk. */
    void truncate(int entries) throws IOException {
        State now = state;
        if (entries > now.entriesInFile && entries < count(now)) {
            int bytes = (entries - now.entriesInFile) * entryBytes;
            state = new State(now.entriesInFile, Arrays.copyOf(now.tail, bytes), bytes);
        } else if (entries < count(now)) {
            file.get().truncate((long) entries * entryBytes);
            state = new State(entries, new byte[0], 0);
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
        while (high - low > BLOCK_ENTRIES) {
            int middle = (low + high) >>> 1;
            if (key.of(read(middle, 1), 0) <= most) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high == low ? low : low + search(read(low, high - low), high - low, key, most);
    }

    /** The entries from {@code index} on that can be read at once; empty after the last one. */
    ByteBuffer entriesFrom(int index) throws IOException {
        State now = state;
        int inTail = index - now.entriesInFile;
        return inTail < 0
                ? read(index, Math.min(BLOCK_ENTRIES, -inTail))
                : ByteBuffer.wrap(now.tail, inTail * entryBytes, now.tailBytes - inTail * entryBytes)
                        .slice();
    }

    private ByteBuffer entry(State now, int index) throws IOException {
        int inTail = index - now.entriesInFile;
        return inTail < 0
                ? read(index, 1)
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

    private ByteBuffer read(int first, int entries) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(entries * entryBytes);
        FileSystem.readFully(file.get(), target, (long) first * entryBytes);
        return target.flip();
    }

    public LazyChannel channel() {
        return file;
    }
}
