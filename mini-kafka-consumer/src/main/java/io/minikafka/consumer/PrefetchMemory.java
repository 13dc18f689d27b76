package io.minikafka.consumer;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps fetched records within {@code prefetch.max.bytes}. A response counts in full until its last record is gone,
 * because its partitions share one buffer.
 *
 * <p>Requests reserve nothing, since those for idle partitions or a frozen broker would starve the others. Instead, one
 * response from each broker adds up to an eighth of the limit. Requests are sent below three eighths. A response that
 * arrives above five eighths is dropped, and fetched again later. That leaves an eighth each for the last response that
 * was kept, for repeated responses, which are always kept, and for those that are still being received. The {@link
 * Fetcher} limits the requests that are likely to be filled, so a drop needs a burst in many idle partitions at once.
 *
 * <p>Threads: the event loop takes memory. Any thread may return it, or read the amount.
 */
final class PrefetchMemory {
    private final long eighth;
    private final AtomicLong heldBytes = new AtomicLong();
    private final Runnable onRoom;

    /** {@code onRoom} runs when {@link #allowsRequests} becomes true, on the thread that has returned memory. */
    PrefetchMemory(long maxBytes, Runnable onRoom) {
        this.eighth = maxBytes / 8;
        this.onRoom = onRoom;
    }

    long heldBytes() {
        return heldBytes.get();
    }

    long maxResponseBytes(int brokers) {
        return eighth / Math.max(1, brokers);
    }

    /** How much each of so many partitions may hold, so that all have records and there is still room for requests. */
    long shareBytes(long partitions) {
        return eighth / Math.max(1, partitions);
    }

    boolean allowsRequests() {
        return allowsRequestsAt(heldBytes.get());
    }

    private boolean allowsRequestsAt(long bytes) {
        return bytes < 3 * eighth;
    }

    boolean keepsResponses() {
        return heldBytes.get() <= 5 * eighth;
    }

    /** Counts the buffers of one response until all of its results are released. */
    void hold(List<FetchResult> results) {
        long bytes = capacityOf(results);
        heldBytes.addAndGet(bytes);
        AtomicInteger unreleased = new AtomicInteger(results.size());
        Runnable releaseOne = () -> {
            if (unreleased.decrementAndGet() == 0) {
                release(bytes);
            }
        };
        for (FetchResult result : results) {
            result.onRelease(releaseOne);
        }
    }

    @SuppressWarnings("ReferenceEquality") // equals would compare the contents
    private static long capacityOf(List<FetchResult> results) {
        long bytes = 0;
        ByteBuf counted = null;
        for (FetchResult result : results) {
            ByteBuf buffer = result.underlyingBuffer();
            if (buffer != counted && buffer.capacity() > 0) {
                bytes += buffer.capacity();
                counted = buffer;
            }
        }
        return bytes;
    }

    private void release(long bytes) {
        long before = heldBytes.getAndAdd(-bytes);
        if (!allowsRequestsAt(before) && allowsRequestsAt(before - bytes)) {
            onRoom.run();
        }
    }
}
