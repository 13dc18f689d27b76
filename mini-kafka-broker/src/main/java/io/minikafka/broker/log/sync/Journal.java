package io.minikafka.broker.log.sync;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.log.journal.FileSupply;
import io.minikafka.broker.log.journal.FileSupply.Blank;
import io.minikafka.broker.log.journal.Frame;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalWriter;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.SideBySide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A redo log that all logs share. It keeps each file until the segments have its entries on the disk. The segments are written
 * first, so whatever the journal cannot take is made durable by syncing them.
 *
 * <p>Threads: any that may wait for the disk. {@code lock} guards the writing of the fields after it, and is held during the fsyncs of
 * frames. {@code releasing} lets one thread at a time release files.
 */
final class Journal {
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
    private static final int MAX_FILES = 4;

    /** A file, and what was written to it. It no longer changes once it is sealed. */
    private static final class Contents {
        final Blank blank;
        final Map<JournaledLog, Long> endOffsets = new LinkedHashMap<>(); // of the entries of each log
        long lastRound;
        int finishedBytes; // 0 after a failure

        Contents(Blank blank) {
            this.blank = blank;
        }
    }

    private final Path folder;
    private final SyncContext context;
    private final FileSupply supply;
    private final int maxFileBytes;
    private final FailureLog writes = new FailureLog();
    private final Queue<Contents> sealed = new ConcurrentLinkedQueue<>();
    private final ReentrantLock releasing = new ReentrantLock();
    private volatile long releasedRound;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile JournalWriter writer; // null between two files, like current
    private Contents current;
    private volatile boolean isPaused; // from a failure or a lack of space until the next checkpoint
    private volatile boolean isClosed;

    Journal(DataFolder data, SyncContext context, JournalConfig config) {
        this.folder = data.path().resolve(JournalFile.FOLDER);
        this.context = context;
        this.supply = new FileSupply(data, config.filledBytes());
        this.maxFileBytes = config.maxFileBytes();
    }

    /** Whether a frame would probably be written now. Does not wait. */
    boolean isUsable() {
        return !isPaused && !isClosed && sealed.size() < MAX_FILES;
    }

    /** Whether the frame would take only one write and one fsync. Does not wait. */
    boolean isReadyFor(Frame frame) {
        JournalWriter now = writer;
        return now != null && !lock.isLocked() && now.hasRoomFor(frame);
    }

    /** No power cut brings back a frame of this round, or of an earlier one. */
    long releasedRound() {
        return releasedRound;
    }

    /** Opens a file, so that the first frame need not wait for that. */
    void prepare() {
        attempt(this::open);
    }

    private void open() throws IOException {
        if (writer != null || !isUsable()) {
            return;
        }
        if (supply.hasRoom()) {
            Blank blank = supply.take();
            current = new Contents(blank);
            writer = JournalWriter.open(context.files(), blank.file(), blank.bytes());
        } else {
            pause();
        }
    }

    /** Returns whether the frame is on the disk. */
    boolean write(Round round) {
        attempt(() -> {
            if (writer != null && !writer.hasRoomFor(round.frame) && !supply.hasRoom()) {
                pause();
            }
            open();
            if (writer != null) {
                append(round);
            }
        });
        return round.isWritten;
    }

    private void append(Round round) throws IOException {
        current.lastRound = round.number;
        round.logs.forEach((log, part) -> current.endOffsets.put(log, part.endOffset()));
        long begun = System.nanoTime();
        writer.append(round.frame);
        round.isWritten = true;
        context.stats().journalSynced(System.nanoTime() - begun);
        writes.succeeded(() -> LOG.info("The journal in {} works again", folder));
        if (writer.position() >= maxFileBytes) {
            finishFile();
            releaseSoon();
        }
    }

