package io.minikafka.broker.feature.bucket.tier;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.log.DetachedSegment;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.DiskHeadroom;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads remote segments into {@code bucket-cache/}, and deletes them there.
 *
 * <p>Threads: any that may wait for the store and the disk. {@code lock} guards {@code isClosed}, and is shared while files are written.
 */
final class CacheFiles {
    private static final Logger LOG = LoggerFactory.getLogger(CacheFiles.class);

    private final Bucket bucket;
    private final DataFolder folder;
    private final Path directory;
    private final AtomicLong numbers = new AtomicLong();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private boolean isClosed;

    CacheFiles(Bucket bucket, DataFolder folder) {
        this.bucket = bucket;
        this.folder = folder;
        this.directory = folder.path().resolve("bucket-cache");
    }

    /** Deletes what the previous process has left. It comes before the first download. */
    void clear() {
        try {
            folder.delete(directory);
        } catch (IOException e) {
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR, directory + " cannot be emptied: " + e.getMessage(), e);
        }
    }

    /** The free space beyond twice the {@link DiskHeadroom}, so producers have room while the cache shrinks. It is negative if less is free. */
    OptionalLong spareBytes() {
        try {
            FileSystem.DiskSpace space = folder.files().diskSpace(folder.path());
            return space.totalBytes() > 0
                    ? OptionalLong.of(space.usableBytes() - 2 * DiskHeadroom.of(space.totalBytes()))
                    : OptionalLong.empty();
        } catch (IOException e) {
            LOG.debug("The free space of {} is not known", directory, e);
            return OptionalLong.empty();
        }
    }

    /** Throws one of the {@link Failures} for the store, and an {@link IOException} for the disk. */
    DetachedSegment download(SegmentId id) throws IOException {
        // With this use, a queue can still be drained while the disk is too full for producers.
        folder.files().requireRoom(DiskUse.COMPACTION, id.segment().bytes());
        byte[] content = bucket.download(id.segment().object(id.partition()));
        lock.readLock().lock();
        try {
            if (isClosed) {
                throw new IOException("the broker stops");
            }
            Path own = directory.resolve(Long.toString(numbers.incrementAndGet()));
            return DetachedSegment.write(
                    folder.files(), own, id.name(), content, id.segment().batchBytes());
        } finally {
            lock.readLock().unlock();
        }
    }

    void delete(DetachedSegment segment) {
        try {
            segment.delete();
        } catch (IOException e) {
            LOG.warn("A file in {} stays until the next start: {}", directory, e.toString());
        }
    }

    /** No download writes after this, because another process may own the data directory by then. */
    void close() {
        lock.writeLock().lock();
        try {
            isClosed = true;
        } finally {
            lock.writeLock().unlock();
        }
    }
}
