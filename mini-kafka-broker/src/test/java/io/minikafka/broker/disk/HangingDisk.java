package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * The local files, whose reads, writes or fsyncs wait for as long as a test wants. Fsyncs are not done.
 *
 * <p>Threads: any.
 */
public final class HangingDisk extends ForwardingDisk {
    /** What can hang. */
    public enum Operation {
        READ,
        WRITE,
        SYNC
    }

    private final Object monitor = new Object();
    private Set<Operation> hanging = Set.of(); // guarded by monitor
    private volatile Duration syncTime = Duration.ZERO;

    public HangingDisk() {
        super(FileSystem.local());
    }

    /** From now on these operations hang, and all others go on. */
    public void hang(Operation... operations) {
        synchronized (monitor) {
            hanging = Set.of(operations);
            monitor.notifyAll();
        }
    }

    /** From now on each fsync takes so long. */
    public void slowDown(Duration time) {
        syncTime = time;
    }

    public void recover() {
        slowDown(Duration.ZERO);
        hang();
    }

    private void pass(Operation operation) throws IOException {
        if (operation == Operation.SYNC) {
            LockSupport.parkNanos(syncTime.toNanos());
        }
        synchronized (monitor) {
            while (hanging.contains(operation)) {
                try {
                    monitor.wait();
                } catch (InterruptedException e) {
                    throw new InterruptedIOException("interrupted during a hanging " + operation);
                }
            }
        }
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        return new ForwardingChannel(below.open(file, options)) {
            @Override
            public int read(ByteBuffer target, long position) throws IOException {
                pass(Operation.READ);
                return super.read(target, position);
            }

            @Override
            public int write(ByteBuffer source, long position) throws IOException {
                pass(Operation.WRITE);
                return super.write(source, position);
            }

            @Override
            public void force(boolean metaData) throws IOException {
                pass(Operation.SYNC);
            }
        };
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        pass(Operation.WRITE);
        below.createFolders(folder);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        pass(Operation.WRITE);
        below.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        pass(Operation.WRITE);
        below.delete(path);
    }

    @Override
    public void syncFolder(Path folder) throws IOException {
        pass(Operation.SYNC);
    }
}
