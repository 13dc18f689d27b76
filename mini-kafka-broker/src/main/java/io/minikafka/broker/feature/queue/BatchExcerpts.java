package io.minikafka.broker.feature.queue;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.RegionBatches.Header;
import io.minikafka.common.error.BrokerException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Cuts a batch down to the few records that a worker has acquired. It caches the latest batches, so that the workers who share one
 * cause a single read and check. On the thread of the queues.
 */
final class BatchExcerpts {
    private static final long MAX_CACHED_BYTES = 4 << 20;

    /** An excerpt stays in the heap until it is sent, whereas a region of a file does not. */
    private static final int MAX_EXCERPT_BYTES = 64 << 10;

    private static final int ENTRY_BYTES = 300;

    private final long maxBytes;
    private final Map<Key, Optional<IndexedBatch>> cached = new HashMap<>(); // empty for a batch that is sent whole
    private long bytes;

    /** Within a leader epoch, only compaction changes a batch, and then its size changes too. */
    private record Key(LeaderLog log, Header batch) {}

    BatchExcerpts(long queueMemoryBytes) {
        this.maxBytes = Math.min(MAX_CACHED_BYTES, queueMemoryBytes / 8);
    }

    /**
     * Takes over a region that begins with {@code batch}. Returns an excerpt if the offsets from {@code first} to {@code last} are at most
     * half of that batch, and otherwise the region.
     */
    LogRegion cut(LeaderLog log, Header batch, LogRegion region, long first, long last) {
        if (last > batch.last() || !isWorthCutting(batch, last - first + 1)) {
            return region;
        }
        Optional<ByteBuffer> excerpt =
                indexed(new Key(log, batch), region).flatMap(whole -> whole.excerpt(first, last, MAX_EXCERPT_BYTES));
        if (excerpt.isEmpty()) {
            return region;
        }
        region.close();
        return LogRegion.inMemory(excerpt.get());
    }

    /** Whether so many offsets of this batch would be sent from a copy whose checksum is verified. */
    boolean serves(LeaderLog log, Header batch, long wanted) {
        return isWorthCutting(batch, wanted)
                && cached.getOrDefault(new Key(log, batch), Optional.empty()).isPresent();
    }

    private boolean isWorthCutting(Header batch, long wanted) {
        long offsets = batch.last() - batch.first() + 1;
        int batchBytes = batch.end() - batch.start();
        return wanted <= offsets / 2
                && batchBytes <= maxBytes / 2
                && batchBytes * wanted / offsets <= MAX_EXCERPT_BYTES;
    }

    void clear() {
        cached.clear();
        bytes = 0;
    }

    private Optional<IndexedBatch> indexed(Key key, LogRegion region) {
        if (!cached.containsKey(key)) {
            Optional<IndexedBatch> batch = read(region);
            long needed = ENTRY_BYTES + batch.map(IndexedBatch::heapBytes).orElse(0L);
            if (bytes + needed > maxBytes) {
                clear();
            }
            cached.put(key, batch);
            bytes += needed;
        }
        return cached.get(key);
    }

    private static Optional<IndexedBatch> read(LogRegion region) {
        try {
            return IndexedBatch.of(region.readFully());
        } catch (BrokerException e) { // the records are locked already; sending the region reports the failure
            return Optional.empty();
        }
    }
}
