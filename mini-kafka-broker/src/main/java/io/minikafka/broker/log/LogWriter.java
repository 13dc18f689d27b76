package io.minikafka.broker.log;

import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.log.producer.ProducerStates;
import io.minikafka.broker.log.producer.TransactionGuard;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.AbortedEntry;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.OpenTransactions;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentChangedException;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.storage.DiskUse;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The write side of a log: appends batches, rolls segments, and publishes each change to readers as a new {@link LogView}.
 *
 * <p>Threads: any. Only the holder of {@code appendLock} writes to the last segment or to a field. The lock is held for a
 * copy into the page cache, never for an fsync.
 */
final class LogWriter {
    /** Waiting so long for the append of another producer costs less than a hand-off. */
    private static final long BRIEF_LOCK_NANOS = 1_000_000;

    interface ViewUse<T> {
        T of(LogView view) throws IOException;
    }

    interface Change<E extends Exception> {
        void run() throws E;
    }

    private final TopicPartition partition;
    private final Path folder;
    final LogContext context;
    private final LogDurability durability;
    private final Runnable onRoll;
    final RecentAppends recent;
    final MarkerIndex markers;
    private final ReentrantLock appendLock = new ReentrantLock(); // guards all fields below
    private final LogProducers producers;
    private final LeaderEpochs epochs;
    private final LogSource source;
    private volatile SegmentAppender appender;
    private volatile long lastAppendNanos = System.nanoTime(); // when it began
    private volatile LogConfig config;
    private volatile LogView view;
    private volatile boolean closed;
    private boolean released; // the segments, by close
    private LongSupplier highWatermark; // null without a cluster

    /** @param onRoll runs under the lock after each roll, and must not wait */
    LogWriter(
            TopicPartition partition,
            Path folder,
            LogConfig config,
            LogContext context,
            OpenedLog opened,
            LogDurability durability,
            Runnable onRoll) {
        this.partition = partition;
        this.folder = folder;
        this.config = config;
        this.context = context;
        this.producers = opened.producers();
        this.epochs = opened.epochs();
        this.source = new LogSource(partition);
        this.appender = opened.appender();
        this.durability = durability;
        this.onRoll = onRoll;
        this.recent = new RecentAppends(context.pacing(), appender.nextOffset() == 0, System.nanoTime());
        this.markers = new MarkerIndex(appender.nextOffset());
        this.view = new LogView(
                opened.segments().toArray(new Segment[0]),
                opened.startOffset(),
                appender.nextOffset(),
                appender.sizeInBytes(),
                OpenTransactions.UNKNOWN);
        for (int i = 0; i < view.segmentCount() - 1; i++) {
            view.segment(i).completed();
        }
        appender.segment().appendedUnder(appendLock);
    }

    LogView view() {
        return view;
    }

    LogConfig config() {
        return config;
    }

    void reconfigure(LogConfig next) {
        locked(() -> {
            config = next;
            appender.reconfigure(next);
        });
    }

    /** See {@link LogAppends#mayWait}. It takes no lock, so another append may change the answer. */
    boolean mayWait(ByteBuffer batches) {
        long timestamp = batches.getLong(batches.position() + RecordBatch.MAX_TIMESTAMP_AT);
        long nowNanos = System.nanoTime();
        return (appendLock.isLocked() && nowNanos - lastAppendNanos > BRIEF_LOCK_NANOS)
                || recent.mayWait(nowNanos)
                || appender.mustRollBefore(
                        batches.remaining(),
                        view.logEndOffset(),
                        timestamp,
                        context.ageClock().millis());
    }

    /** See {@link PartitionLog#append}. Does not tell the flush policy. */
    AppendResult append(ByteBuffer batches, int leaderEpoch, List<TransactionGuard> guards) {
        appendLock.lock();
        try {
            requireOpen();
            source.requireClients();
            publishRest();
            long nowMs = context.ageClock().millis();
            Optional<AppendResult> earlier = producers.states().check(batches, guards, nowMs);
            // The caller may have read its epoch before the current one began.
            int epoch = Math.max(leaderEpoch, epochs.latest());
            return earlier.isPresent() ? earlier.get() : appendNew(batches, epoch, nowMs);
        } finally {
            appendLock.unlock();
        }
    }

    /** See {@link LogTransactions#append}. Empty if no marker was written. Does not tell the flush policy. */
    Optional<AppendResult> append(TransactionMarker marker, int leaderEpoch) {
        appendLock.lock();
        try {
            requireOpen();
            source.requireLeader();
            publishRest();
            long nowMs = context.ageClock().millis();
            int epoch = Math.max(leaderEpoch, epochs.latest());
            ProducerStates states = producers.states();
            return (highWatermark == null ? states.mustWrite(marker, nowMs) : states.mustReplicate(marker, nowMs))
                    ? Optional.of(appendNew(marker.toBatch(context.clock().millis()), epoch, nowMs))
                    : Optional.empty();
        } finally {
            appendLock.unlock();
        }
    }

