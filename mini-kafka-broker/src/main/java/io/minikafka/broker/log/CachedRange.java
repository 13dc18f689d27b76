package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Batches that a reader thread has brought into the page cache, with all that it takes to find them.
 *
 * @param firstOffset that was asked for. It is before the segment if the log has a gap there
 * @param endPosition where the last batch ends in the segment; {@link #UNLIMITED} if there was no batch, or the read has failed. The
 *     requester then finds that out by itself, and reports it
 * @param isSequential whether it continues another range, so that the next one is likely to be wanted too
 * @param wasCached whether the reader thread did not have to wait for the disk, so that the next one is likely to be cached too
 */
record CachedRange(
        Segment segment,
        long firstOffset,
        long endOffset,
        int endPosition,
        boolean isSequential,
        boolean wasCached,
        long loadedNanos) {
    static final int UNLIMITED = Integer.MAX_VALUE;

    /** After this time, the operating system may have evicted the pages. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    boolean isExpired(long nowNanos) {
        return nowNanos - loadedNanos > VALID_NANOS;
    }

    /** Whether it has {@code offset}, in a segment that the log still has. */
    boolean has(long offset, LogView view) {
        return firstOffset <= offset
                && offset < endOffset
                && view.segment(view.indexOf(segment.baseOffset())) == segment;
    }

    /** The bytes from the batch with {@code offset} on. It reads only what is cached. */
    int bytesFrom(long offset, LogView view) {
        if (endPosition == UNLIMITED || endOffset >= view.endOffsetOf(view.indexOf(segment.baseOffset()))) {
            return UNLIMITED; // no read goes beyond its segment
        }
        int limit = view.bytesOf(view.indexOf(segment.baseOffset()));
        try {
            return endPosition - segment.whileUsed(() -> segment.batches().positionOf(offset, limit));
        } catch (IOException e) {
            return UNLIMITED;
        }
    }
}