    private void attempt(FileSystem.Change change) {
        lock.lock();
        try {
            change.run();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            pause();
            writes.failed(() -> LOG.warn(
                    "The journal in {} cannot be written, so each partition is synced separately; check the disk: {}",
                    folder,
                    e.toString()));
        } finally {
            lock.unlock();
        }
    }

    /** The file is never written again: after a failed fsync, a later one would prove nothing. */
    private void pause() {
        isPaused = true;
        closeFile();
        try {
            supply.skip();
        } catch (IOException e) {
            LOG.debug("An unused file stays in {} until the next start", folder, e);
        }
        releaseSoon();
    }

    /**
     * Begins a new file before a checkpoint, so that {@link #release} can reuse the old one afterwards without further fsyncs of logs. An
     * idle journal does that only until its files have no records any more.
     */
    void seal() {
        isPaused = false;
        attempt(() -> {
            if (writer != null && !supply.hasRoom()) {
                pause();
            }
        });
        if (hasRecords()) {
            try {
                if (sealed.size() + 1 < MAX_FILES) {
                    supply.prepare(); // without the lock, so frames go on meanwhile
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("The next file in {} is not ready", folder, e); // opening it tries again
            }
            attempt(() -> {
                if (writer != null) {
                    finishFile();
                    open();
                }
            });
        }
    }

    private boolean hasRecords() {
        lock.lock();
        try {
            return writer != null && (writer.position() > 0 || current.blank.staleBytes() > 0 || supply.isSpareStale());
        } finally {
            lock.unlock();
        }
    }

    private void finishFile() throws IOException {
        writer.finish();
        current.finishedBytes = writer.position();
        closeFile();
    }

    private void closeFile() {
        if (current != null) {
            sealed.add(current);
            current = null;
        }
        try (JournalWriter last = writer) {
            if (last != null) {
                writer = null;
            }
        } catch (IOException e) {
            LOG.debug("A file in {} could not be closed", folder, e);
        }
    }

    private void releaseSoon() {
        try {
            context.storage().execute(this::release);
        } catch (RejectedExecutionException e) {
            LOG.debug("The next checkpoint releases the files in {}", folder, e);
        }
    }

    /** Syncs the logs of the sealed files, and voids these. A file stays for the next start if one of its logs cannot be synced. */
    void release() {
        releasing.lock();
        try {
            for (Contents contents : List.copyOf(sealed)) {
                List<JournaledLog> logs = contents.endOffsets.keySet().stream()
                        .filter(log -> log.needsEntriesBefore(contents.endOffsets.get(log)))
                        .toList();
                if (!SideBySide.forFsyncs("log-flusher", logs, Journal::sync).contains(false)) {
                    release(contents);
                }
            }
        } finally {
            releasing.unlock();
        }
    }

    private static boolean sync(JournaledLog log) {
        try {
            log.syncSegments();
            return true;
        } catch (IOException e) { // the checkpoint reports it
            LOG.debug("A log still needs the journal", e);
            return false;
        }
    }

    private void release(Contents contents) {
        JournalFile file = contents.blank.file();
        try {
            if (contents.finishedBytes > 0 && context.files().exists(file.path())) {
                supply.reuse(contents.blank, contents.finishedBytes);
            } else {
                supply.delete(file);
            }
        } catch (IOException e) {
            writes.failed(() -> LOG.warn("{} cannot be reused or deleted: {}", file.path(), e.toString()));
            return;
        }
        if (contents.equals(sealed.peek())) { // otherwise an earlier file still has earlier entries
            releasedRound = Math.max(releasedRound, contents.lastRound);
            contents.endOffsets.forEach(JournaledLog::released);
        }
        sealed.remove(contents);
    }

    /** Ends all writing. The files that were used stay. */
    void close() {
        attempt(() -> {
            isClosed = true;
            closeFile();
            supply.close();
        });
    }

    /** After {@link #close}: deletes the files that no log needs, and returns whether that was all of them. */
    boolean removeFiles() {
        release();
        return sealed.isEmpty();
    }
}
