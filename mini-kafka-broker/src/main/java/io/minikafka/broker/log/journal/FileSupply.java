package io.minikafka.broker.log.journal;

import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.RandomIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Prepares the files of the journal, and reuses them. Overwriting a file changes no metadata that an fdatasync has to store, so it takes
 * one write and one flush of the device, and not three and two. A reused file gets a new id, which voids its frames.
 *
 * <p>Threads: any that may wait for the disk. {@code lock} guards the fields after it, and is held during fsyncs.
 */
public final class FileSupply {
    /** While the journal is in use, zeros are synced in pieces, so that no frame waits long behind them in the queue of the disk. */
    private static final int PIECE_BYTES = 256 << 10;

    /**
     * A file without frames of its id.
     *
     * @param staleBytes so many at its start may be records of earlier uses
     */
    public record Blank(JournalFile file, int bytes, int staleBytes) {}

    private final DataFolder data;
    private final FileSystem files;
    private final Path folder;
    private final int filledBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private long nextId = RandomIds.next().getLeastSignificantBits() >>> 1;
    private volatile Blank spare; // null if there is none
    private boolean isNamed; // whether meta.json has the ids of this run
    private boolean isClosed;

    /** @param filledBytes the size of a new file */
    public FileSupply(DataFolder data, int filledBytes) {
        this.data = data;
        this.files = data.files();
        this.folder = data.path().resolve(JournalFile.FOLDER);
        this.filledBytes = filledBytes;
    }

    /** Whether the disk has so much free space that the logs do not need what the journal takes. */
    public boolean hasRoom() throws IOException {
        return !files.isRoomScarce() && files.diskSpace(data.path()).usableBytes() > 8L * filledBytes;
    }

    /** Whether the next file still has records. */
    public boolean isSpareStale() {
        Blank next = spare;
        return next != null && next.staleBytes() > 0;
    }

    /** Lets the next {@link #take} return at once. */
    public void prepare() throws IOException {
        locked(() -> {
            if (spare == null && !isClosed) {
                spare = create(PIECE_BYTES);
            }
        });
    }

    /** The file with the next id. The one before it must be finished, or {@link #skip} must have been called. */
    public Blank take() throws IOException {
        lock.lock();
        try {
            Blank next = spare == null ? create(filledBytes) : spare;
            spare = null;
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** Takes an fsync for each {@code syncedBytes} of the file. */
    private Blank create(int syncedBytes) throws IOException {
        if (!files.exists(folder)) {
            files.createFolders(folder);
            files.syncFolder(data.path());
        }
        if (!isNamed) {
            List<Long> ids = new ArrayList<>(List.of(nextId));
            JournalFile.in(files, folder).forEach(kept -> ids.add(kept.id())); // for the next replay
            data.setJournal(ids);
            isNamed = true;
        }
        JournalFile file = new JournalFile(folder, nextId++);
        files.open(file.path(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                .close();
        return clear(new Blank(file, filledBytes, 0), filledBytes, syncedBytes);
    }

    /**
     * Durably voids the frames of a file, and keeps it as the next one if there is none. Zeros overwrite its records, so
     * that deleted ones do not stay in it. Those of a stream are left for the next use to overwrite, or each would be written three times.
     * The file keeps the size that it has needed.
     *
     * @param usedBytes the size of its frames
     */
    public void reuse(Blank used, int usedBytes) throws IOException {
        locked(() -> {
            if (spare != null || isClosed || !hasRoom()) {
                delete(used.file());
                return;
            }
            JournalFile file = new JournalFile(folder, nextId++);
            files.rename(used.file().path(), file.path());
            int bytes = Math.max(filledBytes, usedBytes);
            int keptBytes = usedBytes > Math.min(filledBytes, PIECE_BYTES) ? usedBytes : 0;
            int staleBytes = Math.min(bytes, Math.max(usedBytes, used.staleBytes()));
            spare = clear(new Blank(file, bytes, keptBytes), staleBytes, PIECE_BYTES);
        });
    }

    /**
     * Gives the file its size, and zeros from the end of its stale bytes up to {@code end}. It makes the name durable first: zeros under an
     * earlier name would look like damage. A last byte of 1 tells {@link JournalReader} not to expect zeros after the last frame.
     */
    private Blank clear(Blank blank, int end, int syncedBytes) throws IOException {
        try (FileChannel channel = files.open(blank.file().path(), StandardOpenOption.WRITE)) {
            files.syncFolder(folder);
            channel.truncate(blank.bytes());
            int start = blank.staleBytes();
            ByteBuffer piece = ByteBuffer.allocate(Math.min(end - start, PIECE_BYTES));
            for (int at = start; at < end; ) {
                FileSystem.writeFully(channel, piece.clear().limit(Math.min(piece.capacity(), end - at)), at);
                at += piece.limit();
                if (at < end && (at - start) % syncedBytes == 0) {
                    channel.force(false);
                }
            }
            FileSystem.writeFully(
                    channel, ByteBuffer.wrap(new byte[] {(byte) (start > 0 ? 1 : 0)}), blank.bytes() - 1L);
            channel.force(false);
            return blank;
        } catch (IOException e) {
            files.delete(blank.file().path());
            throw e;
        }
    }

    /** Durably deletes a file. */
    public void delete(JournalFile file) throws IOException {
        files.delete(file.path());
        files.syncFolder(folder);
    }

    /** Deletes the next file, and leaves out an id, so that no reader expects the last file to be finished. */
    public void skip() throws IOException {
        locked(() -> {
            Blank unused = spare;
            spare = null;
            nextId++;
            if (unused != null) {
                files.delete(unused.file().path());
            }
        });
    }

    /** Deletes the next file, and prepares no other. */
    public void close() throws IOException {
        locked(() -> {
            isClosed = true;
            skip();
        });
    }

    /** Makes the deletions of files durable. If none is left, the data folder has no journal any more. */
    public static void end(DataFolder data) throws IOException {
        Path folder = data.path().resolve(JournalFile.FOLDER);
        data.files().syncFolder(folder);
        if (JournalFile.in(data.files(), folder).isEmpty()) {
            data.setJournal(List.of());
        }
    }

    private void locked(FileSystem.Change change) throws IOException {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
