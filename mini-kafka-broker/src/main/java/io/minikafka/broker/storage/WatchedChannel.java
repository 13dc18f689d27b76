package io.minikafka.broker.storage;

import io.minikafka.broker.storage.DiskWatch.Kind;
import io.minikafka.broker.storage.DiskWatch.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** An open file whose operations a {@link DiskWatch} times. */
@SuppressWarnings("try") // an operation only has to be closed
public final class WatchedChannel extends FileChannel {
    private final FileChannel below;
    private final Path path;
    private final DiskWatch watch;
    private final AtomicLong unsyncedBytes = new AtomicLong();

    WatchedChannel(FileChannel below, Path path, DiskWatch watch) {
        this.below = below;
        this.path = path;
        this.watch = watch;
    }

    /** The channel that has the file descriptor, which a transfer within the kernel needs. */
    public static FileChannel unwatched(FileChannel channel) {
        return channel instanceof WatchedChannel watched ? watched.below : channel;
    }

    /** Times a read of the {@link #unwatched} channel. */
    public Operation beginRead() {
        return watch.begin(Kind.READ, path);
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        try (Operation timed = watch.begin(Kind.READ, path)) {
            return below.read(target);
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        try (Operation timed = watch.begin(Kind.READ, path)) {
            return below.read(target, position);
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        try (Operation timed = watch.begin(Kind.READ, path)) {
            return below.read(targets, offset, length);
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        try (Operation timed = watch.begin(Kind.READ, path)) {
            return below.transferTo(position, count, target instanceof FileChannel file ? unwatched(file) : target);
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        try (Operation timed = watch.begin(Kind.WRITE, path)) {
            return (int) counted(below.write(source));
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        try (Operation timed = watch.begin(Kind.WRITE, path)) {
            return (int) counted(below.write(source, position));
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        try (Operation timed = watch.begin(Kind.WRITE, path)) {
            return counted(below.write(sources, offset, length));
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        try (Operation timed = watch.begin(Kind.WRITE, path)) {
            return counted(
                    below.transferFrom(source instanceof FileChannel file ? unwatched(file) : source, position, count));
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        try (Operation timed = watch.begin(Kind.WRITE, path)) {
            below.truncate(size);
            return this;
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public void force(boolean metaData) throws IOException {
        long bytes = unsyncedBytes.get(); // another fsync of the file may still be writing them
        try (Operation timed = watch.beginSync(path, bytes)) {
            below.force(metaData);
            unsyncedBytes.updateAndGet(now -> Math.max(0, now - bytes));
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public long size() throws IOException {
        try (Operation timed = watch.begin(Kind.ACCESS, path)) {
            return below.size();
        } catch (ClosedChannelException e) {
            throw closed(e);
        }
    }

    @Override
    public long position() throws IOException {
        return below.position();
    }

    @Override
    public FileChannel position(long newPosition) throws IOException {
        below.position(newPosition);
        return this;
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
        return below.map(mode, position, size);
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) throws IOException {
        return below.lock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return below.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        try (Operation timed = watch.begin(Kind.ACCESS, path)) {
            below.close();
        }
    }

    private long counted(long writtenBytes) {
        unsyncedBytes.addAndGet(writtenBytes);
        return writtenBytes;
    }

    /** Java closes a file if a thread is interrupted while it uses it. The owner opens it again if it sees that. */
    private ClosedChannelException closed(ClosedChannelException e) throws IOException {
        close();
        return e;
    }
}
