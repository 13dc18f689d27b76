package io.minikafka.broker.log;

import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the logs of a data folder with its {@link Journal}. It creates nothing until a log syncs its commits.
 *
 * <p>Threads: any. {@code creating} guards the writing of the fields after it.
 */
final class SharedSyncs {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSyncs.class);

    private final DataFolder data;
    private final LogContext context;
    private final Map<TopicPartition, IOException> unreplayed = new ConcurrentHashMap<>();
    private volatile int minLogs; // 0 without a journal; written before a log is opened, like the next
    private volatile int fileBytes;
    private final Object creating = new Object();
    private volatile Journal journal; // null before the first use, like commits
    private volatile GroupCommit commits;

    SharedSyncs(DataFolder data, LogContext context) {
        this.data = data;
        this.context = context;
    }

    /** Replays what the last broker has left, before any log is opened. Returns what damage may have cost each partition. */
    Map<TopicPartition, String> replay(LogFolders folders) {
        if (!data.files().exists(data.path().resolve(JournalFile.FOLDER))) {
            return Map.of();
        }
        try {
            JournalReplay.Result result = new JournalReplay(data).run(folders.partitions());
            unreplayed.putAll(result.failures());
            return result.losses();
        } catch (IOException e) {
            throw PartitionLog.storageError("replaying the journal in " + data.path(), e);
        }
    }

    /** Refuses a log that may lack acknowledged records, which the next start can still replay. */
    void requireReplayed(TopicPartition partition) {
        IOException failure = unreplayed.get(partition);
        if (failure != null) {
            throw PartitionLog.storageError("replaying the journal into " + partition, failure);
        }
    }

    /** The log stays open if this fails: one that is opened again would not know of its entries. */
    void leaveJournal(PartitionLog log) {
        requireReplayed(log.partition());
        try {
            log.leaveJournal();
        } catch (IOException e) {
            throw PartitionLog.storageError("truncating " + log.partition() + " in " + log.folder(), e);
        }
    }

    void deleted(TopicPartition partition, Optional<PartitionLog> log) {
        unreplayed.remove(partition);
        if (journal != null) {
            log.flatMap(gone -> gone.scheduler.journaled()).ifPresent(JournaledLog::deleted);
        }
    }

    void useJournalFrom(int logs, int bytesPerFile) {
        fileBytes = bytesPerFile;
        minLogs = logs;
    }

    /** Whether so many logs would share an fsync. */
    boolean areEnough(int logs) {
        return minLogs > 0 && logs >= minLogs;
    }

    void add(PartitionLog log) {
        if (minLogs > 0) {
            log.scheduler.share(log, this);
        }
    }

    GroupCommit commits() {
        if (commits == null) {
            synchronized (creating) {
                if (commits == null) {
                    journal = new Journal(data, context, fileBytes);
                    commits = new GroupCommit(journal, context.flush(), minLogs);
                }
            }
        }
        return commits;
    }

    void beforeCheckpoint() {
        if (journal != null) {
            journal.seal();
        }
    }

    void afterCheckpoint() {
        if (journal != null) {
            journal.release();
        }
    }

    void close() {
        if (journal != null) {
            journal.close();
        }
    }

    /** After {@link #close}: removes the journal and the marks of {@code logs}. Returns false if the next start has to replay it. */
    boolean removeJournal(List<PartitionLog> logs) {
        try {
            if (journal != null && !journal.remove()) {
                return false;
            }
            for (PartitionLog log : logs) {
                Optional<JournaledLog> journaled = log.scheduler.journaled();
                if (journaled.isPresent()) {
                    journaled.get().deleteMark();
                }
            }
            return unreplayed.isEmpty();
        } catch (IOException e) {
            LOG.warn("The journal in {} could not be removed: {}", data.path(), e.toString());
            return false;
        }
    }
}
