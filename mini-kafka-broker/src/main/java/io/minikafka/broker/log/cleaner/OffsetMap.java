package io.minikafka.broker.log.cleaner;

import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.tls.Digests;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * Maps each key to its last offset, in memory of a fixed size: 24 bytes per key, however long it is, because only a
 * hash of 16 bytes is stored. The hash is the first half of SHA-256, so two keys with the same hash are not to be
 * expected.
 *
 * <p>Threads: one at a time.
 */
public final class OffsetMap implements LatestRecords {
    public static final int SLOT_BYTES = 24;

    /** An entry has two longs for the hash, and one for offset + 1, so that 0 means free. */
    static final int LONGS = 3;

    private static final double MAX_LOAD = 0.9;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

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
        this.digest = Digests.of("SHA-256");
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
        Arrays.fill(slots, 0);
        size = 0;
    }

    /** Lends the array of the entries. After a change of it, the map has to be cleared before it is used again. */
    long[] memory() {
        return slots;
    }

    /** The offset of the entry that begins at {@code index}. */
    static long offsetAt(long[] entries, int index) {
        return entries[index + 2] - 1;
    }

    /**
     * Moves the entries to the start of {@link #memory}, in the order of their hashes. An insertion sort suffices, because the slots
     * are nearly in that order.
     */
    void sort() {
        int end = 0;
        for (int slot = 0; slot < slots.length; slot += LONGS) {
            if (slots[slot + 2] != 0) {
                insert(end, slots[slot], slots[slot + 1], slots[slot + 2]);
                end += LONGS;
            }
        }
    }

    private void insert(int end, long first, long second, long value) {
        int at = end;
        while (at > 0
                && (slots[at - LONGS] > first || (slots[at - LONGS] == first && slots[at - LONGS + 1] > second))) {
            slots[at] = slots[at - LONGS];
            slots[at + 1] = slots[at - LONGS + 1];
            slots[at + 2] = slots[at - LONGS + 2];
            at -= LONGS;
        }
        slots[at] = first;
        slots[at + 1] = second;
        slots[at + 2] = value;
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
        return offsetAt(slots, slotOf(key));
    }

    /** Also true for a key that is not in the map. */
    @Override
    public boolean isLatest(RecordCursor record) {
        return record.offset() >= get(record.key());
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
        long rank = (first >> Integer.SIZE) - Integer.MIN_VALUE; // grows with the hash, from 0 to 2^32 - 1
        int slot = LONGS * (int) ((rank * slotCount) >>> Integer.SIZE);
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
