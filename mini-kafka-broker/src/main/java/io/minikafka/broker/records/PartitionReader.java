package io.minikafka.broker.records;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.topic.NotCachedException;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads records of several partitions for one answer, within its limits. The first records are returned even if they
 * are larger, so that a consumer always makes progress. Owns the regions until they are sent. On the event loop.
 */
public final class PartitionReader implements AutoCloseable {
    /** The limit for the records of one answer, whatever the request allows: the length of a frame is an int32. */
    public static final int MAX_BYTES = 1 << 30;

    /** From further partitions, the next answer has records: to find them takes up to 10 microseconds of an event loop for each. */
    public static final int MAX_PARTITIONS = 500;

    private final int maxBytes;
    private final List<Part> parts = new ArrayList<>();
    private long bytes;
    private List<CompletableFuture<Void>> loads = List.of(); // of the partitions that are not cached
    private long loadingBytes; // an estimate of what they will add
    private long unreadBytes; // an estimate
    private long availableOffsets;
    private int abortedTransactions;
    private boolean filesAreScarce;

    private record Part(Partition partition, LogRegion region) {}

    /** @param maxBytes of all partitions together, or {@link Exchange#NO_BATCHES} */
    public PartitionReader(int maxBytes) {
        this.maxBytes = Math.min(maxBytes, MAX_BYTES);
    }

    /**
     * Reads batches from {@code offset} on.
     *
     * @return a borrow, until this reader is closed; empty if there is nothing yet, or no room left
     */
    public LogRegion read(Partition partition, long offset, int maxPartitionBytes, IsolationLevel isolation) {
        return read(partition, offset, maxPartitionBytes, isolation, Integer.MAX_VALUE);
    }

    /** The same, as if the answer had room for at most {@code room} more bytes. */
    public LogRegion read(Partition partition, long offset, int maxPartitionBytes, IsolationLevel isolation, int room) {
        int left = (int) Math.max(0, Math.min(room, maxBytes - bytes - loadingBytes));
        long available =
                available(partition, offset, isolation); // first, so that it has no append that the read has missed
        availableOffsets += available;
        boolean isWithheld = maxBytes == Exchange.NO_BATCHES && available > 0; // an offset beyond the end still fails
        if ((left == 0 && bytes + loadingBytes > 0) || isWithheld || isFull()) {
            unreadBytes += available > 0 ? maxPartitionBytes : 0;
            return LogRegion.empty();
        }
        LogRegion region;
        try {
            int cached = partition.records().cachedBytes(offset, Math.min(maxPartitionBytes, left), isolation);
            region = partition.read(offset, cached, isolation);
        } catch (NotCachedException e) {
            loads = loads.isEmpty() ? new ArrayList<>() : loads;
            loads.add(e.retry());
            loadingBytes += e.estimatedBytes();
            return LogRegion.empty();
        } catch (NotLocalException e) { // the download wakes the fetch, which serves its other partitions meanwhile
            return LogRegion.empty();
        }
        if (region.isEmpty() || (region.sizeInBytes() > left && bytes > 0)) {
            unreadBytes += region.isEmpty() ? 0 : maxPartitionBytes;
            region.close();
            return LogRegion.empty();
        }
        if (region.offsetCount() < available) {
            unreadBytes += Math.max(0, maxPartitionBytes - region.sizeInBytes());
        }
        parts.add(new Part(partition, region));
        partition.fetches.add(region, isolation);
        filesAreScarce = region.areFilesScarce();
        bytes += region.sizeInBytes();
        abortedTransactions += region.abortedTransactions().size();
        return region;
    }

    /** Unlike {@link Partition#readableOffset}, it never fails. */
    private static long available(Partition partition, long offset, IsolationLevel isolation) {
        long end = partition.highWatermark();
        if (isolation == IsolationLevel.READ_COMMITTED) {
            end = partition.transactions().lastStableOffset(end);
        }
        return offset < 0 ? 0 : Math.max(0, end - offset);
    }

    /**
     * Whether a fetch for {@code minBytes} need not wait. A partition counts with its whole limit if it has records that this answer
     * cannot take, because they are too large or in the next segment. Waiting would not add them.
     */
    public boolean isEnough(long minBytes) {
        return bytes + unreadBytes >= Math.min(minBytes, Math.max(1, maxBytes)) || isFull();
    }

    /** Completes when the records are in the page cache that were left out because they were not. Empty if there are none. */
    Optional<CompletableFuture<Void>> loading() {
        return loads.isEmpty() ? Optional.empty() : Optional.of(Futures.allOf(loads));
    }

    /** How many offsets the partitions have for this fetch, whether they were read or not. */
    public long availableOffsets() {
        return availableOffsets;
    }

    /** Whether there are records of as many partitions, aborted transactions or open files as one answer may have. */
    private boolean isFull() {
        return parts.size() + loads.size() == MAX_PARTITIONS
                || abortedTransactions >= LogRegion.MANY_ABORTED
                || filesAreScarce;
    }

    /** Whether the response has no batches, and the client's quota allows none. */
    public boolean isThrottled() {
        return maxBytes == Exchange.NO_BATCHES && bytes == 0;
    }

    /** What was read so far. */
    public long bytes() {
        return bytes;
    }

    /** The client is the mirror of another cluster. To be called before {@link #send}. */
    public void countAsMirrored() {
        parts.forEach(part -> part.partition.traffic().mirrored(part.partition.recordsIn(part.region)));
    }

    /** Gives the regions away to be sent, in their order, and counts them as read. */
    public List<LogRegion> send() {
        List<LogRegion> regions = new ArrayList<>(parts.size());
        for (Part part : parts) {
            part.partition.traffic().out(part.partition.recordsIn(part.region), part.region.sizeInBytes());
            regions.add(part.region);
        }
        parts.clear();
        return regions;
    }

    @Override
    public void close() {
        parts.forEach(part -> part.region.close());
        parts.clear();
    }
}
