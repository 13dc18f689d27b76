package io.minikafka.broker.topic;

import io.minikafka.broker.log.BackedUpLog;
import io.minikafka.broker.log.LogCache;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.InflateBudget;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of a replica as clients see them: its local log, and for a tiered topic the {@link RemoteLog} before that.
 *
 * <p>Threads: any.
 */
public final class PartitionRecords {
    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    private final Partition partition;
    private final Tier tier;

    /** Tells a deletion from local retention, which both move the local log start offset, until a restore point has it. */
    private final AtomicLong deletedBefore = new AtomicLong();

    private volatile long unreadableOffset = -1; // already logged; a race costs a second log line

    PartitionRecords(Partition partition, Tier tier) {
        this.partition = partition;
        this.tier = tier;
    }

    public boolean isTiered() {
        return partition.config().localRetention().isPresent();
    }

    /** The offset before which this process has deleted records on purpose. To be read after the local log start offset. */
    public long deletedBefore() {
        return deletedBefore.get();
    }

    /** Gives up the records before {@code offset} in the bucket too. */
    void markDeleted(long offset) {
        deletedBefore.accumulateAndGet(offset, Math::max);
    }

    /** The log was truncated, so its offsets may get other records. A deletion that was acknowledged is in a restore point. */
    void forgetDeletions() {
        deletedBefore.set(0);
    }

    long startOffset() {
        return isTiered() ? remote(localStart()).startOffset() : localStart();
    }

    /** The log start offset for a reader that begins there. Throws {@link NotLocalException} while it is not known. */
    public long earliestOffset() {
        partition.requireRestored();
        if (!isTiered()) {
            return localStart();
        }
        RemoteLog remote = remote(localStart());
        remote.requireKnown();
        return remote.startOffset();
    }

    /** See {@link RemoteLog#endOfSegments}. Empty if the topic is not tiered. */
    public OptionalLong endOfRemoteSegments() {
        return isTiered() ? remote(localStart()).endOfSegments() : OptionalLong.empty();
    }

