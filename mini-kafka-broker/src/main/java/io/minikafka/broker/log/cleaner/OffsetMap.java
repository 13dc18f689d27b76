package io.minikafka.broker.log.cleaner;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * Maps each key to its last offset, in memory of a fixed size: 24 bytes per key, however long it is, because only a
 * hash of 16 bytes is stored. The hash is the first half of SHA-256, so two keys with the same hash are not to be
 * expected.
 *
 * <p>Threads: one at a time.
 */
public final class OffsetMap {
    public static final int SLOT_BYTES = 24;

    private static final double MAX_LOAD = 0.9;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final int LONGS = 3; // two for the hash and one for offset + 1, so that 0 means free

    private final MessageDigest digest;
    private final byte[] hash;
    private final long[] slots;
    private final int slotCount;
    private final int capacity;
    private int size;

    /** Allocates {@code bytes} bytes, at least two slots. */
    public OffsetMap(int bytes) {
        this.slotCount = bytes / SLOT_BYTES;
        if (slotCount < 2) {
            throw new IllegalArgumentException("a map of " + bytes + " bytes; allowed: " + 2 * SLOT_BYTES + " or more");
        }
        this.slots = new long[slotCount * LONGS];
        this.capacity = (int) (slotCount * MAX_LOAD);
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
        this.hash = new byte[digest.getDigestLength()];
    }

    /** The maximum number of keys. */
    public int capacity() {
        return capacity;
    }

    int size() {
        return size;
    }

    void clear() {
        if (size > 0) {
            Arrays.fill(slots, 0);
            size = 0;
        }
    }

    /** Stores a later offset for {@code key}. Returns false if the map is full. */
    boolean put(byte[] key, long offset) {
        int slot = slotOf(key);
        if (slots[slot + 2] == 0) {
            if (size == capacity) {
                return false;
            }
            size++;
            slots[slot] = firstHalf();
            slots[slot + 1] = secondHalf();
        }
        slots[slot + 2] = offset + 1;
        return true;
    }

    /** The last offset of {@code key}; -1 if it is not in the map. */
    long get(byte[] key) {
        return slots[slotOf(key) + 2] - 1;
    }

    /** The slot of the key, or the free slot for it. Leaves the key's hash in {@link #hash}. */
    private int slotOf(byte[] key) {
        digest.update(key);
        try {
            digest.digest(hash, 0, hash.length);
        } catch (java.security.DigestException e) {
            throw new IllegalStateException("the array has the length of the digest", e);
        }
        long first = firstHalf();
        long second = secondHalf();
        int slot = LONGS * (int) Long.remainderUnsigned(first, slotCount);
        while (slots[slot + 2] != 0 && (slots[slot] != first || slots[slot + 1] != second)) {
            slot += LONGS;
            if (slot == slots.length) {
                slot = 0;
            }
        }
        return slot;
    }

    private long firstHalf() {
        return (long) LONG.get(hash, 0);
    }

    private long secondHalf() {
        return (long) LONG.get(hash, 8);
    }
}
