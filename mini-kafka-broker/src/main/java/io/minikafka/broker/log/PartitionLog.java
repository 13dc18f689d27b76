package io.minikafka.broker.log;

import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.LastWrite;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.recovery.Gap;
import io.minikafka.broker.log.recovery.IndexRebuild;
import io.minikafka.broker.log.recovery.LogCheckpoints;
import io.minikafka.broker.log.recovery.LogDamage;
import io.minikafka.broker.log.recovery.MissingOffsets;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogFiles;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentSwap;
import io.minikafka.broker.log.segment.TimestampOffset;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.log.sync.OutOfService;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.InflateBudget;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The records of one partition, in segments in a folder of its own.
 *
 * <p>{@link LogWriter} appends and {@link LogReader} reads. {@link LogDurability} syncs batches as the flush policy says,
 * {@link LogFlusher} flushes the whole log at checkpoints, and {@link LogTrim} deletes old records.
 *
 * <p>Threads: appending and reading from any thread. {@link #flush} waits for the disk and belongs on the storage thread.
 * Only the cleaner's thread deletes or replaces segments, but for {@link MirroredLog#restartAt}.
 */
public final class PartitionLog implements AutoCloseable {
    private final TopicPartition partition;
    private final LogFiles files;
    final LogContext context;
    private final LogProducers producers;
    private final LogDurability durability;
    private final LogWriter writer;
    private final LogReader reader;
    public final LogCache cache;
    public final LogAppends appends;
    final LogFlusher flusher;
    final LogTrim trim;
    private final LogTransactions transactions;
    private final LogEpochs epochs;
    private final List<Loss> unannouncedLosses; // when it was opened
    final long recoveredBytes;
    private final MissingOffsets missing;
    private final LogDamage damage;
    private volatile long storedRecoveryPoint; // written by whoever writes the checkpoint file

    PartitionLog(
            LogConfig config,
            LogContext context,
            OpenedLog opened,
            MissingOffsets missing,
            LogDurability.Opened onDisk) {
        Path folder = onDisk.folder();
        this.missing = missing;
        this.partition = onDisk.partition();
        this.files = new LogFiles(folder);
        this.context = context;
        this.producers = opened.producers();
        this.durability =
                new LogDurability(onDisk, config.flush(), context.forSyncs(), context.sharedSyncs(), this::view);
        this.writer = new LogWriter(partition, folder, config, context, opened, durability, this::flushSoon);
        CheckedParts parts = new CheckedParts(this, writer);
        this.damage = new LogDamage(parts, missing, context.readChecks());
        this.reader =
                new LogReader(partition, folder, writer::view, new IndexRebuild(parts)::schedule, damage::readFailed);
        this.cache = new LogCache(partition, context, writer);
        this.appends = new LogAppends(writer, durability, context.appenders().of(partition));
        this.flusher = new LogFlusher(partition, files, context, writer, opened, durability);
        this.trim = new LogTrim(this, flusher, context);
        this.transactions = new LogTransactions(partition, writer, durability, context.ageClock());
        this.epochs = new LogEpochs(writer, opened.epochs());
        this.recoveredBytes = opened.recoveredBytes();
        this.unannouncedLosses = opened.losses();
        this.storedRecoveryPoint = opened.recoveryPoint();
    }

    void start(LogCheckpoints checkpoints, FolderListing listing) throws IOException {
        damage.setReplicated(checkpoints.replicated());
        if (listing.has(LogStart.FILE) && durability.outOfService().isEmpty()) {
            trim.keepStartMark();
        }
        durability.start();
        damage.open(listing);
        writer.completeProducers(damage::skippedByRebuild);
    }

    private void flushSoon() {
        flusher.flushSoon();
        trim.markStartSoon();
    }

    public LogDamage damage() {
        return damage;
    }

    /** Whether recovery has removed records when the log was opened, because files were damaged. They may have been committed. */
    public boolean hasLostRecords() {
        return !unannouncedLosses.isEmpty();
    }

    /** What the log had lost when it was opened. */
    public List<Loss> lossesAtOpen() {
        return Stream.concat(missing.lostStart().stream(), unannouncedLosses.stream())
                .toList();
    }

    /** The gaps between the segments of a log without other replicas. A replica has its gaps in {@link #damage}. */
    public List<Gap> gaps() {
        return missing.found();
    }

    /** The controller or the coordinators know of the lost records, see {@link UnannouncedLosses}. Returns false if the log is closed. Waits for the disk. */
    public boolean forgetLostRecords() throws IOException {
        return files.whileOpen(() -> UnannouncedLosses.announced(context.files(), folder()));
    }

    public TopicPartition partition() {
        return partition;
    }

    public Path folder() {
        return files.folder();
    }

    public LogConfig config() {
        return writer.config();
    }

    /**
     * Applies new settings to the next append, the next retention or compaction, and the next sync. What was written before
     * stays as it is; if it still waits for a sync, it is synced once. From any thread.
     */
    public void reconfigure(LogConfig next) {
        writer.reconfigure(next);
        durability.reconfigure(next.flush());
    }

    /** The number of segments, the active one included. */
    public int segmentCount() {
        return view().segmentCount();
    }

    public FileSystem files() {
        return context.files();
    }

    public Executor storage() {
        return context.storage();
    }

    /** The time by which the age of records counts; see {@link SteadyClock}. */
    public long nowMs() {
        return context.ageClock().millis();
    }

    public LogView view() {
        return writer.view();
    }

    /** The offset of the first record. */
    public long logStartOffset() {
        return view().logStartOffset();
    }

    /** The offset after the last record. */
    public long logEndOffset() {
        return view().logEndOffset();
    }

    /** The offset at which recovery would begin after a crash. */
    public long recoveryPoint() {
        return flusher.recoveryPoint();
    }

    /** The recovery point in the checkpoint file: a start checks no batch before it. */
    public long storedRecoveryPoint() {
        return storedRecoveryPoint;
    }

    /** Whether the log is deleted, or {@link LogManager#openLog} has to open it again after a failed truncation. */
    public boolean isClosed() {
        return writer.isClosed();
    }

    /** The size of all segments, without indexes. */
    public long sizeInBytes() {
        return view().sizeInBytes();
    }

    /**
     * Appends the batches between the position and the limit of {@code batches}, which have been validated; neither is
     * moved. Sets offsets, leader epoch and, for LogAppendTime, timestamps in {@code batches}, even if the append fails.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR if the batches could not be written; the log is then as it was. Or a code
     *     about the producer's epoch or sequence, see {@link ProducerStates#check}
     */
    public AppendResult append(ByteBuffer batches, int leaderEpoch) {
        return append(batches, leaderEpoch, List.of());
    }

    /** The same. Batches that begin a transaction need a guard of {@link LogTransactions#guard}. */
    public AppendResult append(ByteBuffer batches, int leaderEpoch, List<TransactionGuard> guards) {
        AppendResult result = writer.append(batches, leaderEpoch, guards);
        if (!result.duplicate()) {
            durability.appended(result.lastOffset() + 1);
        }
        return result;
    }

    /** How far the batches are on the disk, and whether the log is in service. */
    public LogDurability durability() {
        return durability;
    }

    /** The transactions, and the producers that are known. */
    public LogTransactions transactions() {
        return transactions;
    }

    public LogEpochs epochs() {
        return epochs;
    }

    /** While there is a refusal, {@link #append} throws it, and only {@link #mirror} appends records. */
    public void refuseClients(Optional<Supplier<BrokerException>> refusal) {
        writer.refuseClients(refusal);
    }

    public MirroredLog mirror(int leaderEpoch) {
        return new MirroredLog(this, writer, leaderEpoch);
    }

    /** What a replica in a cluster does with its log. It is not in a field, because a single broker does not need it. */
    public ReplicatedLog replica() {
        return new ReplicatedLog(this, writer);
    }

    /**
     * Returns whole batches of one segment, from the one that has {@code offset} on. They end before {@code upToOffset} and
     * have at most {@code maxBytes}, but there is at least one if there is any. Empty at the end of what may be read.
     *
     * @param upToOffset the high watermark
     * @return to be closed by the caller
     * @throws BrokerException OFFSET_OUT_OF_RANGE, KAFKA_STORAGE_ERROR
     */
    public LogRegion read(long offset, int maxBytes, long upToOffset) {
        return read(offset, maxBytes, upToOffset, IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * The same for an isolation level. For {@code read_committed} the region ends at the last stable offset, and says which of
     * its transactions were aborted.
     *
     * @throws BrokerException also LEADER_NOT_AVAILABLE while the open transactions are still being read from the log
     */
    public LogRegion read(long offset, int maxBytes, long highWatermark, IsolationLevel isolation) {
        damage.checkRead(offset, maxBytes, highWatermark);
        return inService(() -> reader.read(offset, maxBytes, highWatermark, isolation));
    }

    /**
     * Reads up to the high watermark. The region knows which transactions are open or aborted, for readers that show this.
     */
    public LogRegion readWithTransactions(long offset, int maxBytes, long highWatermark) {
        damage.checkRead(offset, maxBytes, highWatermark);
        return inService(() -> reader.readWithTransactions(offset, maxBytes, highWatermark));
    }

    private LogRegion inService(Supplier<LogRegion> read) {
        durability.requireInService();
        try {
            return read.get();
        } catch (BrokerException e) {
            writer.reportIfChanged(e.getCause());
            throw e;
        }
    }

    /**
     * The first record before {@code upToOffset} whose timestamp is {@code timestamp} or later.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public Optional<TimestampOffset> offsetForTimestamp(long timestamp, long upToOffset) {
        return offsetForTimestamp(
                timestamp, upToOffset, InflateBudget.ofEachBatch(RecordBatch.DEFAULT_MAX_INFLATED_BYTES));
    }

    /**
     * The same, with a limit for the batches that have to be decompressed.
     *
     * @throws BrokerException MESSAGE_TOO_LARGE if {@code budget} does not suffice
     */
    public Optional<TimestampOffset> offsetForTimestamp(long timestamp, long upToOffset, InflateBudget budget) {
        durability.requireInService();
        damage.requireNonePendingFrom(logStartOffset());
        return reader.offsetForTimestamp(timestamp, upToOffset, budget);
    }

    /**
     * The first of the records before {@code upToOffset} with the latest timestamp; empty if none has a timestamp.
     *
     * @throws BrokerException as {@link #offsetForTimestamp}
     */
    public Optional<TimestampOffset> latestRecord(long upToOffset, InflateBudget budget) {
        durability.requireInService();
        damage.requireNonePendingFrom(logStartOffset());
        return reader.latestRecord(activeTimestamp(), upToOffset, budget);
    }

    /**
     * Deletes whole segments that are too old or exceed the size limit, oldest first. If the active segment is too old, a
     * new one begins first. On the cleaner's thread.
     *
     * @param highWatermark nothing after it is deleted
     * @throws BrokerException KAFKA_STORAGE_ERROR; the next call tries the rest again
     */
    public void applyRetention(long highWatermark) {
        applyRetention(config().retention(), highWatermark);
    }

    public void applyRetention(RetentionConfig limits, long highWatermark) {
        trim.applyRetention(limits, highWatermark, Long.MAX_VALUE);
        trim.cutOversized(limits, highWatermark);
    }

    /** The offset before which these limits would delete the records, or the log's start. On the cleaner's thread. */
    public long expiredBefore(RetentionConfig limits) {
        try {
            return trim.expiredBefore(limits);
        } catch (IOException e) {
            throw LogErrors.storageError("finding the old segments of " + partition(), durability.reportFailure(e));
        }
    }

    /**
     * Moves the log's start to {@code offset}, unless it is there or later already, and deletes the segments before it. When
     * this returns, the new start survives a crash. On the cleaner's thread.
     *
     * @param offset at most the log's end
     * @throws BrokerException KAFKA_STORAGE_ERROR; the log starts at {@code offset}, but may start earlier after a restart
     */
    public void deleteRecordsBefore(long offset) {
        trim.deleteRecordsBefore(offset);
    }

    /** The log start offset, without a deletion that is not on the disk yet. */
    public long storedStartOffset() {
        return trim.storedStart();
    }

    /** As {@link #deleteRecordsBefore}, but it never rolls the active segment, which would make a new file each time that a queue is empty. */
    public void moveStart(long offset) {
        trim.moveStart(offset, active -> false);
    }

    /** Moves the log's start until the log is opened again. Nothing is written, and retention deletes the segments later. */
    public void hideRecordsBefore(long offset) {
        publish(now -> now.withStart(offset));
    }

    /** The latest timestamp in the active segment. */
    long activeTimestamp() {
        return writer.activeTimestamp();
    }

    /** See {@link LogWriter#rollIf}. */
    public void rollIf(Predicate<SegmentAppender> due, long nowMs) throws IOException {
        writer.rollIf(due, nowMs);
    }

    /** See {@link LogWriter#publish}. */
    public void publish(UnaryOperator<LogView> change) {
        writer.publish(change);
    }

    /** See {@link LogFiles#whileOpen}. */
    public boolean whileOpen(FileSystem.Change change) throws IOException {
        return files.whileOpen(change);
    }

    /** False while a start still reads the log for its producers. */
    public boolean knowsAllProducers() {
        return writer.inProducers(ProducerStates::isComplete);
    }

    /** The last write of each known producer, by its id. */
    public Map<Long, LastWrite> lastWritesOfProducers() {
        return writer.inProducers(ProducerStates::lastWrites);
    }

    /** The segments before {@code offset} have been deleted. */
    void removedBelow(long offset) {
        producers.removeBelow(offset);
    }

    /**
     * Flushes everything appended so far and moves the recovery point to its end. If this fails, the recovery point stays. If
     * an fsync of batches failed, the log is {@link OutOfService}.
     */
    public void flush() throws IOException {
        flusher.flush();
    }

    /** The checkpoint file now has {@code point}; snapshots that only an older one needs are deleted. */
    void recoveryPointStored(long point) {
        storedRecoveryPoint = point;
        producers.prune(view(), point);
    }

    /**
     * Refuses further changes, and fails who waits for a sync. Returns the last view, whose segments stay open until
     * {@link #close}.
     */
    LogView stop() throws IOException {
        durability.stop();
        files.close();
        SegmentSwap.requireNone(context.files(), folder());
        return writer.stop();
    }

    /** Refuses further calls. Flushes nothing; regions that are still in use stay readable. */
    @Override
    public void close() {
        files.close();
        writer.close();
        producers.close();
        durability.close();
    }
}
