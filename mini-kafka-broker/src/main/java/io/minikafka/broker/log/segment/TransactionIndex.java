package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The aborted transactions whose marker is in a segment, by the offset of the marker. The file exists only if there are any. Each
 * entry has Kafka's format: an int16, version 0, and four int64, see {@link AbortedEntry}.
 *
 * <p>The other indexes are only hints. Without this one, {@code read_committed} consumers would get aborted records. So it is
 * fsynced before a snapshot of the producers is written, and a start makes the entries after its snapshot anew. It verifies the
 * earlier ones with the {@link IndexChecksum} in that snapshot, and each later read is verified too.
 *
 * <p>Threads: as {@link IndexFile}.
 */
public final class TransactionIndex {
    public static final int ENTRY_BYTES = 34;

    private static final Logger LOG = LoggerFactory.getLogger(TransactionIndex.class);
    private static final short VERSION = 0;
    private static final IndexFile.Key BY_LAST_OFFSET = (entries, at) -> entries.getLong(at + 18);

    private final FileSystem files;
    private final LazyChannel channel;
    private final IndexFile entries;
    private boolean synced = true; // used by the writer only

    TransactionIndex(FileSystem files, Path path, int entriesInFile) {
        this.channel = LazyChannel.creating(files, path);
        this.entries = new IndexFile(channel, ENTRY_BYTES, entriesInFile);
        this.files = files;
        if (entriesInFile == 0) {
            entries.restartWithChecksums();
        }
    }

    /** Reads the file of a log that is being opened. One that cannot be read is deleted, so that it does not {@link #matches match}. */
    public void load() throws IOException {
        try {
            entries.keepChecksums();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, and is deleted: {}", channel.path(), e.toString());
            channel.closeUntilUsed();
            files.delete(channel.path());
            entries.restartWithChecksums();
        }
    }

    /** Whether the entries before {@code offset} are exactly those that a snapshot at this offset has noted. After {@link #load}. */
    public boolean matches(IndexChecksum noted, long offset) throws IOException {
        return count() >= noted.entries()
                && entries.checksumOfFirst(noted.entries()) == noted.checksum()
                && countBefore(offset) == noted.entries();
    }

    int checksum() {
        return entries.checksum();
    }

    /** Continues the finished index of a compaction, whose file has got this one's name. */
    public void takeOver(TransactionIndex renamed) {
        entries.takeOver(renamed.entries);
    }

    public LazyChannel channel() {
        return channel;
    }

    public int count() {
        return entries.count();
    }

    public void append(AbortedEntry entry) {
        synced = false;
        entries.append(bytesOf(entry));
    }

    /** Writes entries that have the format of the file, without fsync. */
    public void appendAll(ByteBuffer all) throws IOException {
        for (int at = all.position(); at < all.limit(); at += ENTRY_BYTES) {
            entries.append(all.slice(at, ENTRY_BYTES));
        }
        if (all.hasRemaining()) {
            entries.flush();
        }
    }

    public static ByteBuffer bytesOf(AbortedEntry entry) {
        return ByteBuffer.allocate(ENTRY_BYTES)
                .putShort(VERSION)
                .putLong(entry.producerId())
                .putLong(entry.firstOffset())
                .putLong(entry.lastOffset())
                .putLong(entry.lastStableOffset())
                .flip();
    }

    /** Removes the entries of markers at {@code offset} or later. */
    public void truncateFrom(long offset) throws IOException {
        truncate(countBefore(offset));
    }

    public void clear() throws IOException {
        truncate(0);
    }

    private void truncate(int left) throws IOException {
        if (left < count()) {
            entries.truncate(left);
            synced = false; // or a power cut could bring the old entries back
        }
    }

    private int countBefore(long offset) throws IOException {
        return count() == 0 ? 0 : entries.countUpTo(BY_LAST_OFFSET, offset - 1);
    }

    /** Writes all new entries to the files. Returns the segments for {@link #sync}. For the writer. */
    public static List<Segment> flush(LogView view) throws IOException {
        List<Segment> written = new ArrayList<>();
        for (int i = 0; i < view.segmentCount(); i++) {
            Segment segment = view.segment(i);
            if (segment.hasTransactionIndex() && !segment.transactionIndex().synced) {
                segment.whileUsed(() -> {
                    segment.transactionIndex().entries.flush();
                    return null;
                });
                written.add(segment);
            }
        }
        written.forEach(segment -> segment.transactionIndex().synced = true);
        return written;
    }

    /** Fsyncs what {@link #flush} has written. After a failure nobody knows what the files have. */
    public static void sync(List<Segment> written) throws IOException {
        for (Segment segment : written) {
            if (segment.tryRetain()) {
                try {
                    segment.transactionIndex().force();
                } finally {
                    segment.release();
                }
            } else if (!segment.isDeleted()) {
                throw new IOException("the log with " + segment.path() + " is closed");
            }
        }
    }

    /** Writes and fsyncs all entries. */
    public void finish() throws IOException {
        entries.flush();
        force();
    }

    private void force() throws IOException {
        try {
            entries.force();
        } catch (IOException e) {
            throw FileSystem.syncFailed(channel.path(), e);
        }
    }

    /**
     * The aborted transactions that have records from {@code from} to before {@code upTo}; their markers may be in later
     * segments. Empty if a segment was deleted or closed meanwhile.
     */
    public static Optional<List<AbortedEntry>> find(LogView view, long from, long upTo) throws IOException {
        return find(view, from, upTo, Integer.MAX_VALUE);
    }

    /** The first {@code limit} of them, in the order of their markers. */
    public static Optional<List<AbortedEntry>> find(LogView view, long from, long upTo, int limit) throws IOException {
        List<AbortedEntry> found = new ArrayList<>();
        boolean more = true;
        for (int i = view.indexOf(from); more && i < view.segmentCount(); i++) {
            Segment segment = view.segment(i);
            if (segment.abortedCount() > 0) {
                if (!segment.tryRetain()) {
                    return Optional.empty();
                }
                try {
                    more = segment.transactionIndex().collect(from, upTo, limit, found);
                } catch (ClosedChannelException | SegmentChangedException e) {
                    throw e;
                } catch (IOException e) {
                    throw segment.transactionIndex().unreadable(e);
                } finally {
                    segment.release();
                }
            }
        }
        return Optional.of(found);
    }

    /** Only opening the log again rebuilds the index. That is not necessary if the file just cannot be opened now. */
    private IOException unreadable(IOException failure) throws IOException {
        channel.get();
        return SegmentChangedException.unreadable(channel.path(), failure);
    }

    /** Returns whether later segments may have more. */
    private boolean collect(long from, long upTo, int limit, List<AbortedEntry> found) throws IOException {
        int next = entries.countUpTo(BY_LAST_OFFSET, from - 1);
        for (ByteBuffer some = entries.entriesFrom(next); some.hasRemaining(); some = entries.entriesFrom(next)) {
            for (; some.hasRemaining(); next++) {
                some.getShort();
                AbortedEntry entry = new AbortedEntry(some.getLong(), some.getLong(), some.getLong(), some.getLong());
                if (entry.firstOffset() < upTo) {
                    found.add(entry);
                }
                if (entry.lastStableOffset() >= upTo || found.size() == limit) {
                    return false;
                }
            }
        }
        return true;
    }
}
