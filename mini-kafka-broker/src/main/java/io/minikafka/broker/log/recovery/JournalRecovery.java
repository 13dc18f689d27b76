package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Runs the {@link JournalReplay} at a start, and decides which logs may be opened afterwards. A log into which it could not write may
 * lack acknowledged records, which the next start can still replay.
 *
 * <p>Threads: any.
 */
public final class JournalRecovery {
    private final DataFolder data;
    private final InstantSource clock;
    private final Map<TopicPartition, IOException> failures = new ConcurrentHashMap<>();
    private final Set<TopicPartition> synced = ConcurrentHashMap.newKeySet();
    private final Map<TopicPartition, Long> syncedOffsets = new ConcurrentHashMap<>();
    private volatile boolean keepsFiles; // written by run

    public JournalRecovery(DataFolder data, InstantSource clock) {
        this.data = data;
        this.clock = clock;
    }

    /** Before any log is opened. */
    public void run(Supplier<Set<TopicPartition>> partitions) {
        try {
            if (data.hasJournal()
                    || !JournalFile.in(data.files(), data.path().resolve(JournalFile.FOLDER))
                            .isEmpty()) {
                JournalReplay.Result result = new JournalReplay(data, partitions.get(), clock.millis()).run();
                failures.putAll(result.failures());
                synced.addAll(result.synced());
                syncedOffsets.putAll(result.syncedOffsets());
                keepsFiles = !failures.isEmpty();
            }
        } catch (IOException e) {
            throw LogErrors.storageError("replaying the journal in " + data.path(), e);
        }
    }

    /** Refuses to open or change a log whose replay has failed. */
    public void requireReplayed(TopicPartition partition) {
        IOException failure = failures.get(partition);
        if (failure != null) {
            throw LogErrors.storageError("replaying the journal into " + partition, failure);
        }
    }

    /** For a log that is opened after a crash. Only the first call can return {@link LastStop#REPLAYED}. */
    public LastStop afterCrash(TopicPartition partition, LastStop otherwise) {
        return synced.remove(partition) ? LastStop.REPLAYED : otherwise;
    }

    /** Adds what the entries of a log prove to its checkpoint. Only the first call does. */
    public FlushProgress progress(TopicPartition partition, FlushProgress stored) {
        Long offset = syncedOffsets.remove(partition);
        return offset == null
                ? stored
                : new FlushProgress(stored.recoveryPoint(), Math.max(stored.syncedOffset(), offset));
    }

    public void deleted(TopicPartition partition) {
        failures.remove(partition);
        synced.remove(partition);
        syncedOffsets.remove(partition);
    }

    /** Whether files from before this start wait for the replay of the next one. */
    public boolean keepsFiles() {
        return keepsFiles;
    }

    /** Whether no log waits for the replay of the next start. */
    public boolean isComplete() {
        return failures.isEmpty();
    }
}
