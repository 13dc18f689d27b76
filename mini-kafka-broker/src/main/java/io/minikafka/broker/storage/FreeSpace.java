package io.minikafka.broker.storage;

import io.minikafka.broker.storage.FileSystem.DiskSpace;
import io.minikafka.common.DiskHeadroom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses appends that would take the space of more important ones. It counts their bytes, and asks the file system only when half of
 * the space is used that was left at the last time, or after a second: other programs may use the disk too.
 *
 * <p>Threads: any. Two may measure at once, and then the appends of that moment are not counted. The halving allows for that.
 */
final class FreeSpace {
    private static final Logger LOG = LoggerFactory.getLogger(FreeSpace.class);
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FileSystem files;
    private final Path folder;
    private final LongSupplier nanoTime;
    private final AtomicLong appendedBytes = new AtomicLong(); // since the last measurement
    private volatile Measured last = new Measured(0, 0, 0); // written by whoever measures

    private record Measured(long freeBytes, long headroom, long nanos) {
        long leftFor(DiskUse use) {
            return freeBytes - use.leaves(headroom);
        }
    }

    FreeSpace(FileSystem files, Path folder, LongSupplier nanoTime) {
        this.files = files;
        this.folder = folder;
        this.nanoTime = nanoTime;
    }

    void require(DiskUse use, int bytes) throws HeadroomException {
        Measured known = last;
        if (appendedBytes.addAndGet(bytes) < known.leftFor(use) / 2
                && nanoTime.getAsLong() - known.nanos < MAX_AGE_NANOS) {
            return;
        }
        Measured now = measure();
        if (bytes > now.leftFor(use)) {
            throw new HeadroomException(now.freeBytes, use.leaves(now.headroom));
        }
        appendedBytes.addAndGet(bytes);
    }

    /** Whether producers are refused, or will be soon. */
    boolean isScarce() {
        Measured now = measure();
        return now.freeBytes < 2 * now.headroom;
    }

    /** A file system that does not tell its size refuses writes by itself. */
    private Measured measure() {
        Measured now = new Measured(Long.MAX_VALUE, 0, nanoTime.getAsLong());
        appendedBytes.set(0);
        try {
            DiskSpace space = files.diskSpace(folder);
            if (space.totalBytes() > 0) {
                now = new Measured(space.usableBytes(), DiskHeadroom.of(space.totalBytes()), now.nanos);
            }
        } catch (IOException e) {
            LOG.debug("The free space of {} is not known", folder, e);
        }
        last = now;
        return now;
    }
}
