package io.minikafka.broker.topic;

import io.minikafka.broker.health.PeriodicTasks;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.SideBySide;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.DescribeHolds;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcError;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the oldest records of partitions: by retention and as finished jobs as far as their {@link Holds} allow, and on request.
 * Followers apply retention themselves, and learn the other deletions from their leader.
 *
 * <p>Threads: the work runs on {@code cleaner}, the only thread that deletes segments. It lets other threads delete those of many
 * partitions side by side while it waits. The methods are for any thread.
 */
public final class RetentionManager {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionManager.class);

    /** The delay of the first run: after a long downtime there is much to delete, but serving comes first. */
    private static final Duration FIRST = Duration.ofSeconds(30);

    private static final Duration JOBS_INTERVAL = Duration.ofSeconds(5);

    /** Shorter than the default request timeout of clients. */
    private static final Duration REPLICAS_TIMEOUT = Duration.ofSeconds(25);

    private final TopicRegistry topics;
    private final HoldFinder finder;
    private final EventExecutor cleaner;
    private final SideBySide deletions;
    private final AtomicBoolean deletesJobs = new AtomicBoolean();
    private final Set<TopicPartition> failing = ConcurrentHashMap.newKeySet(); // already logged

    // Only the cleaner's thread uses these.
    private CompletableFuture<Void> retentionRun = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> jobsRun = CompletableFuture.completedFuture(null);

    public RetentionManager(TopicRegistry topics, HoldFinder finder, EventExecutor cleaner) {
        this.topics = topics;
        this.finder = finder;
        this.cleaner = cleaner;
        this.deletions = new SideBySide("log-trimmer", cleaner);
    }

    /** Applies retention at this interval until the executor ends. It leaves out a run while the last one waits for coordinators. */
    public void applyRetentionEvery(Duration interval, PeriodicTasks periodic) {
        Duration first = interval.compareTo(FIRST) < 0 ? interval : FIRST;
        Runnable run = () -> retentionRun = retentionRun.isDone() ? applyRetention() : retentionRun;
        periodic.schedule("retention", run, cleaner, first, interval);
    }

    /** Begins to delete finished jobs regularly, once a topic has {@code retention.consumed.by}. */
    public void deleteFinishedJobsIfUsed(MetadataImage image, PeriodicTasks periodic) {
        if (!deletesJobs.get()
                && image.topics().values().stream()
                        .anyMatch(topic -> topic.configs().containsKey(TopicImage.CONSUMED_BY))
                && deletesJobs.compareAndSet(false, true)) {
            Runnable run = () -> jobsRun = jobsRun.isDone() ? deleteFinishedJobs() : jobsRun;
            periodic.schedule("deletion of finished jobs", run, cleaner, JOBS_INTERVAL, JOBS_INTERVAL);
        }
    }

    /** Waits for a running retention, and then deletes the finished jobs. For a test that moves the clock. */
    public CompletableFuture<Void> deleteFinishedJobsNow() {
        return CompletableFuture.supplyAsync(() -> retentionRun, cleaner)
                .thenCompose(running -> running)
                .thenComposeAsync(done -> deleteFinishedJobs(), cleaner);
    }

    /** Asks the coordinators only about the partitions in which something may have expired. */
    private CompletableFuture<Void> applyRetention() {
        List<Partition> due = new ArrayList<>();
        for (Partition partition : topics.partitions()) {
            guarded(partition, () -> {
                RetentionConfig limits = partition.log().config().retention();
                if (partition.records().isTiered()
                        ? isLed(partition) && !limits.equals(RetentionConfig.FOREVER)
                        : partition.log().expiredBefore(limits) > partition.logStartOffset()) {
                    due.add(partition);
                } else {
                    partition.records().applyRetention(false, finder.unknown(partition)); // it may roll a segment
                    failing.remove(partition.id());
                }
            });
        }
        return withHolds(
                due, (_, _) -> true, (partition, holds) -> partition.records().applyRetention(isLed(partition), holds));
    }

    private CompletableFuture<Void> deleteFinishedJobs() {
        Predicate<Partition> deletes =
                partition -> !partition.config().queues().consumedBy().isEmpty() && isLed(partition);
        List<Partition> filled = topics.partitions().stream()
                .filter(deletes.and(partition -> partition.logStartOffset() < partition.highWatermark()))
                .toList();
        return withHolds(
                filled,
                (partition, holds) -> holds.limit(Holds.Deletion.FINISHED_JOBS) > partition.logStartOffset()
                        && deletes.test(partition),
                (partition, holds) -> partition.moveStart(holds.limit(Holds.Deletion.FINISHED_JOBS)));
    }

    /** @param isDue spares the threads if nothing is to be deleted. It is asked again before the deletion, with the latest holds */
    private CompletableFuture<Void> withHolds(
            List<Partition> partitions, BiPredicate<Partition, Holds> isDue, BiConsumer<Partition, Holds> deletion) {
        assert cleaner.inEventLoop();
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<Partition> some = partitions.subList(0, Math.min(partitions.size(), HoldFinder.MAX_REPLICAS));
        List<CompletableFuture<Void>> begun = new ArrayList<>();
        return finder.find(
                        some,
                        (partition, holds) -> guarded(partition, () -> {
                            Runnable delete = () -> {
                                Holds latest = holds.get();
                                if (isDue.test(partition, latest)) {
                                    deletion.accept(partition, latest);
                                }
                                failing.remove(partition.id());
                            };
                            if (isDue.test(partition, holds.get())) {
                                begun.add(CompletableFuture.runAsync(
                                        () -> guarded(partition, delete), deletions.of(partition.id())));
                            }
                        }))
                .thenCompose(found -> Futures.allOf(begun))
                .thenComposeAsync(
                        done -> withHolds(partitions.subList(some.size(), partitions.size()), isDue, deletion),
                        cleaner);
    }

    private void guarded(Partition partition, Runnable step) {
        try {
            step.run();
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.KAFKA_STORAGE_ERROR && failing.add(partition.id())) {
                LOG.warn("{}: old segments cannot be deleted now: {}", partition.id(), e.getMessage());
            }
        } catch (RuntimeException e) { // the next partitions and runs must go on
            LOG.error("{}: retention failed", partition.id(), e);
        }
    }

    /** Serves {@code describeHolds}. */
    public CompletableFuture<DescribeHolds.Result> describeHolds(Access access, List<TopicPartition> ids) {
        Map<TopicPartition, DescribeHolds.Partition> described = new HashMap<>(); // the cleaner fills it last
        BiConsumer<TopicPartition, Runnable> noting = (id, step) -> {
            try {
                step.run();
            } catch (BrokerException e) {
                described.put(id, new DescribeHolds.Partition(id, List.of(), Optional.of(RpcError.of(e))));
            }
        };
        List<Partition> led = new ArrayList<>();
        ids.forEach(id -> noting.accept(id, () -> led.add(topics.partition(access, AclOperation.DESCRIBE, id))));
        return finder.find(
                        led,
                        (one, holds) -> noting.accept(
                                one.id(),
                                () -> described.put(
                                        one.id(),
                                        new DescribeHolds.Partition(
                                                one.id(), holds.get().ofOldestRecord(access), Optional.empty()))))
                .thenApply(done -> new DescribeHolds.Result(
                        ids.stream().map(described::get).toList()));
    }

    /**
     * Deletes the records before {@code offset}; -1 means all up to the high watermark. The future returns the new
     * start offset. It fails with a {@link BrokerException}: TOPIC_AUTHORIZATION_FAILED, POLICY_VIOLATION for a mirrored topic,
     * OFFSET_OUT_OF_RANGE if {@code offset} is above the high
     * watermark, KAFKA_STORAGE_ERROR if the new start could not be stored, REQUEST_TIMED_OUT if a replica in sync or the bucket of
     * a tiered topic does not have it yet, NOT_LEADER_OR_FOLLOWER if the leader changes before that.
     */
    public CompletableFuture<Long> deleteRecords(
            Access access, TopicPartition id, Optional<String> topicId, long offset) {
        try {
            access.require(AclOperation.DELETE, ResourceType.TOPIC, id.topic());
            return CompletableFuture.supplyAsync(
                            () -> deleteRecords(topics.partition(access, AclOperation.DELETE, id, topicId), offset),
                            deletions.of(id))
                    .thenCompose(permanent -> permanent);
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(Busy.with("deletions", e));
        }
    }

    private CompletableFuture<Long> deleteRecords(Partition partition, long offset) {
        partition.requireNotMirrored();
        long highWatermark = partition.highWatermark();
        if (offset == DeleteRecords.HIGH_WATERMARK || offset > highWatermark) {
            highWatermark = partition.role().latestOffset(); // fails while a new leader's value may be too low
        }
        long before = offset == DeleteRecords.HIGH_WATERMARK ? highWatermark : offset;
        if (before < 0 || before > highWatermark) {
            throw new BrokerException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "deleting the records of " + partition.id() + " before offset " + before
                            + "; allowed: 0 to the high watermark, " + highWatermark);
        }
        PartitionRecords records = partition.records();
        records.deleteBefore(before);
        return records.isTiered()
                ? records.whenStartSaved(before).thenApply(saved -> records.startOffset())
                : whenReplicasHaveDeleted(partition, records.startOffset());
    }

    private CompletableFuture<Long> whenReplicasHaveDeleted(Partition partition, long offset) {
        CompletableFuture<Void> deleted = partition.role().whenDeleted(offset);
        Future<?> timer = cleaner.schedule(
                () -> deleted.completeExceptionally(BrokerException.ofElement(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "not all replicas in sync have deleted the records of " + partition.id() + " before offset "
                                + offset + " after " + REPLICAS_TIMEOUT.toSeconds()
                                + " s, so an election could bring them back; repeat the deletion")),
                REPLICAS_TIMEOUT.toSeconds(),
                TimeUnit.SECONDS);
        return deleted.whenComplete((done, failure) -> timer.cancel(false)).thenApply(done -> offset);
    }

    private boolean isLed(Partition replica) {
        return topics.find(
                        Access.BROKER,
                        AclOperation.DELETE,
                        replica.id().topic(),
                        replica.id().partition())
                .equals(Optional.of(replica));
    }
}
