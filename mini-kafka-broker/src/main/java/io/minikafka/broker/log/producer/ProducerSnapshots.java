package io.minikafka.broker.log.producer;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.log.segment.IndexChecksum;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshot files of a log, with which a start need not read the whole log for its producers. The name of a snapshot
 * is an offset; it covers the batches before that offset. A log without idempotent producers has empty snapshots, which
 * say so.
 *
 * <p>A snapshot only saves time. It has a CRC. If it is damaged or missing, or a transaction index does not match it, an older one is used, and the batch headers
 * after it. So only snapshots at the end of a segment are fsynced.
 *
 * <p>Threads: the holder of the log's append lock takes snapshots. {@code lock} guards the files; it is held while one
 * is written or deleted, on the storage thread.
 */
public final class ProducerSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerSnapshots.class);
    private static final long MOST_BYTES = 64 << 20;

    private final TopicPartition partition;
    private final Path folder;
    private final FileSystem files;
    private final ReentrantLock lock = new ReentrantLock();
    private final TreeSet<Long> offsets = new TreeSet<>(); // offsets of the existing files
    private final FailureLog writes = new FailureLog();
    private boolean closed;
    private volatile boolean missed; // a write failed; set under lock, cleared under the append lock
    private Optional<Taken> ofRoll = Optional.empty(); // of the last roll, not yet written; guarded by the append lock
    private long takenUpTo = -1; // guarded by the append lock, as the next one
    private List<IndexChecksum> takenIndexes = List.of();

    /** A snapshot that has to be written. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Taken(long offset, byte[] content, boolean durable) {}

    /** A snapshot that was read. */
    public record Loaded(long offset, ProducerSnapshot.Content content) {}

    public ProducerSnapshots(TopicPartition partition, Path folder, FileSystem files) {
        this.partition = partition;
        this.folder = folder;
        this.files = files;
    }

    /** A file with this offset exists. Only while the log is opened. */
    public void found(long offset) {
        offsets.add(offset);
    }

    /** The newest valid snapshot from {@code from} to {@code upTo}. Deletes damaged ones that it finds. */
    public Optional<Loaded> newest(long from, long upTo, TimestampType timestampType) throws IOException {
        List<Long> damaged = new ArrayList<>();
        Optional<Loaded> newest = newest(from, upTo, timestampType, damaged);
        for (long offset : damaged) {
            files.delete(path(offset));
            offsets.remove(offset);
        }
        return newest;
    }

    private Optional<Loaded> newest(long from, long upTo, TimestampType timestampType, List<Long> damaged) {
        for (long offset : offsets.headSet(upTo, true).descendingSet()) {
            if (offset < from) {
                break;
            }
            Path file = path(offset);
            try (FileChannel channel = files.open(file, StandardOpenOption.READ)) {
                long bytes = channel.size();
                if (bytes > MOST_BYTES) {
                    throw new IOException(bytes + " bytes are more than " + MOST_BYTES);
                }
                ByteBuffer content = ByteBuffer.allocate((int) bytes);
                FileSystem.readFully(channel, content, 0);
                if (bytes > 0 && (bytes < Long.BYTES || content.getLong(0) != 0)) {
                    return Optional.of(new Loaded(offset, ProducerSnapshot.read(content.array(), timestampType)));
                }
                LOG.info("{}: {} had not reached the disk, and is deleted", partition, file);
            } catch (IOException e) {
                LOG.warn("{}: {} is damaged and is deleted: {}", partition, file, e.toString());
            }
            damaged.add(offset);
        }
        return Optional.empty();
    }

    /** Takes a snapshot at the end of a segment; the next flush writes it. */
    public void rolled(ProducerStates states, List<IndexChecksum> indexes, long endOffset) {
        if (states.isComplete()) {
            ofRoll = Optional.of(new Taken(endOffset, ProducerSnapshot.of(states, indexes), true));
            takenIndexes = indexes;
            takenUpTo = endOffset;
        }
    }

    /** Takes the snapshots that the next flush has to write. */
    public List<Taken> take(ProducerStates states, List<IndexChecksum> indexes, long startOffset, long endOffset) {
        List<Taken> taken = new ArrayList<>();
        ofRoll.ifPresent(taken::add);
        ofRoll = Optional.empty();
        // After a compaction, the snapshot that is replaced may be the durable one of a roll.
        boolean isReplaced = endOffset == takenUpTo && !indexes.equals(takenIndexes);
        boolean isNew = endOffset != takenUpTo || missed || isReplaced;
        boolean tellsAnything = endOffset > startOffset || states.size() > 0;
        if (states.isComplete() && isNew && tellsAnything) {
            taken.add(new Taken(endOffset, ProducerSnapshot.of(states, indexes), isReplaced));
            takenIndexes = indexes;
            takenUpTo = endOffset;
            missed = false;
        }
        return taken;
    }

    /** Writes snapshots. If that fails, the next flush writes new ones; nothing depends on them. */
    public void write(List<Taken> taken) {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            for (Taken snapshot : taken) {
                write(snapshot);
                offsets.add(snapshot.offset());
                writes.succeeded(() -> LOG.info("{}: the producers are kept again", partition));
            }
        } catch (IOException e) {
            missed = true;
            writes.failed(
                    () -> LOG.warn("{}: the producers could not be kept in {}: {}", partition, folder, e.toString()));
        } finally {
            lock.unlock();
        }
    }

    private void write(Taken snapshot) throws IOException {
        assert lock.isHeldByCurrentThread();
        try {
            writeFile(snapshot);
        } catch (IOException e) {
            try {
                files.delete(path(snapshot.offset())); // a full disk leaves an empty file
                offsets.remove(snapshot.offset());
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
    }

    private void writeFile(Taken snapshot) throws IOException {
        try (FileChannel channel = files.overwrite(path(snapshot.offset()))) {
            FileSystem.writeFully(channel, ByteBuffer.wrap(snapshot.content()), 0);
            if (snapshot.durable()) {
                channel.force(true);
            }
        }
    }

    /** Deletes the snapshots after {@code offset}. */
    public void removeAbove(long offset) throws IOException {
        for (Iterator<Long> above = offsets.tailSet(offset, false).iterator(); above.hasNext(); ) {
            files.delete(path(above.next()));
            above.remove();
        }
    }

    /**
     * Deletes old snapshots. A start needs the newest one up to the stored recovery point. A power cut may damage it;
     * then the start needs the newest one before that was fsynced.
     */
    public void prune(LogView view, long recoveryPoint) {
        lock.lock();
        try {
            Long wanted = offsets.floor(recoveryPoint);
            if (wanted == null || closed) {
                return;
            }
            Long durable = wanted;
            while (durable != null && view.segment(view.indexOf(durable)).baseOffset() != durable) {
                durable = offsets.lower(durable);
            }
            for (Iterator<Long> older = offsets.headSet(wanted, false).iterator(); older.hasNext(); ) {
                long offset = older.next();
                if (durable == null || offset != durable) {
                    files.delete(path(offset));
                    older.remove();
                }
            }
        } catch (IOException e) {
            LOG.warn("{}: an old snapshot of the producers in {} stays: {}", partition, folder, e.toString());
        } finally {
            lock.unlock();
        }
    }

    /** Deletes the snapshots before {@code startOffset}, where the log's first segment begins now. */
    public void removeBelow(long startOffset) {
        lock.lock();
        try {
            for (Iterator<Long> below = offsets.headSet(startOffset, false).iterator(); below.hasNext() && !closed; ) {
                files.delete(path(below.next()));
                below.remove();
            }
        } catch (IOException e) {
            LOG.warn("{}: a snapshot of the producers in {} stays: {}", partition, folder, e.toString());
        } finally {
            lock.unlock();
        }
    }

    /** No file is accessed any more: a new log may soon use the same names. */
    public void close() {
        lock.lock();
        try {
            closed = true;
        } finally {
            lock.unlock();
        }
    }

    private Path path(long offset) {
        return SegmentFiles.path(folder, offset, SegmentFiles.SNAPSHOT);
    }
}
