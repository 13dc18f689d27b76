package io.minikafka.broker.log.sync;

import io.minikafka.broker.storage.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the logs of a data folder share the fsyncs of its {@link Journal}. It creates nothing until a log syncs its commits.
 *
 * <p>Threads: any. {@code creating} guards the writing of the fields after it.
 */
public final class SharedSyncs {
    private static final Logger LOG = LoggerFactory.getLogger(SharedSyncs.class);

    private final DataFolder data; // null without a journal, like the next
    private final SyncContext context;
    private final JournalConfig config;
    private final Object creating = new Object();
    private volatile Journal journal; // null before the first use, like commits
    private volatile GroupCommit commits;

    public SharedSyncs(DataFolder data, SyncContext context, JournalConfig config) {
        this.data = data;
        this.context = context;
        this.config = config;
    }

    /** For logs that belong to no data folder. Each syncs its own segments. */
    public static SharedSyncs none() {
        return new SharedSyncs(null, null, JournalConfig.NONE);
    }

    boolean hasJournal() {
        return config.minLogs() > 0;
    }

    /** Whether so many logs would share an fsync. */
    boolean areEnough(int logs) {
        return hasJournal() && logs >= config.minLogs();
    }

    GroupCommit commits() {
        if (commits == null) {
            synchronized (creating) {
                if (commits == null) {
                    journal = new Journal(data, context, config.fileBytes());
                    commits = new GroupCommit(journal, context.threads(), config.minLogs());
                }
            }
        }
        return commits;
    }

    /** Nobody needs the entries of {@code log} any more. */
    public void deleted(LogDurability log) {
        if (journal != null) {
            log.journaled().ifPresent(JournaledLog::deleted);
        }
    }

    public void beforeCheckpoint() {
        if (journal != null) {
            journal.seal();
        }
    }

    public void afterCheckpoint() {
        if (journal != null) {
            journal.release();
        }
    }

    public void close() {
        if (journal != null) {
            journal.close();
        }
    }

    /** After {@link #close}: removes the journal and the marks of {@code logs}. Returns false if the next start has to replay it. */
    public boolean removeJournal(List<LogDurability> logs) {
        if (journal == null) {
            return true;
        }
        try {
            if (!journal.removeFiles()) {
                return false;
            }
            List<Path> changed = new ArrayList<>();
            for (LogDurability log : logs) {
                Optional<JournaledLog> journaled = log.journaled();
                if (journaled.isPresent()) {
                    journaled.get().deleteMark().ifPresent(changed::add);
                }
            }
            for (Path folder : changed) { // after all deletions, because the first fsync usually covers the others
                data.files().syncFolder(folder);
            }
            journal.removeFolder();
            return true;
        } catch (IOException e) {
            LOG.warn("The journal in {} could not be removed: {}", data.path(), e.toString());
            return false;
        }
    }
}
