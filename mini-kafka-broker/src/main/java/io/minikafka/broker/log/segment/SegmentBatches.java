package io.minikafka.broker.log.segment;

import java.io.IOException;
import java.util.Optional;

/**
 * Finds batches in a segment. An index is only a hint: if an entry does not lead to the batch that it names, the index counts as
 * broken, and the segment is searched from its start until the index has been rebuilt.
 *
 * <p>Threads: any; every user must hold a reference to the segment ({@link Segment#tryRetain}).
 */
public final class SegmentBatches {
    /** The end of the last read, where a sequential reader continues. */
    public record ReadEnd(long offset, int position) {}

    /** The batch at {@code position} has the offsets from {@code first} to {@code last}. */
    private record Found(long first, long last, int position) {}

    private final Segment segment;
    private volatile Found lastFound; // null at first; written by any reader
    private volatile ReadEnd readEnd = new ReadEnd(-1, 0); // written by any reader

    SegmentBatches(Segment segment) {
        this.segment = segment;
    }

    /**
     * The position of the batch with {@code offset}, or of the first batch after it; {@code limit} if there is none.
     */
    public int positionOf(long offset, int limit) throws IOException {
        ReadEnd hint = readEnd;
        if (hint.offset == offset && hint.position <= limit) {
            return hint.position;
        }
        return offset <= segment.baseOffset() ? 0 : search(offset, limit);
    }

    /** Remembers a batch that is read from its middle, because the workers of a queue ask for one record after the other. */
    private int search(long offset, int limit) throws IOException {
        Found known = lastFound;
        if (known != null && known.first <= offset && offset <= known.last && known.position < limit) {
            return known.position;
        }
        Optional<BatchWalker> batch = at(offset, limit);
        if (batch.isEmpty()) {
            return limit;
        }
        BatchWalker walker = batch.get();
        Found found = new Found(offset, walker.lastOffset(), walker.position());
        // The next header has to confirm the last offset, or a damaged one would hide all later batches.
        if (offset > walker.baseOffset() && walker.advance() && walker.baseOffset() > found.last) {
            lastFound = found;
        }
        return found.position;
    }

    /** Where the last batch ends that has only offsets before {@code offset}; the segment's start if there is none. */
    public ReadEnd endBefore(long offset, int limit) throws IOException {
        ReadEnd end = new ReadEnd(segment.baseOffset(), 0);
        if (limit > 0 && offset > segment.baseOffset()) {
            BatchWalker walker = walk(entryBefore(offset - 1), 0, limit);
            boolean more = true;
            while (more && walker.lastOffset() < offset) {
                end = new ReadEnd(walker.lastOffset() + 1, walker.nextPosition());
                more = walker.advance();
            }
        }
        return end;
    }

    /** A walker at the batch with {@code offset}, or at the first batch after it. */
    public Optional<BatchWalker> at(long offset, int limit) throws IOException {
        if (limit == 0) {
            return Optional.empty();
        }
        BatchWalker walker = walk(entryBefore(offset), 0, limit);
        int from = walker.position();
        int passed = from;
        while (walker.lastOffset() < offset) {
            passed = walker.position();
            if (!walker.advance()) {
                requireAtLimit(walker);
                return Optional.empty();
            }
        }
        if (passed - from > segment.indexIntervalBytes() && segment.isIndexUsable()) {
            segment.reportBrokenIndex("it has no entry between position " + from + " and " + passed);
        }
        return Optional.of(walker);
    }

    /**
     * The end of a read that begins at {@code start}: the last batch end that is at most {@code maxBytes} away, or the
     * end of the first batch if that is larger.
     *
     * @param limitOffset the offset of the batch that begins at {@code limit}
     */
    public ReadEnd endOfRead(int start, int maxBytes, int limit, long limitOffset) throws IOException {
        if (limit - start <= maxBytes) {
            return new ReadEnd(limitOffset, limit);
        }
        int most = start + Math.max(0, maxBytes);
        BatchWalker walker = walk(entryAt(most).filter(entry -> entry.position() > start), start, limit);
        int end = walker.position() > start ? walker.position() : walker.nextPosition();
        boolean more = true;
        while (more && walker.nextPosition() <= most) {
            end = walker.nextPosition();
            more = walker.advance();
        }
        long offset = walker.position() == end ? walker.baseOffset() : walker.lastOffset() + 1;
        hintReadEnd(offset, end);
        return new ReadEnd(offset, end);
    }

    /** Remembers {@code position} as the start of the batch with {@code offset}, which need not be written yet. */
    public void hintReadEnd(long offset, int position) {
        readEnd = new ReadEnd(offset, position);
    }

    /** Whether the entry of the time index is right: a batch ends with its offset and has its timestamp. */
    public boolean bears(TimestampOffset entry, int limit) throws IOException {
        return entry.offset() >= segment.baseOffset()
                && at(entry.offset(), limit)
                        .filter(batch ->
                                batch.lastOffset() == entry.offset() && batch.latestRecordTime() == entry.timestamp())
                        .isPresent();
    }

    /**
     * Returns a walker at the batch to which the index entry {@code hint} leads. Without an entry, or if it is wrong,
     * at the batch at {@code start}.
     */
    private BatchWalker walk(Optional<IndexEntry> hint, int start, int limit) throws IOException {
        if (hint.isPresent()) {
            IndexEntry entry = hint.get();
            if (entry.position() >= 0 && entry.position() < limit) {
                BatchWalker walker =
                        new BatchWalker(segment.channel(), entry.position(), limit, BatchWalker.NEAR_BYTES);
                if (walker.advance() && walker.lastOffset() == entry.lastOffset()) {
                    return walker;
                }
            }
            segment.reportBrokenIndex("its entry for offset " + entry.lastOffset() + " leads to position "
                    + entry.position() + ", which does not hold that batch");
        }
        int windowBytes = segment.isIndexUsable() ? BatchWalker.NEAR_BYTES : BatchWalker.FAR_BYTES;
        BatchWalker walker = new BatchWalker(segment.channel(), start, limit, windowBytes);
        if (!walker.advance()) {
            requireAtLimit(walker);
            throw new IllegalStateException("read from the end of " + segment.path());
        }
        return walker;
    }

    private void requireAtLimit(BatchWalker walker) throws IOException {
        if (!walker.atLimit()) {
            throw new IOException(
                    "there is no valid batch at position " + walker.nextPosition() + " of " + segment.path());
        }
    }

    private Optional<IndexEntry> entryBefore(long offset) {
        try {
            return segment.isIndexUsable() ? segment.offsetIndex().floorByOffset(offset) : Optional.empty();
        } catch (IOException e) {
            segment.reportBrokenIndex(e.toString());
            return Optional.empty();
        }
    }

    private Optional<IndexEntry> entryAt(int position) {
        try {
            return segment.isIndexUsable() ? segment.offsetIndex().floorByPosition(position) : Optional.empty();
        } catch (IOException e) {
            segment.reportBrokenIndex(e.toString());
            return Optional.empty();
        }
    }
}