    private AppendResult appendNew(ByteBuffer batches, int leaderEpoch, long nowMs) {
        assert appendLock.isHeldByCurrentThread();
        long baseOffset = view.logEndOffset();
        boolean stamp = config.timestampType() == TimestampType.LOG_APPEND_TIME;
        long appendTimeMs = stamp ? context.clock().millis() : -1;
        long nextOffset = baseOffset;
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            batch.assign(nextOffset, leaderEpoch);
            if (stamp) {
                batch.setLogAppendTime(appendTimeMs);
            }
            nextOffset = batch.nextOffset();
            maxTimestamp = Math.max(maxTimestamp, batch.latestRecordTime());
        }
        if (nextOffset == baseOffset) {
            throw new IllegalArgumentException("append to " + partition + ": no batches");
        }
        appendAssigned(batches, nextOffset, maxTimestamp, nowMs);
        return new AppendResult(baseOffset, nextOffset - 1, appendTimeMs, false);
    }

    /** See {@link ReplicatedLog#append}. Does not tell the flush policy. */
    void append(ReplicaBatches replica) {
        appendLock.lock();
        try {
            requireOpen();
            publishRest();
            if (replica.startOffset() != view.logEndOffset()) {
                throw new IllegalStateException("the replica of " + partition + " ends at offset " + view.logEndOffset()
                        + ", and no longer at " + replica.startOffset());
            }
            producers.states().requireComplete(replica.batches());
            appendAssigned(
                    replica.batches(),
                    replica.endOffset(),
                    replica.maxTimestamp(),
                    context.ageClock().millis());
        } finally {
            appendLock.unlock();
        }
    }

    /** Writes batches that have their offsets and leader epochs. */
    private void appendAssigned(ByteBuffer batches, long nextOffset, long maxTimestamp, long nowMs) {
        assert appendLock.isHeldByCurrentThread();
        long startNanos = System.nanoTime();
        lastAppendNanos = startNanos;
        try {
            context.files().requireRoom(source.diskUse(batches, config), batches.remaining());
            appender.truncateTail();
            appender.requireUnchanged(nowMs);
            if (appender.mustRollBefore(batches.remaining(), nextOffset - 1, maxTimestamp, nowMs)) {
                roll(nowMs);
            }
            appender.write(batches.duplicate(), nowMs);
        } catch (IOException e) {
            durability.appendFailed(view.logEndOffset());
            reportIfChanged(e);
            throw LogErrors.storageError(
                    "append of " + batches.remaining() + " bytes to " + partition + " at offset " + view.logEndOffset()
                            + " in " + folder,
                    e);
        }
        recent.added(
                view.logEndOffset(),
                batches.remaining(),
                config.diskUse() != DiskUse.STATE,
                startNanos,
                System.nanoTime());
        LogView before = view;
        publish(batches, nextOffset, nowMs);
        durability.written(before, view, batches);
    }

    /** Takes the log out of service if something else changed a segment. Does not wait for that, nor for an fsync. */
    void reportIfChanged(Throwable failure) {
        if (failure instanceof SegmentChangedException changed) {
            context.onStorageThread(partition, () -> durability.reportFailure(changed));
        }
    }

    private void publish(ByteBuffer batches, long endOffset, long nowMs) {
        assert appendLock.isHeldByCurrentThread();
        for (RecordBatch batch : RecordBatches.in(batches)) {
            appender.added(batch.lastOffset(), batch.latestRecordTime(), batch.sizeInBytes());
            Optional<AbortedEntry> aborted = producers.states().appended(batch, nowMs);
            if (aborted.isPresent()) {
                appender.segment().transactionIndex().append(aborted.get());
            }
            if (batch.isControl()) {
                markers.add(batch.baseOffset());
            }
            epochs.appended(batch.partitionLeaderEpoch(), batch.baseOffset());
        }
        view = view.withEnd(endOffset, appender.sizeInBytes(), openTransactions(endOffset));
        appender.allAdded();
    }

    /** If memory ran out after a write, readers do not see those batches yet, but their offsets are taken. */
    private void publishRest() {
        assert appendLock.isHeldByCurrentThread();
        long endOffset = appender.nextOffset();
        if (endOffset != view.logEndOffset()) {
            view = view.withEnd(endOffset, appender.sizeInBytes(), openTransactions(endOffset));
        }
    }

    private OpenTransactions openTransactions(long endOffset) {
        if (highWatermark != null) {
            return producers.states().open(highWatermark.getAsLong());
        }
        return producers.states().open(config.flush().syncsCommits() ? durability.durableOffset() : endOffset);
    }

    /** Begins a new segment. If that fails, the old one stays in use. */
    private void roll(long nowMs) throws IOException {
        roll(view.logEndOffset(), nowMs);
    }

    private void roll(long baseOffset, long nowMs) throws IOException {
        assert appendLock.isHeldByCurrentThread();
        Segment next;
        try {
            next = Segment.create(context.files(), folder, baseOffset, config);
        } catch (IOException e) {
            try {
                SegmentFiles.delete(context.files(), folder, baseOffset);
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
        appender.seal();
        appender.segment().completed();
        next.appendedUnder(appendLock);
        boolean restarts = baseOffset > view.logEndOffset();
        if (restarts) {
            producers.states().forgetAll(); // the markers of their transactions may be among the missing offsets
        }
        producers.rolled(view, baseOffset);
        appender = new SegmentAppender(next, config, nowMs);
        durability.folderChanged(); // before the new segment is published
        view = restarts ? view.restartedIn(next) : view.withSegment(next);
        onRoll.run();
    }

    /** Begins a new segment if the last one is not empty and {@code due} accepts it. */
    void rollIf(Predicate<SegmentAppender> due, long nowMs) throws IOException {
        locked(() -> {
            requireOpen();
            publishRest();
            if (appender.sizeInBytes() > 0 && due.test(appender)) {
                appender.truncateTail();
                roll(nowMs);
            }
        });
    }

    /** Replaces the view, for a change of its closed segments or its start offset. */
    void publish(UnaryOperator<LogView> change) {
        locked(() -> {
            requireOpen();
            view = change.apply(view);
        });
    }

    /** The latest timestamp in the last segment. */
    long activeTimestamp() {
        return askLocked(() -> appender.maxTimestamp());
    }

    /** Reads from the log what no snapshot says about its producers; in the background if that takes long. */
    void completeProducers(LongConsumer onSkipped) {
        producers.complete(
                this::view,
                appendLock,
                onSkipped,
                () -> view = view.withEnd(
                        view.logEndOffset(), appender.sizeInBytes(), openTransactions(view.logEndOffset())));
    }

    /** What {@code question} finds in the states of the producers. */
    <T> T inProducers(Function<ProducerStates, T> question) {
        return askLocked(() -> question.apply(producers.states()));
    }

    /** See {@link ReplicatedLog#lead}. */
    void lead(int epoch) {
        locked(() -> {
            source.lead();
            epochs.begin(epoch, view.logEndOffset());
            expectRetries();
        });
    }

    /** Takes no lock. */
    void expectRetries() {
        producers.states().expectRetries(context.ageClock().millis());
    }

    /** See {@link ReplicatedLog#follow}. */
    void follow() {
        locked(() -> {
            source.follow();
            epochs.truncate(view.logEndOffset()); // one without records would look like that of the last batch
        });
    }

    /** See {@link PartitionLog#refuseClients}. */
    void refuseClients(Optional<Supplier<BrokerException>> refusal) {
        locked(() -> source.refuseClients(refusal));
    }

    /** Makes a change under the lock, if the log is mirrored and this broker still leads it in {@code leaderEpoch}. */
    <E extends Exception> void asMirror(int leaderEpoch, Change<E> change) throws E {
        locked(() -> {
            requireOpen();
            source.requireMirror(leaderEpoch, epochs.latest());
            publishRest();
            change.run();
        });
    }

    /** Goes on in a new segment, after the log's end, and lets the log start there. Only in {@link #asMirror}. */
    void restartAt(long offset) throws IOException {
        appender.truncateTail();
        roll(offset, context.ageClock().millis());
    }

    /** See {@link ReplicatedLog#committedBy}. */
    void committedBy(LongSupplier newHighWatermark) {
        locked(() -> highWatermark = newHighWatermark);
    }

    /** What {@code question} finds in the leader epochs. */
    <T> T inEpochs(Function<LeaderEpochs, T> question) {
        return askLocked(() -> question.apply(epochs));
    }

    /** What {@code use} makes of the view, under the lock, without anything left in the file of a failed append. Empty if the log is closed. */
    <T> Optional<T> whenSettled(ViewUse<T> use) throws IOException {
        appendLock.lock();
        try {
            if (closed) {
                return Optional.empty();
            }
            publishRest();
            appender.truncateTail();
            return Optional.of(use.of(view));
        } finally {
            appendLock.unlock();
        }
    }

    /**
     * Retains a segment to which nobody appends any more: if it is the active one, a new one begins. Returns false if it was
     * deleted, or the log is closed.
     */
    boolean retainClosed(Segment segment) throws IOException {
        appendLock.lock();
        try {
            if (closed || segment.isDeleted()) {
                return false;
            }
            if (segment == appender.segment()) {
                publishRest();
                appender.truncateTail();
                roll(context.ageClock().millis());
            }
            return segment.tryRetain();
        } finally {
            appendLock.unlock();
        }
    }

    private <E extends Exception> void locked(Change<E> change) throws E {
        appendLock.lock();
        try {
            change.run();
        } finally {
            appendLock.unlock();
        }
    }

    private <T> T askLocked(Supplier<T> question) {
        appendLock.lock();
        try {
            return question.get();
        } finally {
            appendLock.unlock();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw LogErrors.closed(partition);
        }
        durability.requireInService();
    }

    boolean isClosed() {
        return closed;
    }

    /** Refuses all further writes. Returns the last view, whose segments stay open until {@link #close}. */
    LogView stop() {
        return askLocked(() -> {
            closed = true;
            return view;
        });
    }

    /** Releases all segments. Nothing is flushed. */
    void close() {
        locked(() -> {
            closed = true;
            if (!released) {
                released = true;
                for (int i = 0; i < view.segmentCount(); i++) {
                    view.segment(i).releaseByLog();
                }
                producers.states().close();
            }
        });
    }
}
