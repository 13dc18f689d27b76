package io.minikafka.broker.log.segment;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The folder of a log, whose files only this log may create, replace, rename or delete until it is closed. After that, another log
 * may use the same names.
 *
 * <p>Threads: any that may wait for the disk.
 */
public final class LogFiles {
    private final Path folder;
    private final ReentrantLock lock = new ReentrantLock(); // guards the files and closed
    private boolean closed;

    public LogFiles(Path folder) {
        this.folder = folder;
    }

    public Path folder() {
        return folder;
    }

    /** Runs {@code change}, or returns false if the log is closed. */
    public boolean whileOpen(FileSystem.Change change) throws IOException {
        lock.lock();
        try {
            if (closed) {
                return false;
            }
            change.run();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until a change is done that is under way. */
    public void close() {
        lock.lock();
        try {
            closed = true;
        } finally {
            lock.unlock();
        }
    }
}
