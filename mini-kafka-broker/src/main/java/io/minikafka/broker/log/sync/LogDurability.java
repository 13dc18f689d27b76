package io.minikafka.broker.log.sync;

import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.segment.FlushConfig;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * How far the batches of one log are on the disk. It owns the log's flush policy, the fsyncs of its segments and its part in the
 * journal. The description of this package explains the offsets.
 *
 * <p>Threads: any. Only the methods that say so wait for the disk.
 */
public final class LogDurability {
    /**
     * A log that has just been recovered.
     *
     * @param progress how far it is on the disk
     * @param syncedOffset the batches before it are on the disk. It is at least the recovery point
     * @param areNamesSafe whether a power cut would bring back no file that was removed from the folder
     */
    public record Opened(
            TopicPartition partition, Path folder, FlushProgress progress, long syncedOffset, boolean areNamesSafe) {}

    private final Supplier<LogView> view;
    private final SegmentSync segments;
    private final FlushScheduler scheduler;

    /** @param view the newest view of the log; not called before {@link #start} */
    public LogDurability(
            Opened log, FlushConfig config, SyncContext context, SharedSyncs shared, Supplier<LogView> view) {
        this.view = view;
        this.segments = new SegmentSync(log, context, view);
        this.scheduler = new FlushScheduler(log.partition(), config, context.threads(), segments, view, shared);
    }

    /**
     * Lets the first sync write the batches after the stored synced offset again, so that its fsync covers them. To be called before
     * {@link #start} after any unclean stop: an fsync may have failed, and a failing disk cannot be trusted with a note of that.
     */
    public void rewriteUnsynced() {
        segments.rewriteUnsynced(view.get().logEndOffset());
    }

    /** Applies the flush policy to what recovery has found, see {@link SegmentSync#opened}. Waits for the disk. */
    public void start() throws IOException {
        segments.onSync(scheduler::completeWaiting);
        segments.opened(view.get(), scheduler.config());
        long endOffset = view.get().logEndOffset();
        if (durableOffset() < endOffset) {
            appended(endOffset);
        }
    }

    /** Lets the log use the journal, under the mark of its folder. The folder must be durable. Before the first append. */
    public void useJournal(JournalMark mark) {
        scheduler.useJournal(mark);
    }

    /** Runs {@code listener} after each sync, and when the log goes out of service. Set once, before the first append. */
    public void onSync(Runnable listener) {
        segments.onSync(() -> {
            scheduler.completeWaiting();
            listener.run();
        });
    }

    /** The segments have all records below this offset on the disk. */
    public long syncedOffset() {
        return segments.syncedOffset();
    }

    /** All records below this offset are on the disk, in the segments or in the journal. */
    public long durableOffset() {
        return segments.durableOffset();
    }

    /**
     * The records below this offset are as safe as the {@link FlushConfig} demands, so they may be committed. It is the log's
     * end, unless an append waits for its fsync.
     */
    public long storedOffset() {
        return scheduler.storedOffset();
    }

    /**
     * Completes when the records below {@code offset} are on the disk, on the thread that synced them. Fails with a
     * {@link BrokerException}: KAFKA_STORAGE_ERROR, or NOT_LEADER_OR_FOLLOWER if the log is closed first. The flush policy
     * decides when the sync begins.
     */
    public CompletableFuture<Void> whenDurable(long offset) {
        return scheduler.whenDurable(offset);
    }

    /** Like {@link #whenDurable}, but completes when {@link #storedOffset} has reached {@code offset}, the end of an append. */
    public CompletableFuture<Void> whenStored(long offset) {
        return scheduler.whenStored(offset);
    }

    /** Syncs all records that are appended, whatever the flush policy. Completes as {@link #whenDurable} does. */
    public CompletableFuture<Void> syncNow() {
        return scheduler.syncNow();
    }

    /**
     * Fsyncs the batches of {@code settled} and the names of their files, without the journal. Waits for the disk.
     *
     * @throws IOException if an fsync failed, and the log is {@link #outOfService}; or if a file could not be opened
     */
    public void syncSegments(LogView settled) throws IOException {
        segments.sync(settled);
    }

    /** The log has gone from one view to the other with these batches. Under its append lock, and before {@link #appended}. */
    public void written(LogView before, LogView after, ByteBuffer batches) {
        scheduler.written(before, after, batches);
    }

    /** The log has published the records up to {@code endOffset}. Not under its append lock. */
    public void appended(long endOffset) {
        scheduler.appended(endOffset);
    }

    /** What an append has left at {@code offset} is cut off. Under the log's append lock. */
    public void appendFailed(long offset) {
        segments.appendFailed(offset);
    }

    /** A segment was created. To be called before it is published. */
    public void folderChanged() {
        segments.folderChanged();
    }

    /** Applies a new policy. What still waits under the old one is synced now. */
    public void reconfigure(FlushConfig next) {
        scheduler.reconfigure(next);
    }

    /**
     * Has to succeed before records below {@code offset} are removed from the files, or a replay of the journal would undo that. Waits for
     * the disk if the journal may still have some.
     */
    public void leaveJournal(long offset) throws IOException {
        Optional<JournaledLog> journaled = journaled();
        if (journaled.isPresent()) {
            journaled.get().leave(offset);
        }
    }

    /** The same for all records, before the log is closed and its files are changed. Not while anybody appends. */
    public void leaveJournalForGood() throws IOException {
        Optional<JournaledLog> journaled = journaled();
        if (journaled.isPresent()) {
            journaled.get().leaveForGood();
        }
    }

    /** Empty if the log has never synced its commits, or there is no journal. */
    Optional<JournaledLog> journaled() {
        return scheduler.journaled();
    }

    /** Why the log can neither be read nor written until it is opened again; empty if it can. */
    public Optional<OutOfService> outOfService() {
        return segments.outOfService();
    }

    /**
     * Refuses a log that is {@link #outOfService}.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public void requireInService() {
        segments.requireInService();
    }

    /**
     * Takes the log out of service if {@code failure} is a failed fsync, a changed segment or an {@link UnusableLogException}. Whoever
     * changes files of the log reports its failures here, because the operating system reports a failed fsync only once. Waits for the disk.
     *
     * @return the exception to throw
     */
    public IOException reportFailure(IOException failure) {
        return segments.reportFailure(failure);
    }

    /**
     * Takes the log out of service, and fails the futures that wait for a sync. Not under its append lock.
     *
     * @param reason what happened, and what to do before a restart
     */
    public void takeOutOfService(String reason) {
        segments.takeOutOfService(reason, false);
    }

    /** Like {@link #takeOutOfService}, for a log whose files could not be recovered. A follower tries that again. */
    public void failedToOpen(String reason) {
        segments.takeOutOfService(reason, true);
    }

    /** Requests no further sync, and fails the futures that wait for one. */
    public void stop() {
        scheduler.close();
    }

    /** Stops. From now on missing files are no failure, because the folder of a closed log may be renamed. */
    public void close() {
        segments.close();
        stop();
    }
}
