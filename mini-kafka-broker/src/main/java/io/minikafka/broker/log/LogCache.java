package io.minikafka.broker.log;

import io.minikafka.broker.log.segment.LogView;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.InflateBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What the page cache is presumed to have of a log: the recent appends, and the ranges that reader threads have just loaded. A thread
 * that serves several clients asks {@link #cachedBytes} before it reads. For a sequential reader, the next range is loaded ahead.
 *
 * <p>Threads: any. The monitor of {@code ranges} guards it and {@code loads}.
 */
public final class LogCache {
    /** The result of {@link #cachedBytes} if the read has to wait for a {@link #load}. */
    public static final int NOT_CACHED = -1;

    /** A read that allows more does not wait for more. */
    private static final int MAX_WANTED_BYTES = 4 << 20;

    private static final int MIN_LOADED_BYTES = 64 << 10;

    /** So many reads are loaded ahead, when half of them are left. */
    private static final int READS_AHEAD = 4;

    private static final int MAX_RANGES = 128;
    private static final int MAX_LOADS = 16;

    private final TopicPartition partition;
    private final LogContext context;
    private final LogWriter writer;
    private final Deque<CachedRange> ranges = new ArrayDeque<>(0); // newest first
    private final List<Running> loads = new ArrayList<>(0);

    private record Running(RangeLoad load, CompletableFuture<Void> done) {}

    LogCache(TopicPartition partition, LogContext context, LogWriter writer) {
        this.partition = partition;
        this.context = context;
        this.writer = writer;
    }

    /**
     * How many of {@code maxBytes} a read from {@code offset} on can get without waiting for the disk, or {@link #NOT_CACHED}.
     *
     * @param upToOffset where the read has to end
     */
    public int cachedBytes(long offset, int maxBytes, long upToOffset) {
        LogView view = writer.view();
        if (offset >= Math.min(upToOffset, view.logEndOffset()) || offset < view.logStartOffset() || isRecent(offset)) {
            return Math.max(0, maxBytes);
        }
        Optional<CachedRange> range = furthest(offset, view);
        if (range.isEmpty()) {
            return NOT_CACHED;
        }
        int cached = isRecent(range.get().endOffset())
                ? CachedRange.UNLIMITED
                : range.get().bytesFrom(offset, view);
        int wanted = wanted(maxBytes);
        if (cached < Math.min(wanted, maxBytes)) {
            return NOT_CACHED;
        }
        if (range.get().isSequential() && cached <= wanted * READS_AHEAD / 2) {
            start(new RangeLoad(context, System::nanoTime, offset, wanted * READS_AHEAD, upToOffset, range));
        }
        return Math.max(0, Math.min(maxBytes, cached));
    }

    /** Has a reader thread load what {@link #cachedBytes} has missed. Completes when that is worth asking again, and never fails. */
    public CompletableFuture<Void> load(long offset, int maxBytes, long upToOffset) {
        LogView view = writer.view();
        Optional<CachedRange> before = furthest(offset, view).or(() -> furthest(offset - 1, view));
        return start(new RangeLoad(context, System::nanoTime, offset, wanted(maxBytes), upToOffset, before));
    }

    /** About how many of {@code maxBytes} a read from {@code offset} on will get. It reads nothing. */
    public int estimatedBytes(long offset, int maxBytes) {
        LogView view = writer.view();
        int index = view.indexOf(offset);
        long endOffset = view.endOffsetOf(index);
        double share = (double) (endOffset - offset)
                / Math.max(1, endOffset - view.segment(index).baseOffset());
        return (int) Math.max(1, Math.min(Math.min(maxBytes, MAX_WANTED_BYTES), share * view.bytesOf(index)));
    }

    /**
     * Has a reader thread make a search by time, so that the caller finds all in the page cache when it repeats that. The search gets no
     * budget, so it reads a compressed batch but does not decompress it. The future never fails.
     */
    public CompletableFuture<Void> loadSearch(Consumer<InflateBudget> search) {
        return isRecent(writer.view().logStartOffset())
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                                () -> search.accept(InflateBudget.ofEachBatch(1)),
                                context.readers().of(partition))
                        .exceptionally(reportedByCaller -> null);
    }

    private boolean isRecent(long offset) {
        return writer.recent.hasAllFrom(offset, System.nanoTime());
    }

    private static int wanted(int maxBytes) {
        return Math.max(MIN_LOADED_BYTES, Math.min(maxBytes, MAX_WANTED_BYTES));
    }

    private Optional<CachedRange> furthest(long offset, LogView view) {
        long nowNanos = System.nanoTime();
        CachedRange furthest = null;
        synchronized (ranges) {
            while (!ranges.isEmpty() && ranges.getLast().isExpired(nowNanos)) {
                ranges.removeLast();
            }
            for (CachedRange range : ranges) {
                if (range.has(offset, view) && (furthest == null || range.endOffset() > furthest.endOffset())) {
                    furthest = range;
                }
            }
        }
        return Optional.ofNullable(furthest);
    }

    private CompletableFuture<Void> start(RangeLoad load) {
        Running running = new Running(load, new CompletableFuture<>());
        synchronized (ranges) {
            for (Running other : loads) {
                if (other.load.serves(load.offset()) || loads.size() == MAX_LOADS) {
                    return other.done;
                }
            }
            loads.add(running);
        }
        context.readers().of(partition).execute(() -> run(running));
        return running.done;
    }

    private void run(Running running) {
        try {
            CachedRange range = running.load.run(writer.view());
            synchronized (ranges) {
                ranges.addFirst(range);
                if (ranges.size() > MAX_RANGES) {
                    ranges.removeLast();
                }
            }
        } finally {
            synchronized (ranges) {
                loads.remove(running);
            }
            running.done.complete(null);
        }
    }
}
