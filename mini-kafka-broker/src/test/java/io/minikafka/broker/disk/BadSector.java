package io.minikafka.broker.disk;

import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** A disk on which one position of one file cannot be read. A file that replaces it is not affected. Threads: any. */
public final class BadSector extends ForwardingDisk {
    private record Place(Object file, long position) {}

    private volatile Place bad = new Place("none", -1);

    public BadSector(FileSystem below) {
        super(below);
    }

    public void breakAt(Path file, long position) throws IOException {
        bad = new Place(identityOf(file), position);
    }

    /** The position can be read again. */
    public void recover() {
        bad = new Place("none", -1);
    }

    private static Object identityOf(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.fileKey() == null ? attributes.creationTime() : attributes.fileKey();
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        FileChannel real = below.open(file, options);
        Object identity = identityOf(file);
        return new ForwardingChannel(real) {
            @Override
            public int read(ByteBuffer target, long position) throws IOException {
                requireReadable(position, target.remaining());
                return super.read(target, position);
            }

            @Override
            public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
                requireReadable(position, count);
                return super.transferTo(position, count, target);
            }

            private void requireReadable(long position, long bytes) throws IOException {
                Place now = bad;
                if (now.file.equals(identity) && position <= now.position && now.position < position + bytes) {
                    throw new IOException("Input/output error");
                }
            }
        };
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (below.exists(to) && identityOf(to).equals(bad.file)) {
            recover(); // a new file may get its inode number
        }
        below.rename(from, to);
    }
}
