package io.minikafka.broker.log;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The leader epochs of the records in a log.
 *
 * <p>Threads: any. Lookups take no lock, because an append may hold that while it waits for the disk.
 */
public final class LogEpochs {
    private final LogWriter writer;
    private final LeaderEpochs unlocked;

    LogEpochs(LogWriter writer, LeaderEpochs epochs) {
        this.writer = writer;
        this.unlocked = epochs;
    }

    /** The leader epoch of the last batch, -1 for an empty log. */
    public int latest() {
        return unlocked.latest();
    }

    /** The leader epoch of the record at {@code offset}, -1 if it is not known. */
    public int at(long offset) {
        return unlocked.epochAt(offset);
    }

    /**
     * The largest leader epoch of the log that is not above {@code epoch}, and where it ends: where the next one begins, or at the
     * log's end. If there is none, {@code epoch} itself and where the first one begins. A follower truncates its log there.
     */
    public EpochEnd endOf(int epoch) {
        return unlocked.endOf(
                epoch, writer.view().logEndOffset()); // an epoch is added before its records are published
    }

    /** A copy, for many lookups. */
    NavigableMap<Long, Integer> byStartOffset() {
        NavigableMap<Long, Integer> epochs = new TreeMap<>();
        writer.inEpochs(LeaderEpochs::entries).forEach(entry -> epochs.put(entry.startOffset(), entry.epoch()));
        return epochs;
    }

    /** Forgets the leader epochs that begin at the log's end and have no records. */
    void removeUnused() {
        writer.inEpochs(epochs -> epochs.truncate(writer.view().logEndOffset()));
    }
}