    /**
     * Reads from the local log, or from the bucket if {@code offset} is before it.
     *
     * @param remoteIsolation {@code read_committed} if the region has to name its aborted transactions
     */
    LogRegion read(long offset, int maxBytes, IsolationLevel remoteIsolation, LongFunction<LogRegion> local) {
        try {
            return isTiered()
                    ? inBothTiers(localStart -> offset >= localStart
                            ? local.apply(offset)
                            : remote(localStart)
                                    .read(offset, maxBytes, remoteIsolation)
                                    .orElseGet(() -> local.apply(localStart)))
                    : local.apply(offset);
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.OFFSET_OUT_OF_RANGE && offset > partition.highWatermark()) {
                // A newer leader may have this offset, and the consumer would reset its position.
                partition.role().requireLease();
            }
            if (e.code() == ErrorCode.KAFKA_STORAGE_ERROR
                    && unreadableOffset != offset
                    && !partition.isOutOfService()) {
                unreadableOffset = offset;
                LOG.error("{} cannot be read: {}", partition.id(), e.getMessage());
            }
            throw e;
        }
    }

    /**
     * How many of {@code maxBytes} a read from {@code offset} on can get without waiting for the disk. A thread that serves several clients
     * asks before each read.
     *
     * @throws NotCachedException if it has to wait. The partition then wakes its waiters
     */
    public int cachedBytes(long offset, int maxBytes, IsolationLevel isolation) {
        long end = partition.highWatermark();
        return cachedBytes(
                offset,
                maxBytes,
                isolation == IsolationLevel.READ_COMMITTED
                        ? partition.transactions().lastStableOffset(end)
                        : end);
    }

    /** The same for a read that ends before {@code upToOffset}. */
    public int cachedBytes(long offset, int maxBytes, long upToOffset) {
        LogCache cache = partition.log().cache;
        int cached = cache.cachedBytes(offset, maxBytes, upToOffset);
        if (cached != LogCache.NOT_CACHED) {
            return cached;
        }
        CompletableFuture<Void> loaded = cache.load(offset, maxBytes, upToOffset);
        cached = loaded.isDone() ? cache.cachedBytes(offset, maxBytes, upToOffset) : cached;
        if (cached != LogCache.NOT_CACHED) {
            return cached;
        }
        loaded.thenRun(partition::wakeWaiters);
        throw new NotCachedException(
                partition.id() + " is being read from the disk", loaded, cache.estimatedBytes(offset, maxBytes));
    }

    /** Completes when {@link #offsetForTimestamp} need not wait for the disk. It never fails. */
    public CompletableFuture<Void> loadOffsetForTimestamp(long timestamp) {
        PartitionLog log = partition.log();
        return log.cache.loadSearch(budget -> log.offsetForTimestamp(timestamp, Long.MAX_VALUE, budget));
    }

    /** The same for {@link #latestRecord}. */
    public CompletableFuture<Void> loadLatestRecord() {
        PartitionLog log = partition.log();
        return log.cache.loadSearch(budget -> log.latestRecord(partition.highWatermark(), budget));
    }

    /** Reads again if local retention has just taken the offset. */
    private LogRegion inBothTiers(LongFunction<LogRegion> fromLocalStart) {
        partition.requireInService();
        while (true) {
            long localStart = localStart();
            try {
                return fromLocalStart.apply(localStart);
            } catch (BrokerException e) {
                if (e.code() != ErrorCode.OFFSET_OUT_OF_RANGE || localStart == localStart()) {
                    throw e;
                }
            }
        }
    }

    /** See {@link PartitionLog#offsetForTimestamp}. It may throw {@link NotLocalException}. */
    public Optional<TimestampOffset> offsetForTimestamp(long timestamp, long upToOffset, InflateBudget budget) {
        Supplier<Optional<TimestampOffset>> local =
                () -> partition.log().offsetForTimestamp(timestamp, upToOffset, budget);
        return isTiered()
                ? search(remote -> remote.offsetForTimestamp(timestamp, budget).or(local))
                        .filter(found -> found.offset() < upToOffset)
                : local.get();
    }

    /** See {@link PartitionLog#latestRecord}. It may throw {@link NotLocalException}. */
    public Optional<TimestampOffset> latestRecord(InflateBudget budget) {
        partition.requireRestored();
        Supplier<Optional<TimestampOffset>> local =
                () -> partition.log().latestRecord(partition.highWatermark(), budget);
        if (!isTiered()) {
            return local.get();
        }
        return search(remote -> {
            Optional<TimestampOffset> found = local.get();
            return remote.latestRecord(found.map(TimestampOffset::timestamp).orElse(0L), budget)
                    .or(() -> found);
        });
    }

    /** Searches again if local retention has moved the border between the tiers, because the search may have missed those records. */
    private Optional<TimestampOffset> search(Function<RemoteLog, Optional<TimestampOffset>> search) {
        while (true) {
            long localStart = localStart();
            Optional<TimestampOffset> found = search.apply(remote(localStart));
            if (localStart == localStart()) {
                return found;
            }
        }
    }

    /** On the cleaner's thread. The followers of a tiered partition delete only what their leader has deleted. */
    void applyRetention(boolean isLeader, Holds holds) {
        PartitionLog log = partition.log();
        RetentionConfig all = log.config().retention();
        RetentionConfig own = partition.config().queues().own();
        long allLimit = holds.limit(Holds.Deletion.INHERITED_RETENTION);
        long ownLimit = holds.limit(Holds.Deletion.OWN_RETENTION);
        if (!isTiered()) {
            log.applyRetention(all, allLimit);
            if (ownLimit > allLimit && !own.equals(RetentionConfig.FOREVER)) {
                log.applyRetention(own, ownLimit);
            }
            return;
        }
        applyLocalRetention();
        if (isLeader) {
            RemoteLog remote = remote(localStart());
            markDeleted(Math.max(
                    Math.min(remote.expiredBefore(all), allLimit), Math.min(remote.expiredBefore(own), ownLimit)));
        }
    }

    /** The offset before which these limits would delete the records, if nothing held them. On the cleaner's thread. */
    long expiredBefore(RetentionConfig limits) {
        long remote = isTiered() ? remote(localStart()).expiredBefore(limits) : 0;
        return isTiered() && Math.max(remote, startOffset()) < localStart()
                ? remote
                : partition.log().expiredBefore(limits);
    }

    /** Whether old records leave the disk, and stay in the bucket. */
    public boolean hasLocalRetention() {
        return partition
                .config()
                .localRetention()
                .filter(local -> !local.equals(RetentionConfig.FOREVER))
                .isPresent();
    }

    /** Nothing holds a record on the disk once the bucket has it. On the cleaner's thread. */
    public void applyLocalRetention() {
        partition.config().localRetention().ifPresent(local -> {
            long limit = keepingMirroredBatch(tier.takeRetentionLimit(partition));
            new BackedUpLog(partition.log()).applyLocalRetention(local, partition.lastStableOffset(), limit);
        });
    }

    /** Whether local retention would delete records before {@code savedUpTo}. It may wait for the disk. */
    public boolean isLocalRetentionDue(long savedUpTo) {
        return partition
                .config()
                .localRetention()
                .filter(local ->
                        new BackedUpLog(partition.log()).isLocalRetentionDue(local, keepingMirroredBatch(savedUpTo)))
                .isPresent();
    }

    /** A mirror compares its last batch with the source. */
    private long keepingMirroredBatch(long limit) {
        return partition.isMirrored() ? Math.min(limit, partition.log().logEndOffset() - 1) : limit;
    }

    /** On the cleaner's thread. The deletion is not permanent until the other replicas or the bucket have it. */
    void deleteBefore(long offset) {
        markDeleted(offset);
        partition.log().deleteRecordsBefore(offset);
        partition.wakeWaiters(); // fetches below the new start offset get their error now
    }

    /** Completes when a restore point has this log start offset of a tiered partition. */
    CompletableFuture<?> whenStartSaved(long offset) {
        return tier.whenStartSaved(partition, offset);
    }

    private RemoteLog remote(long localStart) {
        return tier.remoteLog(partition, deletedBefore(), localStart);
    }

    private long localStart() {
        return partition.log().logStartOffset();
    }
}
