package io.minikafka.broker.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/** A file of a {@link MachineDisk}: what the page cache shows, and what is on the disk. */
final class MemoryFile {
    final BadSectors badSectors = new BadSectors();
    long modifiedMs;

    private UnsyncedFile stored = new UnsyncedFile(new byte[0]);
    private byte[] bytes = new byte[0]; // zeros from size on
    private int size;

    MemoryFile(long modifiedMs) {
        this.modifiedMs = modifiedMs;
    }

    int size() {
        return size;
    }

    UnsyncedFile stored() {
        return stored;
    }

    /** Up to {@code count} bytes, without a copy. */
    ByteBuffer view(long position, long count) {
        int from = (int) Math.min(position, size);
        return ByteBuffer.wrap(bytes, from, (int) Math.min(count, size - from));
    }

    void write(ByteBuffer source, long position) {
        int end = Math.toIntExact(position + source.remaining());
        if (source.hasRemaining()) {
            bytes = end <= bytes.length ? bytes : Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            size = Math.max(size, end);
            badSectors.replace(position, end);
            stored.wrote(position, source);
            source.get(bytes, (int) position, source.remaining());
        }
    }

    void truncate(long newSize) {
        if (newSize < size) {
            Arrays.fill(bytes, (int) newSize, size, (byte) 0);
            size = (int) newSize;
            badSectors.replace(newSize, Long.MAX_VALUE);
            stored.cut(newSize);
        }
    }

    void cutPower(Survival survival, Random random) {
        bytes = stored.survivors(survival, random);
        size = bytes.length;
        stored = new UnsyncedFile(bytes.clone());
    }
}
