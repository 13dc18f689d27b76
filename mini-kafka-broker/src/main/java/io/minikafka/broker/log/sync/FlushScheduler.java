package io.minikafka.broker.log.sync;

import io.minikafka.broker.health.FailureLog;
import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fsyncs a log when its {@link FlushConfig} requires it, and completes the futures that wait for that. Appends go on during an
 * fsync, and the next fsync covers all of them.
 *
 * <p>Threads: any. One flush thread at a time syncs. The monitor of {@code waiting} guards that queue and the
 * writing of the fields after it, and is never held during a callback.
 */
final class FlushScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(FlushScheduler.class);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** The shortest pause after a failed sync. An interval of 0 would otherwise keep a thread busy. */
    private static final long RETRY_MS = 10;

    private enum State {
        IDLE,
        SYNCING,
        /** The current sync may not include the newest append, so another one follows. */
        SYNCING_WITH_MORE_TO_COME
    }

    private final TopicPartition partition;
    private final FlushThreads threads;
    private final SegmentSync segments;
    private final Supplier<LogView> view;
    private final SharedSyncs shared;
    private volatile FlushConfig config; // written by reconfigure
    private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
    private final AtomicBoolean timed = new AtomicBoolean(); // whether a timer is set
    private final AtomicLong releasedOffset = new AtomicLong(); // see release
    private volatile Future<?> timer = DONE; // written by the thread that set timed
    private final FailureLog syncs = new FailureLog();
    private final OffsetWaits waiting = new OffsetWaits();
    private volatile boolean closed;
    private JournalMark mark; // null unless the log may use the journal
    private volatile JournaledLog journaled; // null until it syncs its commits

    FlushScheduler(
            TopicPartition partition,
            FlushConfig config,
            FlushThreads threads,
            SegmentSync segments,
            Supplier<LogView> view,
            SharedSyncs shared) {
        this.partition = partition;
        this.config = config;
        this.threads = threads;
        this.segments = segments;
        this.view = view;
        this.shared = shared;
    }

    FlushConfig config() {
        return config;
    }

    Optional<JournaledLog> journaled() {
        return Optional.ofNullable(journaled);
    }

    /** See {@link LogDurability#useJournal}. */
    void useJournal(JournalMark folderMark) {
        synchronized (waiting) {
            mark = folderMark;
        }
        joinIfNeeded();
    }

    private void joinIfNeeded() {
        synchronized (waiting) {
            if (journaled == null && mark != null && shared.hasJournal() && config.syncsCommits()) {
                journaled = new JournaledLog(segments, view, shared.commits(), this, mark);
            }
        }
    }

    /** See {@link LogDurability#written}. */
    void written(LogView before, LogView after, ByteBuffer batches) {
        if (journaled != null && config.syncsEachCommit()) {
            journaled.offer(before, after, batches);
        }
    }

    private boolean isInJournal(long offset) {
        return journaled != null && journaled.hasAdded(offset);
    }

    void reconfigure(FlushConfig next) {
        if (next.equals(config)) {
            return;
        }
        config = next;
        joinIfNeeded();
        if (timer.cancel(false)) {
            timed.set(false);
        }
        if (view.get().logEndOffset() > segments.durableOffset()) {
            request();
        }
    }

    /** Records up to {@code endOffset} were appended. */
    void appended(long endOffset) {
        if (isInJournal(endOffset)) {
            journaled.commits().start();
            return;
        }
        FlushConfig now = config;
        if (now.syncsCommits()) {
            if (endOffset - segments.durableOffset() >= now.messages()) {
                request();
                return;
            }
            release(endOffset);
        }
        if (now.isTimed() && timed.compareAndSet(false, true)) {
            setTimer(0);
        }
    }

    /** The records below {@code offset} need not wait for an fsync: fewer of them are unsynced than the config allows. */
    private void release(long offset) {
        assert offset <= view.get().logEndOffset() : offset + " is released before it is appended";
        releasedOffset.accumulateAndGet(offset, Math::max);
    }

    /** See {@link LogDurability#storedOffset}. */
    long storedOffset() {
        return config.syncsCommits()
                ? Math.max(releasedOffset.get(), segments.durableOffset())
                : view.get().logEndOffset();
    }

    /** See {@link LogDurability#whenStored}. */
    CompletableFuture<Void> whenStored(long offset) {
        return whenDurable(offset - (config.messages() - 1)).thenRun(() -> release(offset));
    }

    /** See {@link LogDurability#whenDurable}. */
    CompletableFuture<Void> whenDurable(long offset) {
        if (segments.durableOffset() >= offset) {
            return DONE;
        }
        CompletableFuture<Void> synced = new CompletableFuture<>();
        synchronized (waiting) {
            if (closed) {
                return CompletableFuture.failedFuture(LogErrors.closed(partition));
            }
            waiting.add(offset, synced);
        }
        completeWaiting(); // the sync may have ended before the future was in the queue
        if (config.syncsCommits() && state.get() == State.IDLE && !synced.isDone() && !isInJournal(offset)) {
            request(); // an earlier request failed
        }
        return synced;
    }

    /** Syncs all that is appended, whatever the policy. Completes as {@link #whenDurable}. */
    CompletableFuture<Void> syncNow() {
        CompletableFuture<Void> synced = whenDurable(view.get().logEndOffset());
        if (!synced.isDone()) {
            request();
        }
        return synced;
    }

    /** Completes the futures whose records are on the disk; fails all others if the log is out of service. */
    void completeWaiting() {
        Optional<OutOfService> outOfService = segments.outOfService();
        List<CompletableFuture<Void>> synced;
        List<CompletableFuture<Void>> lost;
        synchronized (waiting) {
            synced = waiting.takeUpTo(segments.durableOffset());
            lost = outOfService.isPresent() ? waiting.takeAll() : List.of();
        }
        synced.forEach(one -> one.complete(null));
        lost.forEach(one -> one.completeExceptionally(outOfService.orElseThrow().refusal()));
    }

    /** Requests a sync of all that is appended. Whoever takes the request ends it with {@link #sync} or {@link #syncLater}. */
    void request() {
        State before = state.getAndUpdate(now -> now == State.IDLE ? State.SYNCING : State.SYNCING_WITH_MORE_TO_COME);
        if (before == State.IDLE) {
            submit();
        }
    }

    private void submit() {
        try {
            if (journaled != null && config.syncsCommits() && journaled.hasShortTail()) {
                journaled.commits().catchUp(journaled);
            } else {
                syncLater(() -> segments.sync(view.get()));
            }
        } catch (OutOfMemoryError e) {
            notSubmitted(e);
        }
    }

    /** Runs {@link #sync} on a flush thread. */
    void syncLater(FileSystem.Change how) {
        try {
            threads.execute(() -> sync(how));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            notSubmitted(e);
        }
    }

    private void notSubmitted(Throwable failure) {
        state.set(State.IDLE);
        failWaiting(failure);
    }

    /** Runs {@code how} on this thread, and ends the request. */
    void sync(FileSystem.Change how) {
        Throwable failure = null;
        try {
            how.run();
            syncs.succeeded(() -> LOG.info("{}: what is appended can be synced again", partition));
        } catch (IOException | RuntimeException | Error e) { // or the log would never be synced again
            failure = e;
        }
        goOn();
        if (failure != null) {
            failed(failure);
        }
    }

    private void goOn() {
        if (!state.compareAndSet(State.SYNCING, State.IDLE)) {
            state.set(State.SYNCING);
            submit(); // after other logs that wait for a thread
        }
    }

    /** Fails the waiting futures instead of letting them wait for another attempt, which may succeed. */
    private void failed(Throwable failure) {
        if (segments.outOfService().isPresent() || closed) {
            return;
        }
        syncs.failed(() -> LOG.warn("{}: what was appended cannot be synced now", partition, failure));
        failWaiting(failure);
        if (config.isTimed() && timed.compareAndSet(false, true)) {
            setTimer(RETRY_MS);
        }
    }

    private void failWaiting(Throwable failure) {
        failWaiting(() -> new BrokerException(
                ErrorCode.KAFKA_STORAGE_ERROR,
                "the records of " + partition + " from offset " + segments.durableOffset()
                        + " on are written, but maybe not on the disk: " + failure.getMessage(),
                failure));
    }

    private void failWaiting(Supplier<BrokerException> failure) {
        List<CompletableFuture<Void>> all;
        synchronized (waiting) {
            all = waiting.takeAll();
        }
        all.forEach(one -> one.completeExceptionally(failure.get()));
    }

    private void setTimer(long atLeastMs) {
        try {
            FlushConfig by;
            Future<?> set;
            do {
                by = config;
                set = threads.schedule(this::onTimer, Math.max(atLeastMs, by.intervalMs()));
                timer = set;
            } while (!by.equals(config) && set.cancel(false)); // the interval was changed meanwhile
            if (closed) {
                set.cancel(false);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("{}: the last checkpoint syncs it, the broker stops", partition, e);
        }
    }

    private void onTimer() {
        timed.set(false); // first, so that a later append sets a new timer
        if (view.get().logEndOffset() > segments.durableOffset()) {
            request();
        }
    }

    /** Ends syncing and fails the waiting futures. */
    void close() {
        synchronized (waiting) {
            closed = true;
        }
        timer.cancel(false);
        failWaiting(() -> LogErrors.closed(partition));
    }
}
