package io.minikafka.broker.log;

import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the {@link JournalReplay} at a start, and decides which logs may be opened afterwards. A log into which it could not write may
 * lack acknowledged records, which the next start can still replay.
 *
 * <p>Threads: any.
 */
final class JournalRecovery {
    private final DataFolder data;
    private final InstantSource clock;
    private final Map<TopicPartition, IOException> failures = new ConcurrentHashMap<>();

    JournalRecovery(DataFolder data, InstantSource clock) {
        this.data = data;
        this.clock = clock;
    }

    /** Before any log is opened. */
    void run(LogFolders folders) {
        if (data.files().exists(data.path().resolve(JournalFile.FOLDER))) {
            try {
                failures.putAll(new JournalReplay(data, clock.millis()).run(folders.partitions()));
            } catch (IOException e) {
                throw LogErrors.storageError("replaying the journal in " + data.path(), e);
            }
        }
    }

    /** Refuses to open or change a log whose replay has failed. */
    void requireReplayed(TopicPartition partition) {
        IOException failure = failures.get(partition);
        if (failure != null) {
            throw LogErrors.storageError("replaying the journal into " + partition, failure);
        }
    }

    void deleted(TopicPartition partition) {
        failures.remove(partition);
    }

    /** Whether no log waits for the replay of the next start. */
    boolean isComplete() {
        return failures.isEmpty();
    }
}
