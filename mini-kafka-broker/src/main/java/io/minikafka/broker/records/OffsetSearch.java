package io.minikafka.broker.records;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.YieldException;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Offload: the searches by time of one request, memoized. Each may have to decompress a large batch, so the request yields after a time
 * slice of {@link Offload}. Its handler starts again in the next slice, and gets the earlier results at once.
 *
 * <p>Threads: the one that serves the request.
 */
public final class OffsetSearch {
    /** A search by time decompresses one batch for each partition. This limits their sum in one request. */
    private static final long MAX_INFLATED_BYTES = 1 << 30;

    /** For so long, the searches of one request wait for records from the bucket. Clients give up after 30 s. */
    private static final long MAX_DOWNLOAD_NANOS = TimeUnit.SECONDS.toNanos(25);

    private final LongSupplier nanoTime;
    private final InflateBudget budget;
    private final Map<Sought, Supplier<Optional<TimestampOffset>>> found = new HashMap<>(); // or why it was not
    private final Map<Sought, CompletableFuture<Void>> loads = new HashMap<>();
    private long leftBytes = MAX_INFLATED_BYTES;
    private long usedNanos; // in this time slice
    private boolean mayTakeLong;
    private YieldException deferred; // null unless a search of this slice waits for a download or the disk
    private OptionalLong waitingSinceNanos = OptionalLong.empty();

    record Sought(Partition partition, Optional<Long> timestampMs) {}

    /** @param method of the request */
    public OffsetSearch(String method) {
        this(method, System::nanoTime);
    }

    OffsetSearch(String method, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        budget = new InflateBudget(
                RecordBatch.DEFAULT_MAX_INFLATED_BYTES,
                MAX_INFLATED_BYTES,
                "one " + method + "; ask for fewer partitions");
    }

    /**
     * To be called by the handler before its first search.
     *
     * @param mayTakeLong if not, a search that does throws a {@link YieldException}
     */
    public void beginSlice(boolean mayTakeLong) {
        this.mayTakeLong = mayTakeLong;
        usedNanos = 0;
        deferred = null;
    }

    /** Lets the handler continue with its other partitions if a search waits, so that their downloads overlap. Otherwise it throws. */
    public void defer(YieldException yielded) {
        if (!yielded.waits()) {
            throw deferred == null || yielded.isLong() ? yielded : deferred;
        }
        deferred = deferred == null ? yielded : deferred;
    }

    /** To be called before the response by a handler that uses {@link #defer}. */
    public void yieldIfDeferred() {
        if (deferred != null) {
            throw deferred;
        }
    }

    /** The first record at or after a time. The isolation level is always the same. Only a leader that knows its end says that there is none. */
    public Optional<TimestampOffset> firstAt(Partition partition, long timestampMs, IsolationLevel isolation) {
        Sought sought = new Sought(partition, Optional.of(timestampMs));
        requireLoaded(sought, () -> partition.records().loadOffsetForTimestamp(timestampMs));
        return find(sought, () -> {
            boolean knowsEnd = partition.offsets().highWatermark >= 0;
            Optional<TimestampOffset> first =
                    partition.records().offsetForTimestamp(timestampMs, partition.readableOffset(isolation), budget);
            if (first.isEmpty() && !knowsEnd) {
                throw BrokerException.ofElement(
                        ErrorCode.OFFSET_NOT_AVAILABLE,
                        "the new leader of " + partition.id() + " does not know its end yet");
            }
            return first;
        });
    }

    /** The first record with the greatest timestamp. */
    public Optional<TimestampOffset> latest(Partition partition) {
        partition.role().latestOffset(); // fails while a new leader may have later records
        Sought sought = new Sought(partition, Optional.empty());
        requireLoaded(sought, partition.records()::loadLatestRecord);
        return find(sought, () -> partition.records().latestRecord(budget));
    }

    private void requireLoaded(Sought sought, Supplier<CompletableFuture<Void>> load) {
        CompletableFuture<Void> loaded = loads.computeIfAbsent(sought, first -> load.get());
        if (!loaded.isDone()) {
            throw YieldException.until(loaded);
        }
    }

    Optional<TimestampOffset> find(Sought sought, Supplier<Optional<TimestampOffset>> search) {
        if (!found.containsKey(sought)) {
            if (usedNanos > Cost.OFFLOADED_SLICE_NANOS) {
                throw YieldException.sliceOver();
            }
            long startNanos = nanoTime.getAsLong();
            found.put(sought, outcomeInTime(search));
            usedNanos += nanoTime.getAsLong() - startNanos;
        }
        return found.get(sought).get();
    }

    private Supplier<Optional<TimestampOffset>> outcomeInTime(Supplier<Optional<TimestampOffset>> search) {
        long allowed = mayTakeLong ? leftBytes : Math.min(leftBytes, Cost.MAX_SHORT_INFLATED_BYTES);
        budget.renew(allowed);
        Supplier<Optional<TimestampOffset>> outcome = outcome(search);
        if (budget.isSpent() && allowed < leftBytes) {
            throw YieldException.longWork();
        }
        leftBytes -= allowed - budget.leftBytes();
        return outcome;
    }

    private Supplier<Optional<TimestampOffset>> outcome(Supplier<Optional<TimestampOffset>> search) {
        try {
            Optional<TimestampOffset> first = search.get();
            return () -> first;
        } catch (BrokerException e) {
            if (e instanceof NotLocalException notLocal && mayWait()) {
                throw YieldException.until(notLocal.retry());
            }
            return () -> {
                throw e;
            };
        }
    }

    private boolean mayWait() {
        long nowNanos = nanoTime.getAsLong();
        waitingSinceNanos = OptionalLong.of(waitingSinceNanos.orElse(nowNanos));
        return nowNanos - waitingSinceNanos.getAsLong() < MAX_DOWNLOAD_NANOS;
    }
}
