package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.log.CopyGoal;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.RepairedSegment;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker follows the leader of a partition in one leader epoch.
 *
 * <p>Threads: the fetcher's event loop appends, and a thread for slow work truncates and repairs, never both at the same time: the event loop
 * leaves a partition alone that is being changed. {@code lock} guards appends against the metadata thread, which ends this role.
 * It is not held during a truncation, because nobody should wait for the disk.
 */
final class FollowerRole implements PartitionRole {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerRole.class);
    private static final int MAX_FAILED_CHANGES = 5;

    private final Partition partition;
    private final LogManager logs;
    private final ReplicaContext context;
    private final TombstoneGuard tombstones;
    private final int leader;
    private final Supplier<BrokerException> refusal; // of what only the leader does
    private volatile Optional<ReplicaFetcher> fetcher = Optional.empty(); // written by the metadata thread
    private final ReentrantLock lock = new ReentrantLock();
    private final FollowerState state;
    private boolean ended; // guarded by the lock, as the next one
    private CompletableFuture<Void> truncation = CompletableFuture.completedFuture(null); // the last one
    private volatile HighWatermark highWatermark; // written by whoever appends or truncates
    private volatile Optional<ReplicationThrottle> throttle = Optional.empty(); // written by the metadata thread
    private volatile boolean isInSync; // written by the metadata thread
    private volatile long leadersHighWatermark = -1; // written by the fetcher's event loop
    private volatile boolean isMoving; // written by the metadata thread
    private volatile boolean lacksCommitted; // the leader's log; written by the thread for slow work
    private volatile boolean needsSuccessor; // written by the thread for slow work
    private final AtomicBoolean hasLostRecords = new AtomicBoolean();
    private volatile int failedChanges; // in a row, that have left the log closed; written by the thread for slow work
    private volatile boolean hasCaughtUp; // written by the fetcher's event loop

    /**
     * For a log to which nobody appends any more.
     *
     * @param refusal names the leader
     */
    FollowerRole(
            Partition partition,
            PartitionImage image,
            Supplier<BrokerException> refusal,
            FollowerState state,
            LogManager logs,
            TombstoneGuard tombstones,
            ReplicaContext context) {
        this.partition = partition;
        this.leader = image.leader();
        this.refusal = refusal;
        this.state = state;
        this.logs = logs;
        this.tombstones = tombstones;
        this.context = context;
        this.highWatermark = state.highWatermark();
    }

    /**
     * Takes the partition's image: the first one, and each later one of the same leader epoch. On the metadata thread.
     *
     * @param named the throttle, if the topic names this replica
     */
    void apply(PartitionImage next, Optional<ReplicationThrottle> named) {
        tombstones.apply(next, context.brokerId());
        isMoving = next.isMovingTo(context.brokerId());
        isInSync = next.isr().contains(context.brokerId());
        throttle = isInSync ? Optional.empty() : named;
    }

    /** Whether it is not in the ISR, and lacks records that the leader had committed at its last response. */
    boolean isCatchingUp() {
        return !isInSync && partition.log().logEndOffset() < leadersHighWatermark;
    }

    /** The same, or the leader has not responded yet. */
    boolean mayBeBehind() {
        return isCatchingUp() || (!isInSync && leadersHighWatermark < 0);
    }

    /** Counts the records of a response. */
    void received(int bytes, long highWatermarkOfLeader) {
        leadersHighWatermark = highWatermarkOfLeader;
        Optional<ReplicationThrottle> now = throttle;
        if (now.isPresent()) {
            now.get().record(bytes);
        }
    }

    /** Whether it must not fetch now, because it is not in sync and the throttle is exceeded. */
    boolean isHeldBack() {
        return throttle.filter(ReplicationThrottle::isExceeded).isPresent();
    }

    /** Whether the partition moves to this broker, and the leader does not wait for it yet. */
    boolean isMoving() {
        return isMoving;
    }

    /** Lets {@code next} copy the partition, and nobody else. On the metadata thread. */
    void copyWith(Optional<ReplicaFetcher> next) {
        Optional<ReplicaFetcher> before = fetcher;
        fetcher = next; // first: the partition may be on its way between the two connections of a fetcher
        before.ifPresent(ended -> ended.leave(this));
        next.filter(now -> !partition.isOffline()).ifPresent(now -> now.follow(this));
    }

    boolean isCopiedBy(ReplicaFetcher one) {
        return fetcher.equals(Optional.of(one)) && !needsSuccessor;
    }

    boolean isCopied() {
        return fetcher.isPresent();
    }

    /** Ends copying if the disk has failed: the leader must not count on this replica. On any thread. */
    void check() {
        if (isOutOfService()) {
            fetcher.ifPresent(now -> now.leave(this));
        }
    }

    boolean isOutOfService() {
        return partition.isOutOfService();
    }

    @Override
    public boolean isOffline() {
        return lacksCommitted;
    }

    /** Whether a truncation has met damage that further attempts will hardly get past. */
    boolean needsNewCopy() {
        return failedChanges >= MAX_FAILED_CHANGES;
    }

    /** True once, after a truncation has cost committed records. It {@link #needsSuccessor} then. */
    boolean takeLoss() {
        return hasLostRecords.getAndSet(false);
    }

    /** What an unclean election compares. The records of a tiered partition count even if all have left the disk. */
    EpochEnd logEnd() {
        CopiedLog log = new CopiedLog(partition);
        int remote = partition.records().isTiered() ? log.epochBeforeStart() : -1;
        return new EpochEnd(Math.max(remote, log.lastEpoch()), log.endOffset());
    }

    TopicPartition id() {
        return partition.id();
    }

    String topicId() {
        return partition.topicId();
    }

    /** The broker id of the leader; {@link PartitionImage#NO_LEADER} if there is none. */
    int leader() {
        return leader;
    }

    FollowerFetch nextFetch() {
        return state.fetch(context.brokerId(), context.brokerEpoch());
    }

    /** Appends what the leader has sent. Returns false if that has to wait for the disk, and {@link #appendSlowly} must do it. */
    boolean append(ByteBuffer batches, Fetch.Records answer) {
        long before = highWatermark.offset();
        boolean appended = tryAppend(batches, answer);
        if (appended && !hasCaughtUp && highWatermark.offset() >= answer.offsets.highWatermark) {
            hasCaughtUp = true;
        }
        if (highWatermark.offset() > before) {
            partition.wakeReaders(); // consumers nearby
        }
        return appended;
    }

    private boolean tryAppend(ByteBuffer batches, Fetch.Records answer) {
        lock.lock();
        try {
            if (!ended) {
                PartitionLog log = partition.log();
                if (batches.hasRemaining()
                        && (!truncation.isDone() // a repair
                                || log.isClosed()
                                || tombstones.mayMissTombstones(batches, answer)
                                || mustRestartFor(batches)
                                || !log.replica().tryAppend(batches))) {
                    return false;
                }
                tombstones.appended(answer);
                state.appended(answer.offsets.highWatermark);
                highWatermark = state.highWatermark();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    void appendSlowly(ByteBuffer batches, Fetch.Records answer) {
        change(() -> {
            if (partition.log().isClosed()) {
                reopenWhole(); // it may end before these batches, which have to be fetched again then
                return;
            }
            if (tombstones.mayMissTombstones(batches, answer)) {
                discard(tombstones.goal(batches, answer));
                return;
            }
            long start = partition.log().logStartOffset();
            boolean restarts = mustRestartFor(batches);
            if (restarts) {
                long first = Math.min(
                        start, RecordBatch.at(batches, batches.position()).baseOffset());
                use(logs.restartAt(id(), first, RecordBatch.NO_LEADER_EPOCH));
            }
            partition.log().replica().append(batches);
            if (restarts) {
                partition.log().moveStart(start);
            }
            tombstones.appended(answer);
            state.appended(answer.offsets.highWatermark);
        });
    }

    /**
     * Whether the log is empty, and has to begin again at the first batch. It starts inside that if the leader has deleted only some of its
     * records. And it may remember a later leader epoch, of deleted records that were never committed.
     */
    private boolean mustRestartFor(ByteBuffer batches) {
        PartitionLog log = partition.log();
        if (log.logStartOffset() < log.logEndOffset()) {
            return false;
        }
        RecordBatch first = RecordBatch.at(batches, batches.position());
        return first.baseOffset() < log.logStartOffset()
                || first.partitionLeaderEpoch() < log.epochs().latest();
    }

    /** The log may have the only copy of a segment that the leader has lost. Only an unfinished copy is deleted. */
    private void discard(CopyGoal goal) {
        LOG.warn(
                "{}: this replica starts its copy anew, because broker {} may have removed tombstones or markers after offset {}",
                id(),
                leader,
                partition.log().logEndOffset() - 1);
        state.discard();
        highWatermark = state.highWatermark();
        use(isMoving ? logs.restartAt(id(), 0, RecordBatch.NO_LEADER_EPOCH) : logs.setAside(id(), topicId(), goal));
    }

    /** Deletes the records that the leader does not have any more, unless the log has begun again meanwhile. On the cleaner's thread. */
    void deleteBefore(long offset) {
        PartitionLog log = partition.log();
        if (offset >= log.storedStartOffset() && offset <= log.logEndOffset()) {
            log.deleteRecordsBefore(offset);
        }
    }

    /** Removes what the leader does not have. Waits for the disk. */
    void truncate(EpochEnd diverging) {
        change(() -> {
            reopenWhole();
            long offset = orOffline(() -> state.truncate(diverging));
            use(
                    offset < partition.log().logStartOffset()
                            ? logs.restartAt(id(), offset, RecordBatch.NO_LEADER_EPOCH)
                            : logs.cutTo(id(), offset));
        });
    }

    /** Begins the log again at {@code start}, after a record of {@code epochBefore}, which may be -1. Waits for the disk. */
    void restart(long start, int epochBefore) {
        change(() -> {
            reopen();
            orOffline(() -> state.restart(start));
            CopiedLog log = new CopiedLog(partition);
            boolean isThere =
                    log.startOffset() == start && log.endOffset() == start && log.epochBeforeStart() == epochBefore;
            use(isThere ? logs.cutTo(id(), start) : logs.restartAt(id(), start, epochBefore));
        });
    }

    /** Opens the log again with a repaired segment. On the thread for slow work, where appends queue up meanwhile. */
    void install(RepairedSegment segment) {
        change(() -> {
            if (segment.log().isClosed() || isOutOfService()) {
                throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "the log has changed during the repair");
            }
            long end = segment.log().logEndOffset();
            try {
                use(logs.install(segment));
            } finally {
                reopenAt(end);
            }
            synced();
        });
        if (partition.log() == segment.log()) {
            throw new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the leader has changed during the repair");
        }
    }

    /** The leader counts on the records up to {@code end}, and recovery may have cut the log before. */
    private void reopenAt(long end) {
        reopen();
        if (partition.log().logEndOffset() < end) {
            LOG.warn("{}: its newest records are damaged too, and are copied again", id());
            giveWay();
        }
    }

    /** Ends this role, and lets the partition use another log. On the thread for slow work. */
    void replaceLog(UnaryOperator<PartitionLog> replacement) {
        change(() -> {
            giveWay();
            use(replacement.apply(partition.log()));
        });
        if (!needsSuccessor) {
            throw new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the leader has just changed");
        }
    }

    /** Responses that are under way do not fit the log any more, so a new role has to begin with what the log has. */
    @SuppressWarnings("FutureReturnValueIgnored") // the successor waits for it
    private void giveWay() {
        needsSuccessor = true;
        end();
        fetcher.ifPresent(now -> now.leave(this));
    }

    /** Whether it has ended although the leader epoch goes on. */
    boolean needsSuccessor() {
        return needsSuccessor;
    }

    /** Whether the log has had all committed records at some time in this role. */
    boolean hasCaughtUp() {
        return hasCaughtUp && !needsSuccessor;
    }

    /** The state refuses to remove committed records. Then only another leader, or an administrator, can help. */
    private long orOffline(LongSupplier truncation) {
        try {
            return truncation.getAsLong();
        } catch (BrokerException e) {
            logs.troubled().add(id());
            lacksCommitted = true;
            throw e;
        }
    }

    PartitionLog log() {
        return partition.log();
    }

    /** Opens the log again if an earlier truncation has failed. */
    private void reopen() {
        use(logs.openLog(id(), new LogSpec(topicId(), partition.log().config(), true)));
    }

    /** The same. Ends this role and fails if recovery has removed committed records, on which the leader counts. */
    private void reopenWhole() {
        PartitionLog before = partition.log();
        long committed = Math.min(state.highWatermark().offset(), before.logEndOffset());
        reopen();
        if (committed > Math.max(before.logStartOffset(), partition.log().logEndOffset())) {
            giveWay();
            hasLostRecords.set(true);
            throw new BrokerException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "its log no longer reaches the committed offset " + committed + ", so it copies the rest again");
        }
    }

    private void use(PartitionLog log) {
        if (log != partition.log()) {
            partition.replaceLog(log);
        }
    }

    private void change(Runnable change) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        lock.lock();
        try {
            if (ended) {
                return;
            }
            truncation = done;
        } finally {
            lock.unlock();
        }
        try {
            change.run();
            highWatermark = state.highWatermark();
        } finally {
            failedChanges = partition.log().isClosed() ? failedChanges + 1 : 0;
            if (failedChanges > 0 || needsSuccessor) {
                logs.troubled().add(id());
            }
            done.complete(null);
            partition.wakeWaiters(); // consumers nearby
        }
    }

    /** The log is for another role. Completes with what is known to be committed, after a truncation that is under way. */
    CompletableFuture<HighWatermark> end() {
        lock.lock();
        try {
            ended = true;
            return truncation.thenApply(done -> highWatermark);
        } finally {
            lock.unlock();
        }
    }

    HighWatermark known() {
        return highWatermark;
    }

    @Override
    public long highWatermark() {
        return highWatermark.offset();
    }

    @Override
    public long latestOffset() {
        throw refusal.get();
    }

    @Override
    public void requireWritable(boolean acksAll) {
        throw refusal.get();
    }

    @Override
    public void appended(Executor waker) {}

    @Override
    public void synced() {
        if (partition.syncsCommits()) {
            fetcher.ifPresent(now -> now.synced(id()));
        }
    }

    @Override
    public CompletableFuture<Void> whenCommitted(long offset, Safety safety) {
        return CompletableFuture.failedFuture(refusal.get());
    }

    @Override
    public CompletableFuture<Void> whenDeleted(long offset) {
        return CompletableFuture.failedFuture(refusal.get());
    }
}
