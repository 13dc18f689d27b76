package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentBatches;
import io.minikafka.broker.log.segment.TransactionIndex;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the batches from one offset on into the page cache. It opens the files, and reads the parts of the indexes that a read of any of
 * these batches needs.
 *
 * <p>Threads: a reader thread calls {@link #run}.
 *
 * @param upToOffset where reads have to end, such as the high watermark
 * @param before the range that this one continues
 */
record RangeLoad(LogContext context, long offset, int bytes, long upToOffset, Optional<CachedRange> before) {
    private static final Logger LOG = LoggerFactory.getLogger(RangeLoad.class);
    private static final int CHUNK_BYTES = 512 << 10;

    /** A chunk that takes less time came from the page cache. */
    private static final long MIN_DISK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Whether a reader at {@code wanted} gets its first batch from this load. */
    boolean serves(long wanted) {
        return offset <= wanted && wanted <= before.map(CachedRange::endOffset).orElse(offset);
    }

    CachedRange run(LogView view) {
        int index = view.indexOf(offset);
        try {
            for (; index < view.segmentCount(); index++) {
                int at = index;
                Optional<CachedRange> range = view.segment(at).whileUsed(() -> load(view, at));
                if (range.isPresent()) {
                    return range.get();
                }
            }
            index--;
        } catch (IOException | RuntimeException e) {
            LOG.debug(
                    "{} cannot be read ahead at offset {}", view.segment(index).path(), offset, e);
        }
        long endOffset = Math.max(offset + 1, view.endOffsetOf(index));
        return new CachedRange(view.segment(index), offset, endOffset, CachedRange.UNLIMITED, false, System.nanoTime());
    }

    private Optional<CachedRange> load(LogView view, int index) throws IOException {
        Segment segment = view.segment(index);
        int limit = view.bytesOf(index);
        Optional<BatchWalker> first = segment.batches().at(offset, limit);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        int start = first.get().position();
        SegmentBatches.ReadEnd end = segment.batches().endOfRead(start, bytes, limit, view.endOffsetOf(index));
        if (end.position() - start < bytes && end.position() < limit) { // the range must not be shorter than the read
            end = segment.batches().endOfRead(end.position(), 0, limit, view.endOffsetOf(index));
        }
        if (end.position() - start < bytes && end.position() < limit) {
            throw new IOException("there is no valid batch after position " + end.position());
        }
        if (segment.isIndexUsable()) {
            segment.offsetIndex().cache(offset, end.position());
        }
        if (upToOffset < view.endOffsetOf(index)) {
            segment.batches().at(upToOffset, limit);
        }
        TransactionIndex.find(view, offset, end.offset());
        TransactionIndex.find(view, end.offset() - 1, end.offset());
        int from = before.filter(range -> range.segment() == segment && range.endPosition() != CachedRange.UNLIMITED)
                .map(range -> Math.max(start, range.endPosition()))
                .orElse(start);
        cache(segment, from, Math.min(limit, (long) end.position() + BatchWalker.NEAR_BYTES));
        return Optional.of(new CachedRange(
                segment,
                offset,
                Math.max(offset + 1, end.offset()),
                end.position(),
                before.isPresent(),
                System.nanoTime()));
    }

    /** While logs are being synced, the readers pause so that together they occupy the disk no more than one of them would. */
    private void cache(Segment segment, long from, long upTo) throws IOException {
        for (long position = from; position < upTo; position += CHUNK_BYTES) {
            long startNanos = System.nanoTime();
            context.files().cache(segment.channel(), position, (int) Math.min(CHUNK_BYTES, upTo - position));
            long nanos = System.nanoTime() - startNanos;
            if (nanos >= MIN_DISK_NANOS && context.stats().hasJustFlushed()) {
                LockSupport.parkNanos(
                        Math.min(MAX_PAUSE_NANOS, nanos * (context.readers().running() - 1)));
            }
        }
    }
}
