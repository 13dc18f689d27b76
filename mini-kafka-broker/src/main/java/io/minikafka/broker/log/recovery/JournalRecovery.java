package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link JournalReplay} at a start, and decides which logs may be opened afterwards. A log into which it could not write may
 * lack acknowledged records, which the next start can still replay.
 *
 * <p>Threads: any.
 */
public final class JournalRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(JournalRecovery.class);

    private final DataFolder data;
    private final InstantSource clock;
    private final Map<TopicPartition, IOException> failures = new ConcurrentHashMap<>();

    public JournalRecovery(DataFolder data, InstantSource clock) {
        this.data = data;
        this.clock = clock;
    }

    /** Before any log is opened. */
    public void run(Supplier<Set<TopicPartition>> partitions) {
        if (data.files().exists(data.path().resolve(JournalFile.FOLDER))) {
            try {
                failures.putAll(new JournalReplay(data, clock.millis()).run(partitions.get()));
            } catch (IOException e) {
                throw LogErrors.storageError("replaying the journal in " + data.path(), e);
            }
        }
    }

    /** Refuses to open or change a log whose replay has failed. */
    public void requireReplayed(TopicPartition partition) {
        IOException failure = failures.get(partition);
        if (failure != null) {
            throw LogErrors.storageError("replaying the journal into " + partition, failure);
        }
    }

    /** For a log that is opened for the first time. A replay deletes the marks, so one that is left has lost its journal. */
    public void removeMarks(TopicPartition partition, FolderListing listing) {
        try {
            List<JournalMark> marks = JournalMark.among(listing.paths(), listing.folder());
            if (marks.isEmpty()) {
                return;
            }
            if (!data.stoppedCleanly()) {
                LOG.error(
                        "{}: it may have lost records, because {} is missing",
                        partition,
                        data.path().resolve(JournalFile.FOLDER));
                JournalReplay.addLoss(data.files(), listing, clock.millis());
            }
            for (JournalMark mark : marks) {
                data.files().delete(mark.path());
            }
            data.files().syncFolder(listing.folder());
            listing.invalidate();
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + listing.folder(), e);
        }
    }

    public void deleted(TopicPartition partition) {
        failures.remove(partition);
    }

    /** Whether no log waits for the replay of the next start. */
    public boolean isComplete() {
        return failures.isEmpty();
    }
}
