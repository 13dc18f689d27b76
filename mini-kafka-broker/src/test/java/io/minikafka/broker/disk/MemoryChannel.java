package io.minikafka.broker.disk;

import io.minikafka.broker.disk.MachineDisk.Access;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open file of a {@link MachineDisk}. Each lock is granted, because a machine runs one process at a time. */
final class MemoryChannel extends FileChannel {
    private final MachineDisk disk;
    private final Path path;
    private final MemoryFile file;
    private final boolean writable;
    private long at;

    MemoryChannel(MachineDisk disk, Path path, MemoryFile file, boolean writable) {
        this.disk = disk;
        this.path = path;
        this.file = file;
        this.writable = writable;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        ByteBuffer bytes = readable(position, target.remaining());
        int count = position >= file.size() && target.hasRemaining() ? -1 : bytes.remaining();
        target.put(bytes);
        return count;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int count = read(target, at);
        at += Math.max(0, count);
        return count;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException("a scattering read");
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        ByteBuffer bytes = readable(position, count);
        return bytes.hasRemaining() ? target.write(bytes) : 0;
    }

    @Override
    public int write(ByteBuffer source, long position) throws IOException {
        int count = source.remaining();
        if (disk.isFull() && position + count > file.size()) {
            throw new IOException("No space left on device");
        }
        change();
        file.write(source, position);
        return count;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int count = write(source, at);
        at += count;
        return count;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long count = 0;
        for (int i = offset; i < offset + length; i++) {
            count += write(sources[i]);
        }
        return count;
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(count, 1 << 16));
        return source.read(bytes) <= 0 ? 0 : write(bytes.flip(), position);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        change();
        file.truncate(size);
        at = Math.min(at, size);
        return this;
    }

    @Override
    public void force(boolean metaData) throws IOException {
        requireOpen();
        disk.sync(path, file.stored());
    }

    @Override
    public long position() {
        return at;
    }

    @Override
    public FileChannel position(long position) {
        at = position;
        return this;
    }

    @Override
    public long size() throws IOException {
        requireOpen();
        return file.size();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
        throw new UnsupportedOperationException("a mapping");
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) {
        return tryLock(position, size, shared);
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) {
        return new FileLock(this, position, size, shared) {
            @Override
            public boolean isValid() {
                return isOpen();
            }

            @Override
            public void release() {}
        };
    }

    @Override
    protected void implCloseChannel() {}

    private ByteBuffer readable(long position, long count) throws IOException {
        requireOpen();
        disk.access(Access.READ, path);
        return file.view(position, file.badSectors.readable(position, count));
    }

    private void change() throws IOException {
        requireOpen();
        if (!writable) {
            throw new NonWritableChannelException();
        }
        disk.access(Access.WRITE, path);
        file.modifiedMs = disk.nowMs();
    }

    private void requireOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }
}
