package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first offset of each leader epoch. Two replicas compare these to find out up to which offset their logs are
 * equal. The file {@code leader-epoch-checkpoint} has Kafka's format. A flush writes it before it moves the recovery
 * point; recovery finds later epochs in the batches. It is also written before batches are deleted, because their epochs identify
 * the remote segments of a tiered partition.
 *
 * <p>Threads: the holder of the log's append lock, or the one thread that opens the log. Any thread may look up an epoch.
 */
final class LeaderEpochs {
    static final String FILE = "leader-epoch-checkpoint";

    /** An epoch and the offset of its first record. */
    record Entry(int epoch, long startOffset) {}

    private volatile List<Entry> entries = List.of(); // replaced by each change
    private int used; // the entries after these have no batch yet, and are not written: recovery would remove them
    private boolean dirty;

    static LeaderEpochs load(FileSystem files, FolderListing listing) throws IOException {
        List<Entry> stored = new ArrayList<>();
        if (listing.has(FILE)) {
            for (String line : EpochsFile.read(files, listing)) {
                String[] fields = CheckpointText.fields(line, 2, "two numbers");
                stored.add(new Entry(Integer.parseInt(fields[0]), Long.parseLong(fields[1])));
            }
        }
        LeaderEpochs epochs = new LeaderEpochs();
        epochs.entries = List.copyOf(stored);
        epochs.used = stored.size();
        return epochs;
    }

    /** Replaces the file of a closed log by one that knows only the epoch of the record at {@code offset}. */
    static void storeOnly(FileSystem files, Path folder, int epoch, long offset) throws IOException {
        EpochsFile.write(files, folder, CheckpointText.of(List.of(epoch + " " + offset)));
    }

    /** Deletes the file because it is outdated. Recovery then finds the epochs in the batches. */
    static void delete(FileSystem files, Path folder) throws IOException {
        if (files.exists(folder.resolve(FILE))) {
            files.delete(folder.resolve(FILE));
            files.syncFolder(folder);
        }
    }

    /**
     * Finds the epochs before {@code endOffset} in the batch headers, for a log that has lost the file. The CRC does not cover a batch's
     * epoch. Epochs never fall along a log, so one that is above those of the next two batches is damaged, and is left out.
     */
    static LeaderEpochs read(List<Segment> segments, long endOffset) throws IOException {
        LeaderEpochs epochs = new LeaderEpochs();
        List<Entry> unconfirmed = new ArrayList<>();
        for (Segment segment : segments) {
            if (segment.baseOffset() < endOffset && segment.sealedBytes() > 0) {
                epochs.read(segment, endOffset, unconfirmed);
            }
        }
        unconfirmed.forEach(batch -> epochs.appended(batch.epoch(), batch.startOffset()));
        return epochs;
    }

    /** @param unconfirmed the last two batches that were read */
    private void read(Segment segment, long endOffset, List<Entry> unconfirmed) throws IOException {
        try (FileChannel channel = segment.openPrivately()) {
            BatchWalker walker = new BatchWalker(channel, 0, segment.sealedBytes(), BatchWalker.NEAR_BYTES);
            while (walker.advance() && walker.baseOffset() < endOffset) {
                if (unconfirmed.size() == 2) {
                    Entry batch = unconfirmed.remove(0);
                    if (batch.epoch() <= Math.max(unconfirmed.get(0).epoch(), walker.leaderEpoch())) {
                        appended(batch.epoch(), batch.startOffset());
                    }
                }
                unconfirmed.add(new Entry(walker.leaderEpoch(), walker.baseOffset()));
            }
        }
    }

    /** Adds the epoch of a new leader. The file stays as it is, so that an election costs no fsync. */
    void begin(int epoch, long endOffset) {
        if (entries.isEmpty() || epoch > latest()) {
            entries = Stream.concat(entries.stream(), Stream.of(new Entry(epoch, endOffset)))
                    .toList();
        }
    }

    /** Adds the epoch of an appended batch, if it is new. */
    void appended(int epoch, long baseOffset) {
        begin(epoch, baseOffset);
        if (used < entries.size()) {
            used = entries.size();
            dirty = true;
        }
    }

    /** The epoch of the last batch, -1 if there is none. */
    int latest() {
        List<Entry> now = entries;
        return now.isEmpty() ? -1 : now.get(now.size() - 1).epoch();
    }

    /** The epoch of the record at {@code offset}, -1 if it is not known. */
    int epochAt(long offset) {
        int epoch = RecordBatch.NO_LEADER_EPOCH;
        for (Entry entry : entries) {
            epoch = entry.startOffset() <= offset ? entry.epoch() : epoch;
        }
        return epoch;
    }

    /** See {@link LogEpochs#endOf}. */
    EpochEnd endOf(int epoch, long logEndOffset) {
        int latest = epoch;
        for (Entry entry : entries) {
            if (entry.epoch() > epoch) {
                return new EpochEnd(latest, entry.startOffset());
            }
            latest = entry.epoch();
        }
        return new EpochEnd(latest, logEndOffset);
    }

    /** Removes the epochs that begin at {@code endOffset} or later. Returns whether there were any. */
    boolean truncate(long endOffset) {
        List<Entry> kept = entries.stream()
                .filter(entry -> entry.startOffset() < endOffset)
                .toList();
        boolean removed = kept.size() < entries.size();
        entries = kept;
        dirty |= entries.size() < used;
        used = Math.min(used, entries.size());
        return removed;
    }

    List<Entry> entries() {
        return entries;
    }

    /** The content for the file, if it has changed. Call {@link #notWritten} if it could not be written. */
    Optional<byte[]> takeChanged() {
        if (!dirty) {
            return Optional.empty();
        }
        dirty = false;
        return Optional.of(CheckpointText.of(entries.stream()
                .limit(used)
                .map(entry -> entry.epoch() + " " + entry.startOffset())
                .toList()));
    }

    void notWritten() {
        dirty = true;
    }
}
