package io.minikafka.broker.tool.dump;

import java.io.IOException;
import java.util.Optional;

/**
 * Finds batches with the offset index. It checks that there is a batch at the position of an entry. Without an index it
 * finds nothing.
 */
final class IndexedPositions {
    private final LogFile index;
    private final BatchReader reader;

    /** @param reader for the segment; it is left at the batch that was found */
    IndexedPositions(LogFile segment, BatchReader reader) {
        this.index = segment.sibling(FileKind.OFFSET_INDEX);
        this.reader = reader;
    }

    /** The first batch after {@code position} that has an index entry. */
    Optional<Long> firstAfter(long position) {
        try (IndexEntries entries = OffsetIndexDump.open(index)) {
            for (long i = firstFrom(entries, OffsetIndexDump.POSITION_AT, position + 1); i < entries.count(); i++) {
                if (leadsToItsBatch(entries, i)) {
                    return Optional.of((long) entries.int32(i, OffsetIndexDump.POSITION_AT));
                }
            }
        } catch (IOException e) {
            return Optional.empty(); // the dump of the index itself reports this
        }
        return Optional.empty();
    }

    /** The last batch with an index entry that ends at {@code offset} or before. */
    Optional<Long> atOrBefore(long offset) {
        try (IndexEntries entries = OffsetIndexDump.open(index)) {
            long i = firstFrom(entries, OffsetIndexDump.OFFSET_AT, offset + 1 - index.offset()) - 1;
            if (i >= 0 && leadsToItsBatch(entries, i)) {
                return Optional.of((long) entries.int32(i, OffsetIndexDump.POSITION_AT));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.empty();
    }

    private boolean leadsToItsBatch(IndexEntries entries, long i) throws IOException {
        return reader.flawAt(entries.int32(i, OffsetIndexDump.POSITION_AT)).isEmpty()
                && reader.header().lastOffset() == index.offset() + entries.int32(i, OffsetIndexDump.OFFSET_AT);
    }

    /** The first entry whose int32 at {@code at} is at least {@code least}. */
    private static long firstFrom(IndexEntries entries, int at, long least) throws IOException {
        long low = 0;
        long high = entries.count();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (entries.int32(middle, at) < least) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
