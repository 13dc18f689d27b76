package io.minikafka.broker.log;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the latest appends to a log tell about the disk: which records the page cache has, whether the next append may have to wait, and
 * whether it has to be {@linkplain WritePacing paced}.
 *
 * <p>Threads: the holder of the log's append lock calls {@link #added}; any thread may ask.
 */
final class RecentAppends {
    /** Records count as cached for one to two generations. Each ends after this time, or after so many bytes. */
    private static final long GENERATION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int GENERATION_BYTES = 16 << 20;

    /** A longer append has hardly just copied into the page cache. A busy processor or a garbage collection causes shorter ones. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Appends count as slow for so many times the duration of a slow one, which bounds the share of a thread that the next ones take. */
    private static final int SLOW_FACTOR = 200;

    /** A log that fills a generation in less time is flooded, with over 33 MB/s. */
    private static final long FLOOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A log has light traffic if it has got less than so many bytes in so much time. */
    private static final int LIGHT_BYTES = 2 << 20;

    private static final long LIGHT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Generation(long firstOffset, long startNanos) {
        boolean isCached(long nowNanos) {
            return nowNanos - startNanos < 2 * GENERATION_NANOS;
        }
    }

    final WritePacing pacing;
    private final AtomicLong unpacedBytes = new AtomicLong(); // since the last step
    private volatile CompletableFuture<?> step; // the last one; null if there is none to wait for
    private volatile long floodedUntilNanos;
    private volatile long copiedUntilNanos;
    private volatile Generation previous;
    private volatile Generation current;
    private long bytes; // of the current generation
    private long firstAppendNanos; // the same
    private volatile long slowUntilNanos;

    /** @param isEmpty if so, the log has just been created, or there is nothing to read */
    RecentAppends(WritePacing pacing, boolean isEmpty, long nowNanos) {
        this.pacing = pacing;
        floodedUntilNanos = nowNanos;
        copiedUntilNanos = nowNanos;
        current = new Generation(0, isEmpty ? nowNanos : nowNanos - 2 * GENERATION_NANOS);
        previous = current;
        slowUntilNanos = nowNanos;
    }

    /**
     * An append at {@code offset} has run between these times.
     *
     * @param isOfClients false for an internal topic, for whose sake no producer is slowed down
     */
    void added(long offset, int appendedBytes, boolean isOfClients, long startNanos, long endNanos) {
        if (bytes >= GENERATION_BYTES || endNanos - current.startNanos >= GENERATION_NANOS) {
            if (endNanos - current.startNanos < FLOOD_NANOS) {
                floodedUntilNanos = endNanos + 4 * FLOOD_NANOS;
            } else if (endNanos - floodedUntilNanos >= 0 && endNanos - copiedUntilNanos >= 0) {
                unpacedBytes.set(0); // the operating system writes them in time
            }
            previous = current;
            current = new Generation(offset, endNanos);
            bytes = 0;
        }
        firstAppendNanos = bytes == 0 ? endNanos : firstAppendNanos;
        bytes += appendedBytes;
        unpacedBytes.addAndGet(appendedBytes);
        if (isOfClients && bytes < LIGHT_BYTES && endNanos - firstAppendNanos >= LIGHT_NANOS) {
            pacing.lightAppend(endNanos);
        }
        if (endNanos - startNanos >= SLOW_NANOS) {
            long untilNanos = endNanos + Math.min(GENERATION_NANOS, SLOW_FACTOR * (endNanos - startNanos));
            slowUntilNanos = untilNanos - slowUntilNanos > 0 ? untilNanos : slowUntilNanos;
        }
    }

    /** Whether all records from {@code offset} on were written so recently that they are in the page cache. */
    boolean hasAllFrom(long offset, long nowNanos) {
        Generation older = previous;
        Generation oldest = older.isCached(nowNanos) ? older : current;
        return offset >= oldest.firstOffset && oldest.isCached(nowNanos);
    }

    /**
     * The log is a replica that catches up. It is paced whatever its rate, because many do so together. Nor does that wait for light
     * traffic, which a broker that has just started is yet to see.
     */
    void copied(long nowNanos) {
        copiedUntilNanos = nowNanos + 4 * FLOOD_NANOS;
    }

    /** Producers may wait for this replica from now on, so it must not wait for the steps of those that still catch up. */
    void caughtUp(long nowNanos) {
        if (nowNanos - copiedUntilNanos < 0) {
            copiedUntilNanos = nowNanos;
            step = null;
        }
    }

    /** What a producer has to wait for before it appends. It never fails: the append reports a log that is out of service. */
    Optional<CompletableFuture<?>> pause(
            Supplier<CompletableFuture<Void>> sync, LongSupplier nanoTime, boolean syncsCommits) {
        CompletableFuture<?> last = step;
        if (last != null && !last.isDone()) {
            return Optional.of(last);
        }
        if (unpacedBytes.get() < WritePacing.STEP_BYTES) {
            return Optional.empty();
        }
        long nowNanos = nanoTime.getAsLong();
        boolean isDue = nowNanos - copiedUntilNanos < 0
                ? pacing.isSlow(nowNanos)
                : nowNanos - floodedUntilNanos < 0 && pacing.applies(nowNanos);
        if (!isDue) {
            return Optional.empty();
        }
        // The sync of a log that syncs its commits has begun earlier, so its step would take a slow disk for fast.
        CompletableFuture<?> next = pacing.step(() -> unpacedBytes.getAndSet(0), sync, nanoTime, !syncsCommits);
        step = next;
        return Optional.of(next);
    }

    /** The next appends count as slow. A race with one that is slow may shorten that. */
    void expectWaits(long nowNanos) {
        slowUntilNanos = nowNanos + GENERATION_NANOS;
    }

    /** Whether an append has just been slow, or the log was idle, so that its file may be closed and its last page evicted. */
    boolean mayWait(long nowNanos) {
        return nowNanos - slowUntilNanos < 0 || !current.isCached(nowNanos);
    }
}
