package io.minikafka.broker.storage;

import io.minikafka.broker.storage.FileSystem.Change;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps 1 MiB of the disk free for changes that free more, such as deleting a topic: they have to write a small file
 * first, which a full disk refuses. A file holds this room. The file is emptied when such a change fails, and filled again
 * after it. Until it is full, nobody else gets room.
 *
 * <p>Threads: any. The lock is held for writes into the page cache, never for an fsync.
 */
final class DiskReserve {
    static final String FILE = "disk-reserve";
    static final int BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final int BLOCK_BYTES = 64 << 10;

    private final FileSystem files;
    private final Path path;
    private final ReentrantLock lock = new ReentrantLock(); // guards the file and the writing of the next two
    private int changes; // those under way that may use the room
    private volatile boolean full;
    private final AtomicBoolean unsynced = new AtomicBoolean();

    DiskReserve(FileSystem files, Path folder) {
        this.files = files;
        this.path = folder.resolve(FILE);
    }

    /** Fills the reserve if it is not full. Fails if there is no room for that, or if a change uses the room now. */
    void requireFull() throws IOException {
        if (full) {
            return;
        }
        lock.lock();
        try {
            if (changes > 0) {
                throw new IOException("No space left on device, except for deleting");
            }
            fill();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Runs {@code change}. If it fails, for whatever reason, empties the reserve and runs it once more, because no
     * exception says reliably that the disk is full.
     */
    void lendTo(Change change) throws IOException {
        try {
            runWithRoom(change);
        } finally {
            sync();
        }
    }

    private void runWithRoom(Change change) throws IOException {
        try {
            change.run();
            return;
        } catch (SyncFailedException e) {
            throw e; // a second fsync could succeed although data was lost
        } catch (IOException e) {
            LOG.debug("Tried again with the room of {}", path, e);
        }
        empty();
        try {
            change.run();
        } finally {
            takeBack();
        }
    }

    /** The start after a power cut needs the room too. Appends, which also fill the file, must not wait for this. */
    private void sync() {
        if (unsynced.getAndSet(false)) {
            try (FileChannel reserve = open()) {
                reserve.force(true);
            } catch (IOException e) {
                LOG.debug("{} may not survive a power cut", path, e);
            }
        }
    }

    private void empty() throws IOException {
        lock.lock();
        try (FileChannel reserve = open()) {
            full = false;
            reserve.truncate(0);
            changes++;
        } finally {
            lock.unlock();
        }
    }

    private void takeBack() {
        lock.lock();
        try {
            changes--;
            if (changes == 0) {
                fill();
            }
        } catch (IOException e) {
            LOG.debug("{} is filled when there is room again", path, e);
        } finally {
            lock.unlock();
        }
    }

    /** Writes zeros, because a file with holes would hold no room. If the disk is full, keeps what it got. */
    private void fill() throws IOException {
        assert lock.isHeldByCurrentThread();
        try (FileChannel reserve = open()) {
            for (long size = reserve.size(); size < BYTES; size = reserve.size()) {
                int missing = (int) Math.min(BLOCK_BYTES, BYTES - size);
                FileSystem.writeFully(reserve, ByteBuffer.allocate(missing), size);
            }
        } finally {
            unsynced.set(true);
        }
        full = true;
    }

    private FileChannel open() throws IOException {
        return files.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
