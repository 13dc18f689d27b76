package io.minikafka.broker.feature.mirror;

import static io.minikafka.broker.feature.mirror.CopyStatus.UNKNOWN;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.broker.log.segment.CompactionConfig;
import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicMirror;
import io.minikafka.broker.topic.MirroredPartition;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link CopyRules} for one partition, during one leader epoch here. Threads: the mirror thread. */
final class PartitionCopy {
    /** Copying waits while the replicas here lack two windows of this size. */
    static final int WINDOW_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionCopy.class);
    private static final long FIRST_RETRY_MS = 50;
    private static final long MAX_RETRY_MS = 3_000;
    /** The least time between two moves of the log start offset, each of which waits for the disk. */
    private static final long START_INTERVAL_MS = 1_000;
    /** Records that arrive within this time after the copy had caught up count as written now, whatever their timestamps say. */
    private static final long LIVE_MS = 2_000;

    /** How long an answer of {@link OpenJobs} is valid. It must outlast the longest backoff, because the retry uses it. */
    private static final long JOBS_ANSWER_VALID_MS = 2 * MAX_RETRY_MS;

    final Partition partition;
    private final int leaderEpoch;
    private final MirroredPartition log;
    private final long createdMs = System.currentTimeMillis();
    private final long topicCreatedMs;
    private final OpenJobs openJobs;

    // as the newest image says
    MirrorImage mirror;
    TopicMirror topic;

    CopyRules rules; // null until the log is read, and after a write has failed
    Source.Leader leader; // at the source; null while that has to be asked
    String stopReason = "";
    long retryAtMs = Long.MIN_VALUE;
    private long retryMs = FIRST_RETRY_MS;
    private String error = "";
    private long windowStart;
    private long windowBytes;
    private long nextStartMoveMs = Long.MIN_VALUE;
    private CompletableFuture<Long>
            firstOpenJob; // null unless the coordinators are being asked, or their answer is unused
    private long askedForJobsMs;
    private long lastContactMs = UNKNOWN;
    private long caughtUpMs = UNKNOWN;
    private long reportedEnd = UNKNOWN;
    private long sourceStart = UNKNOWN;
    private TopicMirror.Progress progress;
    private TombstoneWatch tombstones; // null until the log is read
    private WriteTimes writes = WriteTimes.NONE;
    private long copiedBytes;
    private long failures;
    boolean isAbortStored;
    private boolean isSealing;
    private boolean isSealed;

    /** To be called on the metadata thread, so that the epoch is that of the image. */
    PartitionCopy(Partition partition, MirrorImage mirror, TopicImage topic, OpenJobs openJobs) {
        this.openJobs = openJobs;
        this.partition = partition;
        this.leaderEpoch = partition.leaderEpoch();
        this.log = partition.mirror();
        this.mirror = mirror;
        this.topic = topic.mirror().orElseThrow();
        this.topicCreatedMs = topic.createdMs();
        this.progress = this.topic.progressOf(partition.id().partition());
    }

    /** Adopts the newer metadata of {@code next} and returns true, unless it belongs to another leader epoch or mirror. */
    boolean continuesAs(PartitionCopy next) {
        boolean isSame = partition == next.partition
                && leaderEpoch == next.leaderEpoch
                && mirror.name().equals(next.mirror.name())
                && mirror.createdMs() == next.mirror.createdMs();
        if (isSame) {
            mirror = next.mirror;
            topic = next.topic;
        }
        return isSame;
    }

    boolean isActive() {
        return mirror.state().copies() && topic.confirmed() && stopReason.isEmpty() && !isStopStored();
    }

    boolean isStopStored() {
        return topic.stopped().containsKey(partition.id().partition());
    }

    /** The progress that the next leader needs; empty if the metadata already has it. */
    Optional<TopicMirror.Progress> unstoredProgress() {
        TopicMirror.Progress stored = topic.progressOf(partition.id().partition());
        int epoch = compaction().isPresent() ? progress.sourceEpoch() : stored.sourceEpoch();
        int broker = compaction().isPresent() && !isEmpty() ? progress.sourceBroker() : stored.sourceBroker();
        return Optional.of(stored.max(new TopicMirror.Progress(epoch, progress.missedOffsets(), broker)))
                .filter(next -> !next.equals(stored));
    }

    private Optional<CompactionConfig> compaction() {
        return partition.log().config().compaction();
    }

    /** Finds the partition's leader at the source. */
    void route(Source.Cluster cluster) {
        if (!mirror.sourceClusterId().isEmpty()
                && !cluster.id().isEmpty()
                && !cluster.id().equals(mirror.sourceClusterId())) {
            throw new CopyRules.StopException(
                    "the source is the cluster " + cluster.id() + " now, not " + mirror.sourceClusterId()
                            + ". The topic here may be the only copy of its records; to use it, promote the mirror with --force");
        }
        Source.Topic there = cluster.topics().get(partition.id().topic());
        if (there == null) {
            throw BrokerException.ofElement(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "the topic was deleted at the source, or the mirror's user may not describe it; it stays here");
        }
        if (!TopicCopy.isSameTopic(topic, there)) {
            throw CopyRules.changed("the topic was deleted there and created again");
        }
        int number = partition.id().partition();
        if (number >= there.leaders().size() || there.leaders().get(number).id() < 0) {
            throw BrokerException.ofElement(
                    ErrorCode.LEADER_NOT_AVAILABLE, "the partition has no leader at the source");
        }
        if (!there.leaders().get(number).equals(leader)) {
            loadRules();
            rules.doubt();
            leader = there.leaders().get(number);
            noteSourceBroker();
        }
    }

    private void noteSourceBroker() {
        int broker = leader.id();
        boolean isFirstLeader = leader.epoch() == 0 && progress.sourceBroker() == TopicMirror.Progress.NO_BROKER;
        boolean isOnlyBroker = isEmpty() || isFirstLeader || broker == progress.sourceBroker();
        if (!isOnlyBroker) {
            tombstones.mayReadOtherReplica(
                    rules.lastRecordMs() > System.currentTimeMillis() ? UNKNOWN : rules.lastRecordMs());
        }
        progress = new TopicMirror.Progress(
                progress.sourceEpoch(),
                progress.missedOffsets(),
                isOnlyBroker ? broker : TopicMirror.Progress.SEVERAL_BROKERS);
    }

    private boolean isEmpty() {
        return partition.log().logEndOffset() == partition.logStartOffset();
    }

    private void loadRules() {
        if (rules == null) {
            rules = new CopyRules(
                    partition.log().logEndOffset(), log.lastBatch(), mirror.sinceMs(), progress.sourceEpoch());
        }
        if (tombstones == null) {
            long lastRecordMs = rules.lastRecordMs() > createdMs ? UNKNOWN : rules.lastRecordMs();
            tombstones = new TombstoneWatch(Math.max(lastRecordMs, Math.max(mirror.createdMs(), topicCreatedMs)));
            if (createdMs - lastRecordMs < WriteTimes.LONGEST_WAIT_MS) {
                loadLastPause(lastRecordMs);
            }
        }
    }

    /** Recovers the last pause between writes at the source from the timestamps in the log, since a new leader has not observed it. */
    private void loadLastPause(long lastRecordMs) {
        writes = writes.with(lastRecordMs);
        for (long backMs = 2_000; backMs <= 64_000 && writes.longestPauseSeconds() == 0; backMs *= 2) {
            partition
                    .log()
                    .offsetForTimestamp(lastRecordMs - backMs, partition.log().logEndOffset())
                    .ifPresent(found -> writes = writes.with(Math.min(found.timestamp(), lastRecordMs)));
        }
    }

    /** Backpressure: whether fetching must pause because too many copied bytes are not replicated here yet. */
    boolean isHeld() {
        if (windowBytes >= WINDOW_BYTES && partition.highWatermark() >= windowStart) {
            windowStart = partition.log().logEndOffset();
            windowBytes = 0;
        }
        return windowBytes >= WINDOW_BYTES;
    }

    /**
     * Does what the rules have decided about {@code part}.
     *
     * @param askedMs when the fetch was sent, in milliseconds since the epoch
     */
    void write(CopyRules.Write write, Source.Part part, long askedMs, long nowMs) {
        CopyRules decided = rules;
        rules = null;
        if (write.restartAt() != UNKNOWN) {
            requireNoOpenJobs(nowMs);
            long skipped = write.restartAt() - partition.log().logEndOffset();
            log.restartAt(write.restartAt());
            if (write.isLoss()) {
                progress = new TopicMirror.Progress(
                        progress.sourceEpoch(), progress.missedOffsets() + skipped, progress.sourceBroker());
                LOG.warn(
                        "{}: the source has deleted {} records before they were copied; the copy begins again at offset {}",
                        partition.id(),
                        skipped,
                        write.restartAt());
            }
        }
        int bytes = write.batches().remaining();
        if (bytes > 0) {
            checkTombstones(write.batches(), askedMs);
            log.append(write.batches());
            windowBytes += bytes;
            copiedBytes += bytes;
            noteWrites(write.batches());
        }
        rules = decided;
        sourceStart = part.startOffset();
        if (rules.sourceEpoch() > progress.sourceEpoch()) {
            progress = new TopicMirror.Progress(rules.sourceEpoch(), progress.missedOffsets(), progress.sourceBroker());
        }
        tombstones.copied(partition.log().logEndOffset(), part.highWatermark(), askedMs);
        if (rules.isChecked() && part.startOffset() > partition.logStartOffset() && nowMs >= nextStartMoveMs) {
            followStart(part.startOffset(), nowMs);
        }
        error = "";
        retryMs = FIRST_RETRY_MS;
        lastContactMs = System.currentTimeMillis();
        caughtUpMs = partition.log().logEndOffset() >= part.highWatermark() ? lastContactMs : caughtUpMs;
    }

    /**
     * Advances the log start offset to the source's, but not past records that a queue here still needs. If a coordinator fails,
     * nothing is deleted, and a later fetch tries again.
     */
    private void followStart(long offset, long nowMs) {
        try {
            firstOpenJob(nowMs).ifPresent(first -> {
                nextStartMoveMs = nowMs + START_INTERVAL_MS;
                log.followStart(Math.min(offset, first));
            });
        } catch (CompletionException e) {
            nextStartMoveMs = nowMs + START_INTERVAL_MS;
            LOG.debug("{}: the start of the copy cannot follow that of the source now", partition.id(), e.getCause());
        }
    }

    /** Throws if a queue here may still need records of this log, because a restart of the copy would delete them. */
    private void requireNoOpenJobs(long nowMs) {
        long end = partition.log().logEndOffset();
        if (isEmpty()) {
            return;
        }
        String reason;
        try {
            OptionalLong first = firstOpenJob(nowMs);
            if (first.orElse(0) >= end) {
                return;
            }
            reason = first.isPresent()
                    ? "let the workers finish them, or delete the queue here"
                    : "the coordinators of the queues have not answered yet";
        } catch (CompletionException e) {
            reason = "the coordinator of a queue cannot be asked: "
                    + BrokerException.of(e).getMessage();
        }
        askForJobs(nowMs); // so that the next attempt has an answer, and does not hide this reason
        throw BrokerException.ofElement(
                ErrorCode.OFFSET_OUT_OF_RANGE,
                "the source has deleted records before they were copied, and the copy begins again only when no queue"
                        + " that is used here has unfinished records in it; " + reason);
    }

    private void askForJobs(long nowMs) {
        if (firstOpenJob == null || nowMs - askedForJobsMs > JOBS_ANSWER_VALID_MS) {
            firstOpenJob = openJobs.first(mirror, partition.id());
            askedForJobsMs = nowMs;
        }
    }

    /**
     * Empty until the coordinators have answered, so a later fetch has to ask again.
     *
     * @throws CompletionException if one of them has failed
     */
    private OptionalLong firstOpenJob(long nowMs) {
        askForJobs(nowMs);
        CompletableFuture<Long> answer = firstOpenJob;
        if (!answer.isDone()) {
            return OptionalLong.empty();
        }
        firstOpenJob = null;
        return OptionalLong.of(answer.join());
    }

    private void checkTombstones(ByteBuffer batches, long askedMs) {
        long end = partition.log().logEndOffset();
        if (isEmpty()) {
            tombstones.wasEmpty(askedMs);
        } else {
            compaction()
                    .ifPresent(config ->
                            tombstones.check(end, batches, config.deleteRetentionMs(), System.currentTimeMillis()));
        }
    }

    private void noteWrites(ByteBuffer batches) {
        long now = System.currentTimeMillis();
        boolean isLive = now - caughtUpMs < LIVE_MS;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (!batch.isControl()) {
                writes = writes.with(isLive ? now : Math.min(batch.maxTimestamp(), now));
            }
        }
    }

    /** Stops the copy permanently after a {@link CopyRules.StopException}. Any other failure is retried after a backoff. */
    void fail(Throwable failure, long nowMs) {
        if (failure instanceof CopyRules.StopException) {
            stopReason = failure.getMessage();
            error = stopReason;
        } else {
            error = BrokerException.of(failure).getMessage();
        }
        failures++;
        leader = null;
        retryAtMs = nowMs + retryMs;
        retryMs = Math.min(2 * retryMs, MAX_RETRY_MS);
    }

    /** Whether a transaction is open. Empty while the partition is still loading its transactions from the log. */
    Optional<Boolean> hasOpenTransaction() {
        try {
            return Optional.of(
                    topic.confirmed() && !partition.transactions().open().isEmpty());
        } catch (BrokerException stillLoading) {
            return Optional.empty();
        }
    }

    /** Begins to seal the log, unless that is under way or done. An unconfirmed topic has no copied records, and needs no seal. */
    void seal(Executor thread, Runnable onFailure) {
        if (isSealing || isSealed) {
            return;
        }
        isSealing = true;
        CompletableFuture.completedFuture(log)
                .thenCompose(open -> topic.confirmed()
                        ? open.seal(mirror.sharesProducerIds())
                        : CompletableFuture.<Void>completedFuture(null))
                .whenCompleteAsync(
                        (done, failure) -> {
                            isSealing = false;
                            isSealed = failure == null;
                            error = isSealed ? "" : BrokerException.of(failure).getMessage();
                            if (!isSealed) {
                                onFailure.run();
                            }
                        },
                        thread);
    }

    CopyStatus status() {
        long end = partition.log().logEndOffset();
        long highWatermark = partition.highWatermark();
        long stableOffset = partition.transactions().lastStableOffset(highWatermark);
        String problem = topic.stopped().getOrDefault(partition.id().partition(), error);
        if (problem.isEmpty() && isActive() && isHeld() && System.currentTimeMillis() - lastContactMs > MAX_RETRY_MS) {
            problem = "the copy waits for the replicas here; start those that are not in sync";
        }
        try {
            loadRules();
            if (mirror.state() == MirrorState.PROMOTING) {
                highWatermark = Math.min(highWatermark, durableOffset(end));
            }
        } catch (IOException | BrokerException e) {
            highWatermark = Math.min(highWatermark, partition.log().durability().durableOffset());
            problem = "the log here fails: " + e.getMessage();
        }
        long sourceEnd = rules == null ? UNKNOWN : rules.sourceEnd();
        long lastRecordMs = rules == null ? UNKNOWN : rules.lastRecordMs();
        long currentMs = Math.max(lastRecordMs, caughtUpMs);
        long lagMs = sourceEnd <= end ? 0 : System.currentTimeMillis() - (currentMs < 0 ? createdMs : currentMs);
        return new CopyStatus(
                mirror.name(),
                partition.id(),
                partition.logStartOffset(),
                end,
                highWatermark,
                stableOffset,
                sourceStart,
                sourceEnd,
                Math.max(0, lagMs),
                lastRecordMs,
                lastContactMs,
                writes,
                progress.missedOffsets(),
                copiedBytes,
                failures,
                problem,
                isSealed);
    }

    /**
     * Returns how far the log is on disk, and first flushes a log that has stopped growing. A promotion waits for this offset,
     * because records that a power cut destroys afterwards are not fetched again.
     */
    private long durableOffset(long end) throws IOException {
        if (end == reportedEnd && partition.log().durability().durableOffset() < end) {
            partition.log().flush();
        }
        reportedEnd = end;
        return partition.log().durability().durableOffset();
    }
}
