package io.minikafka.broker.log.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The checksums of the first entries of an index file. The checksum of some entries is the sum of the CRC-32C of each, with its number
 * before it. So it can be extended by an append, and four bytes of memory verify a block of entries. Immutable.
 */
final class EntryChecksums {
    static final int BLOCK_ENTRIES = 64;

    private final int entryBytes;
    private final int entries;
    private final int total;
    private final int[] beforeBlock; // a successor shares the array, and writes only after the blocks of this one

    EntryChecksums(int entryBytes) {
        this(entryBytes, 0, 0, new int[1]);
    }

    private EntryChecksums(int entryBytes, int entries, int total, int[] beforeBlock) {
        this.entryBytes = entryBytes;
        this.entries = entries;
        this.total = total;
        this.beforeBlock = beforeBlock;
    }

    /** The checksums after an append. Call it once at most, from one thread. */
    EntryChecksums plus(ByteBuffer appended) {
        int[] blocks = beforeBlock;
        int count = entries;
        int sum = total;
        for (int at = appended.position(); at < appended.limit(); at += entryBytes) {
            sum += of(count++, appended.slice(at, entryBytes));
            if (count % BLOCK_ENTRIES == 0) {
                int block = count / BLOCK_ENTRIES;
                blocks = block < blocks.length ? blocks : Arrays.copyOf(blocks, 2 * block);
                blocks[block] = sum;
            }
        }
        return new EntryChecksums(entryBytes, count, sum, blocks);
    }

    /** The checksums of the entries before {@code blockStart}. */
    EntryChecksums before(int blockStart) {
        int block = blockStart / BLOCK_ENTRIES;
        return new EntryChecksums(entryBytes, blockStart, beforeBlock[block], Arrays.copyOf(beforeBlock, block + 1));
    }

    /** The checksum of all entries before {@code first}, which begins a block or is the end, and of {@code following}. */
    int sum(int first, ByteBuffer following) {
        return sumBefore(first) + of(first, following);
    }

    /** Verifies entries that begin with a block, and end with one or with the file. */
    boolean match(int first, ByteBuffer read) {
        return sum(first, read) == sumBefore(first + read.remaining() / entryBytes);
    }

    private int sumBefore(int entry) {
        return entry == entries ? total : beforeBlock[entry / BLOCK_ENTRIES];
    }

    private int of(int first, ByteBuffer some) {
        CRC32C crc = new CRC32C();
        byte[] numbered = new byte[Integer.BYTES + entryBytes];
        int sum = 0;
        for (int i = 0; i < some.remaining() / entryBytes; i++) {
            ByteBuffer.wrap(numbered).putInt(first + i);
            some.get(some.position() + i * entryBytes, numbered, Integer.BYTES, entryBytes);
            crc.reset();
            crc.update(numbered);
            sum += (int) crc.getValue();
        }
        return sum;
    }
}
