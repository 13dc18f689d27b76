package io.minikafka.broker.disk;

import java.io.IOException;
import java.util.BitSet;

/** The bytes of one file that cannot be read. They become readable when they are written again. */
final class BadSectors {
    private final BitSet bytes = new BitSet();

    void add(long from, long to) {
        bytes.set(Math.toIntExact(from), Math.toIntExact(to));
    }

    void replace(long from, long to) {
        if (from < bytes.length()) {
            bytes.clear((int) from, (int) Math.min(to, bytes.length()));
        }
    }

    /** How many of the bytes from {@code position} on a read returns. As in Linux, it fails only if that would be none. */
    long readable(long position, long count) throws IOException {
        int next = position < bytes.length() ? bytes.nextSetBit((int) position) : -1;
        if (next == position && count > 0) {
            throw MachineDisk.ioError();
        }
        return next < 0 ? count : Math.min(count, next - position);
    }
}
