package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.BatchWalker;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentBatches;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the batches from one offset on into the page cache. It opens the files, and reads the parts of the indexes that a read of any of
 * these batches needs. After a range that was cached already, it only takes samples, and makes the range as long as they are cached too.
 *
 * <p>Threads: a reader thread calls {@link #run}.
 *
 * @param upToOffset where reads have to end, such as the high watermark
 * @param before the range that this one continues
 */
record RangeLoad(
        LogContext context,
        LongSupplier nanoTime,
        long offset,
        int bytes,
        long upToOffset,
        Optional<CachedRange> before) {
    private static final Logger LOG = LoggerFactory.getLogger(RangeLoad.class);
    private static final int CHUNK_BYTES = 256 << 10;

    /** A chunk that takes less time came from the page cache. */
    private static final long MIN_DISK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Pages leave the cache in the order of their use, so a hole between two samples is rare. A cloud volume reads it in 3 ms. */
    private static final int SAMPLE_GAP_BYTES = 256 << 10;

    private static final int MAX_SAMPLED_BYTES = 32 << 20;

    /** A byte that takes less time came from the page cache, or from a disk that is too fast to delay anybody. */
    private static final long MIN_SAMPLE_DISK_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    /** Whether a reader at {@code wanted} gets its first batch from this load. */
    boolean serves(long wanted) {
        return offset <= wanted && wanted <= before.map(CachedRange::endOffset).orElse(offset);
    }

    CachedRange run(LogView view) {
        int index = view.indexOf(offset);
        long endOffset = offset + 1; // a failure says nothing about later batches
        try {
            for (; index < view.segmentCount(); index++) {
                int at = index;
                Optional<CachedRange> range = view.segment(at).whileUsed(() -> load(view, at));
                if (range.isPresent()) {
                    return range.get();
                }
            }
            index--;
            endOffset = Math.max(endOffset, view.endOffsetOf(index));
        } catch (IOException | RuntimeException e) {
            LOG.debug(
                    "{} cannot be read ahead at offset {}", view.segment(index).path(), offset, e);
        }
        return new CachedRange(
                view.segment(index), offset, endOffset, CachedRange.UNLIMITED, false, false, nanoTime.getAsLong());
    }

    private Optional<CachedRange> load(LogView view, int index) throws IOException {
        Segment segment = view.segment(index);
        int limit = view.bytesOf(index);
        Optional<BatchWalker> first = segment.batches().at(offset, limit);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        int start = first.get().position();
        int cachedUpTo = before.filter(
                        range -> range.segment() == segment && range.endPosition() != CachedRange.UNLIMITED)
                .map(range -> Math.max(start, range.endPosition()))
                .orElse(start);
        int leastBytes = bytes;
        if (before.filter(CachedRange::wasCached).isPresent()) {
            cachedUpTo = sample(segment, cachedUpTo, Math.min(limit, (long) start + MAX_SAMPLED_BYTES));
            // A slow sample has cached its own page. The range covers it, so that no later sample reads it.
            leastBytes = Math.max(bytes, cachedUpTo - start + SAMPLE_GAP_BYTES);
        }
        SegmentBatches.ReadEnd end = endOfRange(view, index, start, leastBytes);
        if (segment.isIndexUsable()) {
            segment.offsetIndex().cache(offset, end.position());
        }
        if (upToOffset < view.endOffsetOf(index)) {
            segment.batches().at(upToOffset, limit);
        }
        TransactionIndex.find(view, offset, end.offset());
        TransactionIndex.find(view, end.offset() - 1, end.offset());
        // The check for damage reads so far beyond the last batch.
        boolean wasCached = cache(segment, cachedUpTo, Math.min(limit, (long) end.position() + BatchWalker.FAR_BYTES));
        return Optional.of(new CachedRange(
                segment,
                offset,
                Math.max(offset + 1, end.offset()),
                end.position(),
                before.isPresent(),
                wasCached,
                nanoTime.getAsLong()));
    }

    /** The first end of a batch after so many bytes, or that of the segment: the range must not be shorter than the read. */
    private static SegmentBatches.ReadEnd endOfRange(LogView view, int index, int start, int leastBytes)
            throws IOException {
        SegmentBatches batches = view.segment(index).batches();
        int limit = view.bytesOf(index);
        SegmentBatches.ReadEnd end = batches.endOfRead(start, leastBytes, limit, view.endOffsetOf(index));
        if (end.position() - start < leastBytes && end.position() < limit) {
            end = batches.endOfRead(end.position(), 0, limit, view.endOffsetOf(index));
        }
        if (end.position() - start < leastBytes && end.position() < limit) {
            throw new IOException("there is no valid batch after position " + end.position());
        }
        return end;
    }

    /** Returns the position up to which all samples were cached. They begin at random, or they would keep their own pages in the cache. */
    private int sample(Segment segment, int from, long upTo) throws IOException {
        ByteBuffer sample = ByteBuffer.allocate(1);
        int cachedUpTo = from;
        for (long position = (long) from + ThreadLocalRandom.current().nextInt(SAMPLE_GAP_BYTES);
                position < upTo;
                position += SAMPLE_GAP_BYTES) {
            long startNanos = nanoTime.getAsLong();
            FileSystem.readFully(segment.channel(), sample.clear(), position);
            if (nanoTime.getAsLong() - startNanos >= MIN_SAMPLE_DISK_NANOS) {
                break;
            }
            cachedUpTo = (int) position;
        }
        return cachedUpTo;
    }

    /**
     * Returns whether all was cached already. While logs are being synced, the readers pause so that together they occupy the disk no more
     * than two of them would. One alone would leave the disk idle between its requests.
     */
    private boolean cache(Segment segment, long from, long upTo) throws IOException {
        boolean wasCached = true;
        for (long position = from; position < upTo; position += CHUNK_BYTES) {
            long startNanos = nanoTime.getAsLong();
            context.files().cache(segment.channel(), position, (int) Math.min(CHUNK_BYTES, upTo - position));
            long nanos = nanoTime.getAsLong() - startNanos;
            wasCached &= nanos < MIN_DISK_NANOS;
            if (nanos >= MIN_DISK_NANOS && context.stats().hasJustFlushed()) {
                LockSupport.parkNanos(
                        Math.min(MAX_PAUSE_NANOS, nanos * (context.readers().running() - 2) / 2));
            }
        }
        return wasCached;
    }
}
