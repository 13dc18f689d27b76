package io.minikafka.broker.topic;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.log.LogTransactions;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.stats.TopicTraffic;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.config.TopicCompression;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordRules;
import io.minikafka.common.record.TimestampType;
import io.netty.util.concurrent.EventExecutor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition on its leader, or on a follower.
 *
 * <p>Threads: any, but only {@code owner}, the metadata thread, changes the configs. The log takes one append at a time.
 */
public final class Partition {
    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);
    private static final CompletableFuture<Void> SAFE = CompletableFuture.completedFuture(null);

    private final TopicPartition id;
    private final String name;
    private final String topicId;
    private final UUID topicUuid;
    private volatile PartitionLog log; // written by replaceLog
    private volatile int leaderEpoch; // written by lead
    private volatile PartitionRole role; // written by the owner
    private final TopicTraffic traffic;
    public final RecentFetches fetches = new RecentFetches();
    private final ReadWaiters waiters = new ReadWaiters(this::highWatermark, this::stableOffset);
    private final Shared shared;
    private volatile TopicConfig config; // written by the owner
    private final PartitionImport imports;
    private final AppendRefusals refusals = new AppendRefusals(System::nanoTime);
    private final PartitionRecords records;

    /** What all partitions of a broker share. */
    record Shared(EventExecutor owner, Tier tier, Set<TopicPartition> troubled) {}

    Partition(
            TopicPartition id,
            String topicId,
            PartitionLog log,
            TopicConfig config,
            TopicTraffic traffic,
            Shared shared) {
        this.id = id;
        this.name = id.toString(); // once: each batch is checked under this name
        this.topicId = topicId;
        this.topicUuid = TopicIds.uuid(topicId);
        this.log = log;
        this.leaderEpoch = Math.max(0, log.epochs().latest());
        this.config = config;
        this.traffic = traffic;
        this.shared = shared;
        this.imports = new PartitionImport(id);
        this.records = new PartitionRecords(this, shared.tier);
        this.role = new SingleReplica(this, waiters);
        watch(log);
    }

    private void watch(PartitionLog next) {
        next.durability().onSync(this::synced);
        next.damage().onChange(() -> shared.troubled.add(id));
        if (next.durability().outOfService().isPresent()) {
            shared.troubled.add(id);
        }
    }

    public TopicPartition id() {
        return id;
    }

    /** The id of the topic. A topic that is deleted and created again gets another id. */
    public String topicId() {
        return topicId;
    }

    /** The same as 16 bytes. */
    public UUID topicUuid() {
        return topicUuid;
    }

    /**
     * Applies new configs. If they turn on {@link #syncsCommits}, consumers do not see records that are not yet
     * on disk until the sync that starts here has ended.
     */
    void reconfigure(TopicConfig next) {
        assert shared.owner.inEventLoop();
        config = next;
        log.reconfigure(next.log());
        wakeWaiters(); // the high watermark may have risen
    }

    /** Counts what is written to and read from the topic. All of its partitions share it. */
    public TopicTraffic traffic() {
        return traffic;
    }

    /** The number of offsets in a region of this partition that are no transaction markers. */
    public long recordsIn(LogRegion region) {
        return numberOf(region.firstOffset() + region.offsetCount()) - numberOf(region.firstOffset());
    }

    /** See {@link io.minikafka.broker.log.MarkerIndex#numberOf}. */
    public long numberOf(long offset) {
        return log.transactions().markers().numberOf(offset);
    }

    /**
     * The epoch in which this broker leads the partition: without a cluster 0, until the log has lost records or another
     * broker has written it. Clients do not accept that an epoch decreases.
     */
    public int leaderEpoch() {
        return leaderEpoch;
    }

    /** Leads the partition in a new epoch, later than the current one. Waiting fetches of the old epoch get an error. */
    public void lead(int newEpoch) {
        imports.guard(log); // a follower may have opened it again
        log.replica().lead(newEpoch);
        leaderEpoch = newEpoch;
        wakeWaiters();
    }

    /** The same in a cluster. Only from now on may clients write. */
    public void lead(int newEpoch, PartitionRole leader) {
        role = leader;
        log.replica().committedBy(this::highWatermark);
        lead(newEpoch);
    }

    /** Ends what clients may write: from now on the log has only what another broker sends. */
    public void endLeadership() {
        log.replica().follow();
    }

    /** Follows the leader of {@code epoch}. */
    public void follow(int epoch, PartitionRole follower) {
        role = follower;
        log.replica().committedBy(this::highWatermark);
        leaderEpoch = epoch;
    }

    /** The log of a follower was truncated, and opened again as {@code next}. */
    public void replaceLog(PartitionLog next) {
        next.replica().committedBy(this::highWatermark);
        next.replica().follow();
        watch(next);
        records.forgetDeletions();
        log = next;
        next.reconfigure(config.log()); // the config may have changed meanwhile
    }

    /** The epoch of the record at {@code offset}, or of the next one if that is the end. */
    public int leaderEpochAt(long offset) {
        return offset >= log.logEndOffset() ? leaderEpoch : log.epochs().at(offset);
    }

    /** The largest batch that is accepted, in bytes as stored. */
    public int maxMessageBytes() {
        return config.maxMessageBytes();
    }

    /** How batches are to be compressed before they are appended. */
    public TopicCompression compression() {
        return config.compression();
    }

    /** Empty unless records need the id of a schema. */
    public Optional<TopicConfig.Validation> validation() {
        return config.validation();
    }

    /** The rules for records that arrive now. */
    public RecordRules rulesAt(BrokerClock clock) {
        TopicConfig now = config;
        boolean producersTime = now.log().timestampType() == TimestampType.CREATE_TIME;
        return new RecordRules(
                name,
                producersTime ? now.timestamps().oldestAt(clock.clients().millis()) : Long.MIN_VALUE,
                producersTime ? now.timestamps().newestAt(clock.millis()) : Long.MAX_VALUE,
                now.log().compaction().isPresent());
    }

    /** Appends validated batches, writes their offsets into the headers in place, and wakes the waiting fetches. */
    public AppendResult append(ByteBuffer batches) {
        return append(batches, Runnable::run, List.of());
    }

    /**
     * The same, but {@code waker} runs the task that wakes the waiting fetches. If it runs later, they get several appends together. A
     * batch that begins a transaction needs a guard that {@link LogTransactions#guard} gave before the coordinator was asked.
     *
     * @throws BrokerException INVALID_PRODUCER_EPOCH for an old epoch, CONCURRENT_TRANSACTIONS if the transaction has ended
     *     since then, INVALID_TXN_STATE for a batch without transaction while one is open
     */
    public AppendResult append(ByteBuffer batches, Executor waker, List<TransactionGuard> guards) {
        AppendResult result = appendToLog(batches, guards);
        role.appended(waker);
        return result;
    }

    /** The transactions and producers in the log. Use {@link #appendMarker} to end one. */
    public LogTransactions transactions() {
        return log.transactions();
    }

    /**
     * Ends a transaction and wakes who waits for that. See {@link LogTransactions#append}. A mirror's copy takes no marker, and says
     * nothing: it has refused the records, and an error would keep the transaction from ending in its other partitions.
     */
    public long appendMarker(TransactionMarker marker) {
        if (imports.excludesTransactions()) {
            return 0;
        }
        long endOffset = log.transactions().append(marker, leaderEpoch);
        role.appended(Runnable::run);
        return endOffset;
    }

    /**
     * How a mirror writes to the partition in the current leader epoch. To be taken before the log's end is read: batches that were
     * fetched for the end of another epoch could leave records out.
     */
    public MirroredPartition mirror() {
        return new MirroredPartition(this);
    }

    /** Takes the mirror and the restore of the topic's image. Once this returns with one of them, no client appends any more. */
    void importAs(TopicImage topic) {
        imports.mirroredBy(topic.mirror(), log);
        imports.restoredBy(topic.isBeingRestored() ? topic.restore() : Optional.empty(), log);
    }

    void requireRestored() {
        imports.requireRestored();
    }

    /** The mirror has written its last batch. */
    void sealed() {
        imports.seal();
    }

    /** Whether a mirror or a restore writes the log. */
    public boolean isMirrored() {
        return imports.isActive();
    }

    /** Throws a {@link BrokerException} with POLICY_VIOLATION if only a mirror may change the partition. */
    public void requireNotMirrored() {
        imports.requireInactive();
    }

    /** Whether all or some appends are committed only when they are on disk: flush policy {@code commit}, or {@code flush.messages}. */
    public boolean syncsCommits() {
        return config.log().flush().syncsCommits();
    }

    /** Whether there may be other replicas, which must have a record before it is committed. */
    public boolean isReplicated() {
        return !(role instanceof SingleReplica);
    }

    /** What this replica is now. A writer takes it before it appends, for {@link #whenSafe}. */
    public PartitionRole role() {
        return role;
    }

    /**
     * Completes when the records before {@code endOffset} may be acknowledged, on any thread. No writer waits in another way. Fails with
     * KAFKA_STORAGE_ERROR, or with NOT_LEADER_OR_FOLLOWER if the log is closed or the role ends first. The caller may complete the future.
     *
     * @param atAppend the role from before the append: if this broker has lost the leadership and got it back, the records may be others
     */
    public CompletableFuture<Void> whenSafe(PartitionRole atAppend, long endOffset, Safety safety) {
        return switch (safety) {
            case POLICY -> syncsCommits() ? log.durability().whenStored(endOffset) : SAFE;
            case REPLICAS, REPLICAS_WHILE_LEASED -> atAppend.whenCommitted(endOffset, safety);
            case SYNC ->
                atAppend instanceof SingleReplica
                        ? whenSynced(endOffset)
                        : CompletableFuture.allOf(atAppend.whenCommitted(endOffset, safety), whenSynced(endOffset));
        };
    }

    /** Begins a sync, unless the flush policy has done so or the records need none. */
    private CompletableFuture<Void> whenSynced(long endOffset) {
        LogDurability durability = log.durability();
        return log.config().flush().syncsEachCommit() || durability.durableOffset() >= endOffset
                ? durability.whenDurable(endOffset)
                : durability.syncNow();
    }

    /** Throws a {@link BrokerException} with KAFKA_STORAGE_ERROR if the partition {@link #isOutOfService}. */
    public void requireInService() {
        log.durability().requireInService();
    }

    /**
     * Whether the partition is neither written nor read until the broker restarts: its disk has failed, or something
     * else changed its files.
     */
    public boolean isOutOfService() {
        return log.durability().outOfService().isPresent();
    }

    /** Whether this replica of a cluster cannot serve the partition now, so that others have to. */
    public boolean isOffline() {
        return isOutOfService() || role.isOffline();
    }

    /**
     * Whether the disk refused the last append, less than a minute ago, for example because it is full. The partition is still
     * read.
     */
    public boolean isRefusingAppends() {
        return refusals.isRecent() && !isOutOfService();
    }

    /** Whether it refuses only the appends of producers, and the disk has space for the acknowledgements of workers. */
    public boolean isKeepingHeadroom() {
        return refusals.isForHeadroom() && config.log().diskUse() != DiskUse.STATE;
    }

    /** Whether another broker of the cluster should lead the partition, because this one has no room for records. */
    public boolean shouldHandOver() {
        return refusals.shouldHandOver() && !isOutOfService();
    }

    /** Another broker leads the partition now. */
    public void handedOver() {
        refusals.handedOver();
    }

    /** Logs the first refused append in a row, and the first successful one after it. */
    private AppendResult appendToLog(ByteBuffer batches, List<TransactionGuard> guards) {
        try {
            AppendResult result = log.append(batches, leaderEpoch, guards);
            if (refusals.taken()) {
                LOG.info("{} accepts appends again, at offset {}", id, result.baseOffset());
            }
            return result;
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.KAFKA_STORAGE_ERROR && !isOutOfService() && refusals.refused(e.getCause())) {
                LOG.error("{} refuses appends, and is still read: {}", id, e.getMessage());
            }
            throw e;
        }
    }

    /**
     * Consumers read up to this offset. In a cluster, all replicas in sync have the records below it. Without one it is
     * {@link LogDurability#storedOffset}, so that no consumer sees a record that still waits for its fsync.
     */
    public long highWatermark() {
        return role.highWatermark();
    }

    /**
     * {@code read_committed} consumers read up to this offset, which is exclusive like the high watermark. See
     * {@link LogTransactions#lastStableOffset}.
     *
     * @throws BrokerException LEADER_NOT_AVAILABLE while the open transactions are still being read from the log
     */
    public long lastStableOffset() {
        log.transactions().requireKnown();
        return stableOffset();
    }

    /** The same, but the log's start while that is so. */
    private long stableOffset() {
        return log.transactions().lastStableOffset(highWatermark());
    }

    /**
     * The end that {@code read_committed} readers are told. On a single broker, a marker that still waits for its sync counts: the
     * decision is durable, and its producer may have the response. In a cluster the next leader may lack it, and would tell a lower end.
     */
    private long stableEnd(long highWatermark) {
        return Math.min(
                highWatermark,
                log.transactions().lastStableOffset(isReplicated() ? highWatermark : log.logEndOffset()));
    }

    /**
     * The offsets between which there is something to read, for answers and tools. Never fails. Both ends are -1 while a new leader's high
     * watermark may be too low, because a reader would stop there.
     */
    public Fetch.Offsets offsets() {
        long highWatermark = highWatermark();
        return highWatermark < role.epochStartOffset()
                ? new Fetch.Offsets(-1, -1, logStartOffset())
                : new Fetch.Offsets(highWatermark, stableEnd(highWatermark), logStartOffset());
    }

    /** It includes the records in the bucket, and is a lower bound while those are not known; see {@link PartitionRecords#earliestOffset}. */
    public long logStartOffset() {
        return records.startOffset();
    }

    public PartitionRecords records() {
        return records;
    }

    TopicConfig config() {
        return config;
    }

    /** See {@link PartitionLog#moveStart}. */
    void moveStart(long offset) {
        records.markDeleted(offset);
        log.moveStart(offset);
        wakeWaiters();
    }

    /** Hides records from consumers until the broker is started again, which takes a test less time than to delete them. */
    public void hideRecordsBefore(long offset) {
        records.markDeleted(offset);
        log.hideRecordsBefore(offset);
        wakeWaiters();
    }

    public PartitionLog log() {
        return log;
    }

    /**
     * Reads whole batches, from the one that contains {@code offset} up to the high watermark. The caller closes the region.
     *
     * @throws NotLocalException while they are being downloaded
     */
    public LogRegion read(long offset, int maxBytes) {
        return read(offset, maxBytes, IsolationLevel.READ_UNCOMMITTED);
    }

    /** The same. With {@code read_committed} only up to the last stable offset; the region names the aborted transactions. */
    public LogRegion read(long offset, int maxBytes, IsolationLevel isolation) {
        requireRestored();
        return records.read(offset, maxBytes, isolation, from -> log.read(from, maxBytes, highWatermark(), isolation));
    }

    /** The same, for readers that show which transactions are open or aborted: see {@link LogRegion#transactions}. */
    public LogRegion readWithTransactions(long offset, int maxBytes, IsolationLevel isolation) {
        requireRestored();
        return isolation == IsolationLevel.READ_COMMITTED
                ? read(offset, maxBytes, isolation)
                : records.read(
                        offset,
                        maxBytes,
                        IsolationLevel.READ_COMMITTED,
                        from -> log.readWithTransactions(from, maxBytes, highWatermark()));
    }

    /** The offset before which a reader gets records. */
    public long readableOffset(IsolationLevel isolation) {
        requireRestored();
        return isolation == IsolationLevel.READ_COMMITTED ? lastStableOffset() : highWatermark();
    }

    /**
     * The same, for a client that asks where the partition ends.
     *
     * @throws BrokerException {@link ErrorCode#OFFSET_NOT_AVAILABLE} while a new leader does not know it
     */
    public long latestOffset(IsolationLevel isolation) {
        requireRestored();
        long latest = role.latestOffset();
        if (isolation != IsolationLevel.READ_COMMITTED) {
            return latest;
        }
        log.transactions().requireKnown();
        return stableEnd(latest);
    }

    /** Runs {@code waiter} once, on the thread that raises the high watermark or calls {@link #wakeWaiters}. */
    public void addWaiter(Runnable waiter) {
        addWaiter(waiter, IsolationLevel.READ_UNCOMMITTED);
    }

    /** The same. With {@code read_committed} only when the last stable offset has moved. */
    public void addWaiter(Runnable waiter, IsolationLevel isolation) {
        waiters.add(waiter, isolation);
    }

    public void removeWaiter(Runnable waiter) {
        waiters.remove(waiter);
    }

    /** Wakes all, because more has changed than the end of the log. */
    public void wakeWaiters() {
        waiters.wakeAll();
    }

    private void synced() {
        role.synced();
        if (isOutOfService()) {
            shared.troubled.add(id);
            wakeWaiters(); // they get the error
        } else {
            wakeReaders();
        }
    }

    /** Wakes who waits for records or for the end of a transaction. In a cluster: the high watermark has risen. */
    public void wakeReaders() {
        waiters.wake();
    }
}
