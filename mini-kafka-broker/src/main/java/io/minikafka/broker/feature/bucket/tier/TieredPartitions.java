package io.minikafka.broker.feature.bucket.tier;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.core.LocalBroker;
import io.minikafka.broker.feature.bucket.core.PartitionId;
import io.minikafka.broker.feature.bucket.core.SavedPartition;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.RemoteLog;
import io.minikafka.broker.topic.Tier;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Shows the core what the catalog says about tiered partitions, and lets deletions wait for their restore point.
 *
 * <p>Threads: any, unless a method says otherwise.
 */
public final class TieredPartitions implements AutoCloseable {
    /** It is less than the request timeout of clients, so that they learn the cause. */
    private static final long DELETION_TIMEOUT_S = 25;

    private static final int MAX_DELETIONS = 10_000;
    private static final int MAX_REPORTED = 10;
    private static final long NOT_FOLLOWED = Long.MAX_VALUE;

    private final Follower follower;
    private final Retries retries = new Retries();
    private final CacheFiles files;
    private final SegmentCache cache;
    private final Set<Deletion> deletions = ConcurrentHashMap.newKeySet();

    private volatile long round; // counts the rounds; written by the thread of the participant

    /** The number of the restore point that this broker has agreed to. The participant writes it, and the metadata thread resets it. */
    private volatile long followed = NOT_FOLLOWED;

    private record Deletion(
            Partition partition, int leaderEpoch, long offset, long round, CompletableFuture<Void> saved) {}

    public TieredPartitions(Bucket bucket, Follower follower, DataFolder folder, long cacheBytes, Executor downloads) {
        this.follower = follower;
        this.files = new CacheFiles(bucket, folder);
        this.cache = new SegmentCache(
                files, downloads, retries::wake, cacheBytes, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    public static PartitionId idOf(Partition partition) {
        return new PartitionId(partition.topicId(), partition.id().partition());
    }

    /** Empties the cache, before anybody reads. */
    public void start() {
        files.clear();
    }

    /** See {@link Tier#remoteLog}. */
    public RemoteLog remoteLog(Partition replica, long deletedBefore, long localStart) {
        Optional<Catalog> catalog = follower.catalog();
        SavedPartition saved = catalog.orElse(Catalog.EMPTY).partition(idOf(replica));
        long start = Math.min(localStart, Math.max(deletedBefore, saved.range().startOffset()));
        // This broker may have missed the restore points with which an earlier leader began to delete local segments.
        boolean isKnown = catalog.filter(this::isCurrent).isPresent()
                && (start == localStart || saved.hasTieredRecordsFrom(start));
        Function<String, BrokerException> later = why -> retries.later(replica, why);
        return isKnown
                ? new SavedLog(replica, saved, start, localStart, cache, later)
                : new UnknownLog(replica, start, localStart, later);
    }

    /** The driver loads a catalog before its broker has checked it. An earlier one may have deleted records. */
    private boolean isCurrent(Catalog catalog) {
        return catalog.head().number() >= followed;
    }

    /** See {@link Tier#mayHaveOldRecords}. */
    public boolean mayHaveOldRecords(TopicImage topic) {
        return follower.catalog().filter(this::isCurrent).isEmpty()
                || IntStream.range(0, topic.partitionCount())
                        .anyMatch(partition -> saved(new PartitionId(topic.topicId(), partition))
                                .hasTieredRecordsFrom(0));
    }

    /** See {@link Tier#whenStartSaved}. The caller starts the round. */
    public CompletableFuture<Void> whenStartSaved(Partition leader, long offset) {
        Deletion deletion = new Deletion(leader, leader.leaderEpoch(), offset, round, new CompletableFuture<>());
        long timeoutS = deletions.size() < MAX_DELETIONS ? DELETION_TIMEOUT_S : 0;
        deletions.add(deletion);
        return deletion.saved.orTimeout(timeoutS, TimeUnit.SECONDS).handle((saved, failure) -> {
            deletions.remove(deletion);
            if (failure instanceof TimeoutException) {
                throw new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the records of " + leader.id() + " before offset " + offset
                                + " are deleted from the disk, but the bucket has not confirmed that yet; repeat the request");
            }
            if (failure != null) {
                throw BrokerException.of(failure);
            }
            return null;
        });
    }

    /** A round that began before the deletion may still save an earlier start, so only the later rounds count. */
    private void check(Deletion deletion) {
        if (round > deletion.round && saved(idOf(deletion.partition)).range().startOffset() >= deletion.offset) {
            deletion.saved.complete(null);
        } else if (deletion.partition.leaderEpoch() != deletion.leaderEpoch
                || deletion.partition.log().isClosed()) {
            deletion.saved.completeExceptionally(BrokerException.ofElement(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "the leader of " + deletion.partition.id() + " has changed during the deletion"));
        }
    }

    /** A round is about to note the log start offsets. On the thread of the participant. */
    public void roundBegins() {
        long before = round;
        round = before + 1;
        deletions.forEach(this::check);
    }

    /** This broker is fenced, and misses restore points. It serves no old records until it has followed the driver again. */
    public void fenced() {
        followed = NOT_FOLLOWED;
    }

    /** The catalog may have changed. On the thread of the participant. */
    public void followed() {
        followed = follower.catalog().orElseThrow().head().number();
        deletions.forEach(this::check);
        cache.retain(this::isInCatalog);
        cache.recheckUnreadable();
        retries.wake();
    }

    private boolean isInCatalog(SegmentId id) {
        SavedPartition saved = saved(id.partition());
        int index = saved.indexAfter(id.segment().endOffset() - 1);
        return index < saved.segments().size() && saved.segments().get(index).equals(id.segment());
    }

    private SavedPartition saved(PartitionId id) {
        return follower.catalogOrEmpty().partition(id);
    }

    /** See {@link LocalBroker#unreadableSegments}. */
    public List<String> unreadableSegments() {
        return cache.unreadable().stream().limit(MAX_REPORTED).toList();
    }

    /** Gives disk space back if producers need it. It waits for the disk. */
    public void fitCacheToDisk() {
        cache.fitToDisk();
    }

    public long cacheBytes() {
        return cache.bytesOnDisk();
    }

    @Override
    public void close() {
        cache.close();
    }
}
