package io.minikafka.broker.log.sync;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.log.journal.Frame;
import io.minikafka.broker.log.journal.JournalFile;
import io.minikafka.broker.log.journal.JournalWriter;
import io.minikafka.broker.log.sync.JournaledLog.Tail;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.broker.storage.RandomIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * <p>Threads: any that may wait for the disk. {@code lock} guards the fields after it, and is held during the fsyncs of the journal.
 */
final class Journal {
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
    private static final int MAX_FILES = 4;

    /** A file, and the offset at which the entries of each log in it end. */
    private record Contents(JournalFile file, Map<JournaledLog, Long> endOffsets) {}

    private final DataFolder data;
    private final Path folder;
    private final FileSystem files;
    private final SyncContext context;
    private final int fileBytes;
    private final FailureLog writes = new FailureLog();
    private final Queue<Contents> sealed = new ConcurrentLinkedQueue<>();
    private final ReentrantLock lock = new ReentrantLock();
    private Frame frame; // null before the first use, like the next
    private ByteBuffer readBuffer;
    private JournalFile next; // null unless the last file was finished
    private JournalWriter writer; // null between two files, like current
    private Contents current;
    private boolean isPaused; // from a failure until the next checkpoint
    private boolean isClosed;

    Journal(DataFolder data, SyncContext context, int fileBytes) {
        this.data = data;
        this.folder = data.path().resolve(JournalFile.FOLDER);
        this.files = context.files();
        this.context = context;
        this.fileBytes = fileBytes;
    }

    /** Returns whether the journal can be written now. It leaves scarce disk space to the logs. */
    boolean prepare() {
        lock.lock();
        try {
            return !files.isRoomScarce() && open();
        } finally {
            lock.unlock();
        }
    }

    private boolean open() {
        if (writer == null && !isPaused && !isClosed && sealed.size() < MAX_FILES) {
            try {
                createFile();
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                failed(e);
            }
        }
        return writer != null;
    }

    private void createFile() throws IOException {
        if (frame == null) {
            readBuffer = ByteBuffer.allocateDirect(Tail.BUFFER_BYTES);
            frame = new Frame();
        }
        if (next == null) {
            data.require(FolderFeature.JOURNAL);
            files.createFolders(folder);
            files.syncFolder(data.path());
            next = new JournalFile(folder, RandomIds.next().getLeastSignificantBits());
        }
        current = new Contents(next, new LinkedHashMap<>());
        writer = JournalWriter.create(files, next);
        files.syncFolder(folder);
    }

    /** Takes as many of {@code tails} as one fsync can cover, and returns those of them that are now durable. */
    List<Tail> write(Queue<Tail> tails) {
        lock.lock();
        try {
            if (open()) {
                return writeFrame(tails);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(e);
        } finally {
            lock.unlock();
        }
        tails.clear();
        return List.of();
    }

    private List<Tail> writeFrame(Queue<Tail> tails) throws IOException {
        List<Tail> copied = new ArrayList<>();
        frame.clear();
        while (!tails.isEmpty() && frame.hasRoomFor(tails.peek().entry())) {
            Tail tail = tails.remove();
            try {
                frame.add(tail.entry(), tail.read(readBuffer));
                current.endOffsets().put(tail.owner(), tail.view().logEndOffset());
                copied.add(tail);
            } catch (IOException | RuntimeException e) { // the sync of its segment reports a lasting failure
                LOG.debug("{} is left out of the journal", tail.entry(), e);
            }
        }
        if (!copied.isEmpty()) {
            long begun = System.nanoTime();
            writer.append(frame);
            context.stats().journalSynced(System.nanoTime() - begun);
            writes.succeeded(() -> LOG.info("The journal in {} works again", folder));
        }
        if (writer.sizeInBytes() >= fileBytes) {
            finishFile();
            releaseSoon();
        }
        return copied;
    }

    /** The file is never written again: after a failed fsync, a later one would prove nothing. */
    private void failed(Throwable failure) {
        isPaused = true;
        next = null;
        closeFile();
        releaseSoon();
        writes.failed(() -> LOG.warn(
                "The journal in {} cannot be written, so each partition is synced separately; check the disk: {}",
                folder,
                failure.toString()));
    }

    /** Ends the current file before a checkpoint, so that {@link #release} can delete it afterwards without further fsyncs. */
    void seal() {
        lock.lock();
        try {
            isPaused = false;
            if (writer != null) {
                finishFile();
            }
        } finally {
            lock.unlock();
        }
    }

    private void finishFile() {
        try {
            writer.finish();
            next = current.file().successor();
            closeFile();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(e);
        }
    }

    private void closeFile() {
        try (JournalWriter last = writer) {
            writer = null;
            if (last != null) {
                sealed.add(current);
            }
            current = null;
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

    /** Syncs the logs of the sealed files, and deletes these. A file stays for the next start if one of its logs cannot be synced. */
    void release() {
        for (Contents contents : List.copyOf(sealed)) {
            boolean isNeeded = false;
            for (Map.Entry<JournaledLog, Long> log : contents.endOffsets().entrySet()) {
                isNeeded |= !sync(log.getKey(), log.getValue());
            }
            if (!isNeeded) {
                delete(contents);
            }
        }
    }

    private static boolean sync(JournaledLog log, long endOffset) {
        try {
            if (log.needsEntriesBefore(endOffset)) {
                log.syncSegments();
            }
            return true;
        } catch (IOException e) { // the checkpoint reports it
            LOG.debug("A log still needs the journal", e);
            return false;
        }
    }

    /** A power cut may bring the file back. That is harmless, because its entries equal the segments or are void. */
    private void delete(Contents contents) {
        try {
            files.delete(contents.file().path());
            sealed.remove(contents);
        } catch (IOException e) {
            writes.failed(
                    () -> LOG.warn("{} cannot be deleted: {}", contents.file().path(), e.toString()));
        }
    }

    /** Ends all writing. The files stay. */
    void close() {
        lock.lock();
        try {
            isClosed = true;
            closeFile();
        } finally {
            lock.unlock();
        }
    }

    /** After {@link #close}: deletes the files that no log needs, and returns whether that was all of them. */
    boolean removeFiles() throws IOException {
        release();
        if (files.exists(folder)) {
            files.syncFolder(folder);
        }
        return sealed.isEmpty();
    }

    /** After {@link #removeFiles}, and after the logs have durably deleted their marks. */
    void removeFolder() throws IOException {
        JournalFile.deleteFolderIfEmpty(files, folder);
    }
}
