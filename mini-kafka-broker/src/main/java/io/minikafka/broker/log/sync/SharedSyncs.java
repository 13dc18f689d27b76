package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.FileSupply;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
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
    private boolean isClosed;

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
        return config.filledBytes() > 0;
    }

    /** The first call prepares a file in the background. */
    GroupCommit commits() {
        synchronized (creating) {
            if (commits == null) {
                Journal created = new Journal(data, context, config);
                commits = new GroupCommit(created, config);
                journal = created;
                try {
                    config.thread().execute(isClosed ? created::close : created::prepare);
                } catch (RejectedExecutionException e) {
                    LOG.debug("The broker stops, so it needs no journal", e);
                }
            }
            return commits;
        }
    }

    /** Whether a replay could find entries with this mark that were written since the start. */
    public boolean mayHaveEntries(JournalMark mark) {
        return commits != null && commits.mayHave(mark.id());
    }

    /** Nobody needs the entries of {@code log} any more. */
    public void deleted(LogDurability log) {
        log.journaled().ifPresent(JournaledLog::deleted);
    }

    public void beforeCheckpoint() {
        if (journal != null) {
            journal.seal();
        }
    }

    public void afterCheckpoint() {
        if (journal != null) {
            journal.release();
            commits.forgetReleased();
        }
    }

    public void close() {
        synchronized (creating) {
            isClosed = true;
        }
        if (journal != null) {
            journal.close();
        }
    }

    /** After {@link #close}: removes the journal. Returns false if the next start has to replay it. */
    public boolean removeJournal() {
        boolean isEmpty = journal == null || journal.removeFiles();
        try {
            if (data.hasJournal()) {
                FileSupply.end(data);
            }
        } catch (IOException | BrokerException e) {
            LOG.warn("{} still counts as having a journal: {}", data.path(), e.toString());
        }
        return isEmpty;
    }
}
