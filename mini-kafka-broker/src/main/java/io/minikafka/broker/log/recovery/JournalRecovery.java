package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.broker.storage.Leftovers;
import io.minikafka.broker.storage.RecoveryPoints;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Runs the {@link JournalReplay} at a start, sets leftovers aside, and decides which logs may be opened afterwards. A log into which it could not write may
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
            List<JournalFile> found = JournalFile.in(data.files(), data.path().resolve(JournalFile.FOLDER));
            List<Path> leftovers = found.stream()
                    .filter(file -> !data.hasJournalFile(file.id()))
                    .map(JournalFile::path)
                    .toList();
            if (data.hasJournal() && (!data.isCopy() || leftovers.size() == found.size())) {
                leftovers = List.of(); // after a rollback, the previous release begins files without naming them
            }
            Leftovers.setAside(data.files(), data.path(), leftovers, "meta.json does not name them as the journal");
            if (data.hasJournal() || found.size() > leftovers.size()) {
                JournalReplay.Result result = new JournalReplay(data, partitions.get(), clock.millis()).run();
                failures.putAll(result.failures());
                synced.addAll(result.synced());
                syncedOffsets.putAll(result.syncedOffsets());
                keepsFiles = !failures.isEmpty();
                if (keepsFiles) {
                    requireRoom();
                }
            }
            if (data.mayHaveLeftovers()) {
                setAsideSegments(partitions.get());
            }
        } catch (IOException e) {
            throw LogErrors.storageError("replaying the journal in " + data.path(), e);
        }
    }

    /** Only a start replays, so a broker that went on would keep the logs out of service after space is freed. */
    private void requireRoom() throws IOException {
        try {
            data.files().requireRoom(DiskUse.COMPACTION_OF_STATE, 1); // may take all of the headroom
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage() + ". Free some disk space, and start the broker again; no record is lost", e);
        }
    }

    private void setAsideSegments(Set<TopicPartition> partitions) throws IOException {
        Map<TopicPartition, Long> ends = data.isCopy() && data.stoppedCleanly() ? RecoveryPoints.load(data) : Map.of();
        for (TopicPartition partition : partitions) {
            try {
                if (!failures.containsKey(partition)) {
                    new LeftoverSegments(data, partition, ends.getOrDefault(partition, Long.MAX_VALUE)).setAside();
                }
            } catch (IOException e) {
                if (data.isCopy()) {
                    failures.put(partition, e);
                } // otherwise the log is as an earlier release has served it, and reports its damage itself
            }
        }
        if (failures.isEmpty()) {
            data.leftoversAreGone();
        }
    }

    /** Refuses to open or change a log whose replay has failed. */
    public void requireReplayed(TopicPartition partition) {
        IOException failure = failures.get(partition);
        if (failure != null) {
            throw LogErrors.storageError("replaying the journal into " + partition, failure);
        }
    }

    /** For a log that is opened after a crash. Only the first call can say that it {@linkplain LastStop#isReplayed is replayed}. */
    public LastStop afterCrash(TopicPartition partition, LastStop otherwise) {
        LastStop replayed = otherwise == LastStop.POWER_CUT ? LastStop.REPLAYED_AFTER_POWER_CUT : LastStop.REPLAYED;
        return synced.remove(partition) ? replayed : otherwise;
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
