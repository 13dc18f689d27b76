package io.minikafka.broker.feature.bucket.tier;

import io.minikafka.broker.feature.bucket.core.BackupLimits;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.log.DetachedSegment;
import io.minikafka.broker.topic.NotLocalException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An LRU cache of remote segments on the local disk. Downloads begin in the order of their first request, and outlive it. A segment that
 * is being read is not evicted: further downloads wait, so that more readers than fit take turns instead of evicting each other.
 *
 * <p>Threads: any. The monitor of {@code lock} guards all fields and entries, and is never held during I/O.
 */
final class SegmentCache {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCache.class);

    /** A smaller segment counts as this size, which limits the number of files and entries. */
    private static final int MIN_BYTES = 1 << 20;

    private static final int MAX_WANTED = 1_000;

    private static final long HANGING_MS = 30_000;

    private final CacheFiles files;
    private final Executor downloads;
    private final Runnable onDownload;
    private final long maxBytes;
    private final LongSupplier steadyMs;
    private final OncePerMinute failureLog = new OncePerMinute();
    private final Object lock = new Object();
    private final Map<SegmentId, Long> wanted = new LinkedHashMap<>(); // with the time of the last request
    private final Map<SegmentId, Long> loading = new HashMap<>(); // with the time at which the download began
    private final Map<SegmentId, CacheEntry> loaded = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<SegmentId, DownloadFailure> failed = new LinkedHashMap<>();
    private long bytes; // of what is loading or loaded
    private long limitBytes; // at most maxBytes, and less if the disk is needed for records
    private boolean isClosed;

    SegmentCache(CacheFiles files, Executor downloads, Runnable onDownload, long maxBytes, LongSupplier steadyMs) {
        this.files = files;
        this.downloads = downloads;
        this.onDownload = onDownload;
        this.maxBytes = maxBytes;
        this.limitBytes = maxBytes;
        this.steadyMs = steadyMs;
    }

    /**
     * Applies {@code read} to a segment.
     *
     * @param later makes the exception for a reader that has to wait
     * @throws BrokerException {@link NotLocalException} until it is downloaded; KAFKA_STORAGE_ERROR if it is missing or damaged
     */
    <T> T read(SegmentId id, Function<String, BrokerException> later, Function<DetachedSegment, T> read) {
        CacheEntry entry = acquire(id, later);
        try {
            return read.apply(entry.segment);
        } finally {
            synchronized (lock) {
                entry.readers--;
            }
        }
    }

    private CacheEntry acquire(SegmentId id, Function<String, BrokerException> later) {
        synchronized (lock) {
            long nowMs = steadyMs.getAsLong();
            CacheEntry entry = loaded.get(id);
            if (entry != null) {
                entry.acquire(nowMs);
                return entry;
            }
            DownloadFailure failure = failed.get(id);
            boolean mayLoad = !loading.containsKey(id) && (failure == null || !failure.isRecent(nowMs));
            if (mayLoad && (wanted.size() < MAX_WANTED || wanted.containsKey(id))) {
                wanted.put(id, nowMs);
            }
            beginWanted();
            if (failure != null && failure.failsReaders(nowMs)) {
                throw BrokerException.ofElement(ErrorCode.KAFKA_STORAGE_ERROR, failure.message());
            }
            throw later.apply(
                    failure == null
                            ? "old records of " + id.name() + " are being downloaded from the bucket; try again"
                            : failure.message());
        }
    }

    /** A reader needs nothing more of this segment, so it may make room at once. */
    void finish(SegmentId id) {
        synchronized (lock) {
            CacheEntry entry = loaded.get(id);
            if (entry != null) {
                entry.isFinished = true;
                beginWanted();
            }
        }
    }

    /**
     * Downloads the segments that a reader is going to need, unless that would delay one that is needed now. Those after the first are
     * only for keeping the threads busy while there are few readers.
     */
    void prefetch(List<SegmentId> next) {
        synchronized (lock) {
            for (int i = 0; i < next.size(); i++) {
                SegmentId id = next.get(i);
                CacheEntry entry = loaded.get(id);
                if (entry != null) {
                    entry.usedMs = steadyMs.getAsLong();
                } else if (!loading.containsKey(id)
                        && !(wanted.isEmpty() && !failed.containsKey(id) && (i == 0 || hasFewAhead()) && begin(id))) {
                    return;
                }
            }
        }
    }

    private boolean hasFewAhead() {
        long nowMs = steadyMs.getAsLong();
        long unread = loaded.values().stream()
                .filter(entry -> !entry.wasRead && !entry.isEvictable(nowMs))
                .limit(BackupLimits.PARALLEL_REQUESTS)
                .count();
        return loading.size() + unread < BackupLimits.PARALLEL_REQUESTS;
    }

    private void beginWanted() {
        for (Iterator<Map.Entry<SegmentId, Long>> all = wanted.entrySet().iterator(); all.hasNext(); all.remove()) {
            Map.Entry<SegmentId, Long> next = all.next();
            if (steadyMs.getAsLong() - next.getValue() <= CacheEntry.TURN_MS && !begin(next.getKey())) {
                return;
            }
        }
    }

    /** Returns false if no thread or no room is free. A segment that is larger than the cache gets all of it. */
    private boolean begin(SegmentId id) {
        if (isClosed || loading.size() == BackupLimits.PARALLEL_REQUESTS) {
            return false;
        }
        long excess = bytes + Math.min(sizeOf(id), limitBytes) - limitBytes;
        List<SegmentId> victims = evictable(excess);
        if (victims.stream().mapToLong(SegmentCache::sizeOf).sum() < excess) {
            return false;
        }
        List<DetachedSegment> evicted = remove(victims);
        bytes += sizeOf(id);
        loading.put(id, steadyMs.getAsLong());
        downloads.execute(() -> {
            evicted.forEach(files::delete);
            download(id).forEach(files::delete);
            onDownload.run();
        });
        return true;
    }

    private List<SegmentId> evictable(long enoughBytes) {
        List<SegmentId> found = new ArrayList<>();
        long nowMs = steadyMs.getAsLong();
        long left = enoughBytes;
        for (Iterator<Map.Entry<SegmentId, CacheEntry>> all = loaded.entrySet().iterator();
                left > 0 && all.hasNext(); ) {
            Map.Entry<SegmentId, CacheEntry> one = all.next();
            if (one.getValue().isEvictable(nowMs)) {
                found.add(one.getKey());
                left -= sizeOf(one.getKey());
            }
        }
        return found;
    }

    private List<DetachedSegment> remove(List<SegmentId> ids) {
        bytes -= ids.stream().mapToLong(SegmentCache::sizeOf).sum();
        return ids.stream().map(id -> loaded.remove(id).segment).toList();
    }

    /** Returns the segments whose files have to be deleted, as the next two methods do. */
    private List<DetachedSegment> download(SegmentId id) {
        try {
            return arrived(id, files.download(id));
        } catch (IOException | RuntimeException | OutOfMemoryError e) { // the next attempt may succeed
            return failed(id, DownloadFailure.of(id, e, steadyMs.getAsLong()));
        }
    }

    private List<DetachedSegment> arrived(SegmentId id, DetachedSegment segment) {
        synchronized (lock) {
            loading.remove(id);
            failed.remove(id);
            loaded.put(id, new CacheEntry(segment, steadyMs.getAsLong()));
            beginWanted();
            return remove(isClosed ? List.of(id) : List.of());
        }
    }

    private List<DetachedSegment> failed(SegmentId id, DownloadFailure failure) {
        failureLog.say(unsaid -> LOG.warn("{}{}", failure.message(), OncePerMinute.more(unsaid, "failed downloads")));
        synchronized (lock) {
            loading.remove(id);
            bytes -= sizeOf(id);
            if (failed.size() == MAX_WANTED) {
                failed.remove(failed.keySet().iterator().next());
            }
            failed.put(id, failure);
            beginWanted();
            return remove(failure.cause() == DownloadFailure.Cause.DISK ? evictable(Long.MAX_VALUE) : List.of());
        }
    }

    /** Deletes the segments that the catalog no longer has, and forgets their failures. It waits for the disk. */
    void retain(Predicate<SegmentId> isInCatalog) {
        List<DetachedSegment> dropped;
        synchronized (lock) {
            failed.keySet().removeIf(isInCatalog.negate());
            dropped = remove(evictable(Long.MAX_VALUE).stream()
                    .filter(isInCatalog.negate())
                    .toList());
        }
        dropped.forEach(files::delete);
    }

    /** Limits the cache to the space that producers do not need. One segment may stay while it is being read. It waits for the disk. */
    void fitToDisk() {
        long used = bytesOnDisk();
        long limit = files.spareBytes().stream()
                .map(spare -> used + Math.min(spare, maxBytes - used))
                .findAny()
                .orElse(maxBytes);
        List<DetachedSegment> dropped;
        synchronized (lock) {
            limitBytes = Math.max(0, limit);
            dropped = new ArrayList<>(remove(evictable(bytes - limitBytes)));
            for (Map.Entry<SegmentId, CacheEntry> one : List.copyOf(loaded.entrySet())) {
                if (bytes > limitBytes && loaded.size() > 1 && !one.getValue().isInUse()) {
                    dropped.addAll(remove(List.of(one.getKey())));
                }
            }
        }
        dropped.forEach(files::delete);
    }

    /** Downloads a missing or damaged segment again from time to time, so that its fault ends when the object is back. */
    void recheckUnreadable() {
        synchronized (lock) {
            long nowMs = steadyMs.getAsLong();
            failed.forEach((id, failure) -> {
                if (failure.isRecheckDue(nowMs) && wanted.isEmpty() && !loading.containsKey(id)) {
                    begin(id);
                }
            });
        }
    }

    /** Describes the segments that were missing or damaged at their last download, and the downloads that fail or hang now. */
    List<String> unreadable() {
        synchronized (lock) {
            long nowMs = steadyMs.getAsLong();
            List<String> problems = new ArrayList<>();
            failed.forEach((id, failure) -> {
                if (failure.isFault(loading.getOrDefault(id, nowMs))) {
                    problems.add(failure.message());
                }
            });
            loading.forEach((id, sinceMs) -> {
                if (nowMs - sinceMs > HANGING_MS) {
                    problems.add("old records of " + id.name() + " have not arrived from the bucket within "
                            + HANGING_MS / 1000 + " s; check the store and the network");
                }
            });
            return problems;
        }
    }

    long bytesOnDisk() {
        synchronized (lock) {
            return loaded.keySet().stream()
                    .mapToLong(id -> id.segment().bytes())
                    .sum();
        }
    }

    private static long sizeOf(SegmentId id) {
        return Math.max(MIN_BYTES, id.segment().bytes());
    }

    /** Deletes the files, without waiting for the store. */
    void close() {
        List<DetachedSegment> all;
        synchronized (lock) {
            isClosed = true;
            all = remove(List.copyOf(loaded.keySet()));
        }
        files.close();
        all.forEach(files::delete);
    }
}
