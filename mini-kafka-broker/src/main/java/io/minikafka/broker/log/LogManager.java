package io.minikafka.broker.log;

import io.minikafka.broker.log.journal.JournalMark;
import io.minikafka.broker.log.loss.Loss;
import io.minikafka.broker.log.loss.ReportedLosses;
import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.recovery.EmptyLogGuard;
import io.minikafka.broker.log.recovery.JournalRecovery;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.recovery.LogCheckpoints;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.log.sync.JournalConfig;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.log.sync.SharedSyncs;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, truncates and deletes the logs of a data folder. Its {@link Checkpointer} flushes them.
 *
 * <p>Threads: any. Methods that wait for the disk,
 * such as {@link #checkpoint}, belong on the storage thread, or on the thread that starts or stops the broker.
 */
public final class LogManager {
    private static final Logger LOG = LoggerFactory.getLogger(LogManager.class);

    private final DataFolder folder;
    private final LogContext context;
    private final LogFolders folders;
    private final OpenLogs logs;
    private final SharedSyncs syncs;
    private final Checkpointer checkpointer;
    private final JournalRecovery replay;
    private final Set<TopicPartition> truncated = ConcurrentHashMap.newKeySet(); // since the start
    private final Set<TopicPartition> prepared = new HashSet<>(); // only for the thread that creates logs
    private final Set<TopicPartition> troubled = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> unknown = ConcurrentHashMap.newKeySet();
    private final CleanerOffsets cleanerOffsets;
    private final ReportedLosses losses;
    private final boolean wasInCluster; // before this start
    private final Optional<EmptyLogGuard> guard;

    private LogManager(DataFolder folder, LogContext context, JournalConfig journal, Optional<EmptyLogGuard> guard) {
        this.guard = guard;
        this.folder = folder;
        this.wasInCluster = folder.isInCluster();
        this.cleanerOffsets = CleanerOffsets.load(folder);
        this.syncs = new SharedSyncs(folder, context.forSyncs(), journal);
        this.folders = new LogFolders(folder, context.storage());
        this.logs = new OpenLogs(folder);
        this.replay = new JournalRecovery(folder, context.clock());
        this.losses = new ReportedLosses(folder, context.clock(), context.storage());
        this.checkpointer = new Checkpointer(logs, syncs, losses, context);
        this.context = context.with(checkpointer::storeSoon, cleanerOffsets, syncs);
    }

    /** Replays the journal, but opens no log yet. Folders that an earlier broker had to delete are deleted on the storage thread. */
    public static LogManager open(DataFolder folder, LogContext context) {
        return open(folder, context, JournalConfig.NONE, Optional.empty());
    }

    public static LogManager open(
            DataFolder folder, LogContext context, JournalConfig journal, Optional<EmptyLogGuard> guard) {
        LogManager manager = new LogManager(folder, context, journal, guard);
        manager.folders.deleteLeftovers();
        manager.replay.run(manager.folders::partitions);
        return manager;
    }

    /** The partitions that have a folder, whether their log is open or not. */
    public Set<TopicPartition> onDisk() {
        return folders.partitions();
    }

    /** Whether a broker of a cluster has stopped cleanly and found no recovery point, so that no log can show that it is complete. */
    public boolean hasLostRecoveryPoints() {
        return logs.hasLostRecoveryPoints();
    }

    /** See {@link PartitionFolders#ignoresCase}. Waits for the disk. */
    public boolean ignoresCase() {
        return PartitionFolders.ignoresCase(folder);
    }

    public ReportedLosses losses() {
        return losses;
    }

    /**
     * The partitions that have been damaged, offline or without a log since the start. Whoever causes that adds them, so that heartbeats
     * and repairs need not look at the others. They stay until they are deleted.
     */
    public Set<TopicPartition> troubled() {
        return troubled;
    }

    public Optional<PartitionLog> log(TopicPartition partition) {
        return logs.find(partition);
    }

    /**
     * Prepares {@link #createLog} for many partitions, with as many fsyncs as for one. If that fails, {@code createLog} does it for
     * each alone. Both are for one thread, the metadata thread.
     *
     * @param topicIds the ids of their topics
     */
    public void prepare(Map<TopicPartition, String> topicIds) {
        prepared.clear();
        if (topicIds.size() > 1) {
            try {
                topicIds.keySet().forEach(this::deleteLog);
                folders.note(topicIds);
                folders.create(topicIds.keySet());
                prepared.addAll(topicIds.keySet());
            } catch (BrokerException e) {
                LOG.warn("{} new partitions are created one by one: {}", topicIds.size(), e.getMessage());
            }
        }
    }

    /**
     * Creates the log of a new partition. A folder that exists is put away as by {@link #deleteLog}.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public PartitionLog createLog(TopicPartition partition, LogSpec spec) {
        if (!prepared.remove(partition)) {
            deleteLog(partition);
        }
        return openLog(partition, spec);
    }

    /**
     * Opens the log of a partition, or creates it. Returns the log if it is already open. Only one thread at a time may
     * open the same partition. If the folder names another topic id, it is put away first.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public PartitionLog openLog(TopicPartition partition, LogSpec spec) {
        return openLog(partition, spec, folders.listing(partition));
    }

    private PartitionLog openLog(TopicPartition partition, LogSpec spec, FolderListing listing) {
        Optional<PartitionLog> open = log(partition);
        return open.isPresent() ? open.get() : openAnew(partition, spec, listing);
    }

    private PartitionLog openAnew(TopicPartition partition, LogSpec spec, FolderListing listing) {
        boolean claimed = folders.exists(partition, listing) && isClaimed(partition, spec.topicId(), listing);
        if (!claimed) {
            folders.create(partition);
            listing.invalidate();
        }
        folders.adopt(partition);
        replay.requireReplayed(partition);
        JournalMark mark = markOf(partition, listing, spec.topicId(), !claimed);
        FlushProgress stored = replay.progress(partition, logs.progress(partition));
        boolean isAsStopped = folder.stoppedCleanly() && !truncated.contains(partition);
        LastStop crash =
                logs.isAfterPowerCut() && !truncated.contains(partition) ? LastStop.POWER_CUT : LastStop.UNCLEAN;
        LastStop lastStop = isAsStopped ? LastStop.CLEAN : replay.afterCrash(partition, crash);
        PartitionLog log = open(partition, listing, spec.config(), lastStop, stored, spec.replicated());
        if (!claimed) {
            forgetEarlierLog(partition);
            try {
                folders.claim(partition, spec.topicId());
            } catch (BrokerException e) {
                log.close();
                throw e;
            }
        }
        log.durability().useJournal(mark);
        if (!spec.replicated() && log.durability().outOfService().isEmpty()) {
            losses.add(partition, log.lossesAtOpen());
        }
        opened(log, stored);
        // Without a checkpoint, what a power cut leaves counts as damage, and deleteMovedLogs does not know the folder.
        boolean isFirst = spec.config().flush().syncsEachCommit() && !logs.hasStoredRecoveryPoints();
        if (!claimed && (isFirst || folder.isInCluster())) {
            checkpointer.storeSoon();
        }
        return log;
    }

    /** A folder that takes the place of an earlier one of its topic must not get the entries of that. */
    private JournalMark markOf(TopicPartition partition, FolderListing listing, String topicId, boolean mayBeNew) {
        try {
            Optional<JournalMark> stored = JournalMark.stored(listing);
            JournalMark initial = JournalMark.initial(listing.folder(), topicId);
            if (stored.isEmpty() && mayBeNew && (replay.keepsFiles() || syncs.mayHaveEntries(initial))) {
                return JournalMark.renew(folder.files(), listing.folder());
            }
            return stored.orElse(initial);
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + listing.folder(), e);
        }
    }

    private PartitionLog open(
            TopicPartition partition,
            FolderListing listing,
            LogConfig config,
            LastStop lastStop,
            FlushProgress progress,
            boolean replicated) {
        losses.load(partition, listing);
        LogCheckpoints checkpoints =
                new LogCheckpoints(progress, cleanerOffsets.gapsUpTo(partition), replicated, Optional.empty());
        return new LogLoader(partition, listing, config, context).open(lastStop, checkpoints);
    }

    private PartitionLog opened(PartitionLog log, FlushProgress stored) {
        TopicPartition partition = log.partition();
        boolean mayChange = log.durability().outOfService().isEmpty(); // otherwise the next start needs what is known
        if (mayChange && log.flusher.progress().isBehind(stored)) {
            lowerRecoveryPoint(log);
        }
        logs.add(log);
        if (mayChange && log.logEndOffset() < cleanerOffsets.cleanedUpTo(partition)) {
            cleanerOffsets.put(partition, log.logEndOffset());
        }
        return log;
    }

    /** The next start must not trust what is appended in the place of lost records. */
    private void lowerRecoveryPoint(PartitionLog log) {
        logs.withdraw(log.partition(), log.flusher.progress());
        if (!logs.storeRecoveryPoints()) {
            log.close();
            throw LogErrors.storageError("opening " + log.partition() + " in " + log.folder(), notStored());
        }
    }

    private static IOException notStored() {
        return new IOException("the recovery points cannot be written");
    }

    /** Whether the folder names this topic's id. One with another id is put away. */
    private boolean isClaimed(TopicPartition partition, String topicId, FolderListing listing) {
        Optional<String> written = folders.topicId(partition, listing);
        Optional<String> owner = written.or(() -> folders.notedTopicId(partition));
        if (owner.isPresent() && !owner.get().equals(topicId)) {
            LOG.info("{} has the topic id {}, not {}", folders.of(partition), owner.get(), topicId);
            folders.disown(partition); // the id may be damaged, so its records are kept as a stray
            deleteLog(partition);
            return false;
        }
        return written.isPresent();
    }

    /**
     * Removes the batches of a follower that have {@code offset} or a later one, because its leader has others. Returns the log to
     * use from now on. The old one is closed, unless there was nothing to remove. Not while anybody appends.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR; then the log may be closed, and {@link #openLog} returns what is left
     */
    public PartitionLog cutTo(TopicPartition partition, long offset) {
        PartitionLog log = log(partition).orElseThrow();
        if (offset >= log.logEndOffset()) {
            log.epochs().removeUnused();
            return log;
        }
        return change(log, offset, cut -> cut.cutTo(offset));
    }

    /** The same for all batches. The log goes on at {@code offset}, after a record of {@code epochBefore}, which may be -1. */
    public PartitionLog restartAt(TopicPartition partition, long offset, int epochBefore) {
        return change(log(partition).orElseThrow(), 0, cut -> {
            cut.restartAt(offset, epochBefore);
            return 0;
        });
    }

    /**
     * As {@link #restartAt} offset 0, but the batches are kept in a stray folder, unless they are the unfinished copy after such a call.
     */
    public PartitionLog setAside(TopicPartition partition, String topicId, CopyGoal goal) {
        PartitionLog log = log(partition).orElseThrow();
        return change(log, 0, cut -> {
            if (goal.followsUnfinishedCopy(log)) {
                cut.restartAt(0, RecordBatch.NO_LEADER_EPOCH);
            } else {
                log.close();
                folders.replace(partition, topicId);
            }
            goal.store(folder.files(), log.folder());
            return 0;
        });
    }

    /** Closes a follower's log and recovers it, as a start after a crash would. The result may be out of service. */
    public PartitionLog reopen(PartitionLog log, LogSpec spec) {
        leaveJournal(log);
        logs.withdraw(log.partition(), log.flusher.progress());
        truncated.add(log.partition());
        log.close();
        return openAtStart(log.partition(), spec);
    }

    /**
     * Keeps the folder of a follower's log as a stray, without reading or changing its files. Returns an empty log.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR; then the log is closed, and this call has to be repeated
     */
    public PartitionLog replaceWithEmpty(PartitionLog log, LogSpec spec) {
        TopicPartition partition = log.partition();
        forget(partition);
        cleanerOffsets.remove(Set.of(partition));
        try {
            if (!logs.storeRecoveryPoints()) {
                throw notStored();
            }
            if (folders.exists(partition)) {
                folders.replace(partition, spec.topicId());
            }
        } catch (IOException e) {
            throw LogErrors.storageError("setting " + log.folder() + " aside", e);
        }
        return openLog(partition, spec);
    }

    /** Makes a repaired segment part of a follower's log, and returns the log to use from now on. Fails as {@link #cutTo} does. */
    public PartitionLog install(RepairedSegment segment) {
        PartitionLog log = segment.log();
        checkpointer.flush(log); // or recovery would set aside what follows other damage in the synced batches
        return change(log, Long.MAX_VALUE, cut -> {
            log.stop(); // first, so that no compaction stores its offset any more
            cleanerOffsets.makeDirtyFrom(log.partition(), segment.baseOffset());
            segment.moveIn();
            return Long.MAX_VALUE;
        });
    }

    /** Returns the offset up to which the log is as it was. */
    private interface Change {
        long run(LogCut cut) throws IOException;
    }

    private PartitionLog change(PartitionLog log, long keptUpTo, Change change) {
        TopicPartition partition = log.partition();
        leaveJournal(log);
        FlushProgress kept = log.flusher.progress().upTo(keptUpTo);
        logs.withdraw(partition, kept);
        truncated.add(partition);
        try {
            // A start must not trust what will be appended in the place of removed records.
            if (!logs.storeRecoveryPoints()) {
                throw notStored();
            }
            long unchangedUpTo = change.run(new LogCut(log));
            FlushProgress left = kept.upTo(unchangedUpTo);
            FolderListing listing = folders.listing(partition);
            Optional<JournalMark> mark =
                    folders.topicId(partition, listing).map(id -> markOf(partition, listing, id, false));
            PartitionLog next = open(partition, listing, log.config(), LastStop.UNCLEAN, left, true);
            mark.ifPresent(next.durability()::useJournal);
            return opened(next, kept);
        } catch (IOException e) {
            throw LogErrors.storageError("truncating " + partition + " in " + log.folder(), e);
        } finally {
            log.close();
        }
    }

    /** The log stays open if this fails: one that is opened again would not know of its entries. */
    private void leaveJournal(PartitionLog log) {
        replay.requireReplayed(log.partition());
        try {
            log.durability().leaveJournalForGood();
        } catch (IOException e) {
            throw LogErrors.storageError("truncating " + log.partition() + " in " + log.folder(), e);
        }
    }

    /** Removes the recovery point of a deleted log with the same name: it does not apply to the new one. */
    private void forgetEarlierLog(TopicPartition partition) {
        if (logs.hasStoredRecoveryPoint(partition) && logs.progress(partition).recoveryPoint() == 0) {
            logs.storeRecoveryPoints();
        }
    }

    /** Opens the logs at a start, several at a time. One that cannot be opened is {@link LogDurability#outOfService}. */
    public Map<TopicPartition, PartitionLog> openLogs(Map<TopicPartition, LogSpec> specs) {
        if (specs.isEmpty()) { // a new broker needs no threads for them
            return Map.of();
        }
        try {
            return LogOpener.open(specs, !folder.stoppedCleanly(), this::openAtStart);
        } catch (RuntimeException e) {
            closeAll();
            throw e;
        }
    }

    private PartitionLog openAtStart(TopicPartition partition, LogSpec spec) {
        FolderListing listing = folders.listing(partition);
        long syncedOffset = logs.progress(partition).syncedOffset();
        try {
            if (!folder.isInCluster() && !folders.exists(partition, listing) && syncedOffset == 0) {
                createMissingFolder(partition, listing);
            }
            Optional<String> refusal = guard.filter(it -> !spec.replicated())
                    .flatMap(it -> it.check(
                            partition,
                            syncedOffset,
                            listing,
                            () -> folders.mayBelongTo(partition, spec.topicId(), listing)));
            return refusal.isPresent()
                    ? outOfService(partition, spec, refusal.get())
                    : openLog(partition, spec, listing);
        } catch (BrokerException e) {
            return outOfService(partition, spec, e.getMessage() + "; repair that");
        } catch (RuntimeException e) {
            LOG.error("{}: recovery has failed", partition, e);
            return outOfService(partition, spec, "opening " + folders.of(partition) + ": " + e + "; repair that");
        }
    }

    /** A power cut may take the folder of a topic that was just being created. */
    private void createMissingFolder(TopicPartition partition, FolderListing listing) {
        folders.create(partition);
        if (!folder.stoppedCleanly() && !logs.hasStoredRecoveryPoint(partition)) {
            LOG.info("{}: {} had not reached the disk, and is created again", partition, listing.folder());
            return;
        }
        LOG.warn("{}: {} was missing, so it begins at offset 0", partition, listing.folder());
        try {
            UnannouncedLosses.in(folder.files(), listing, context.clock().millis())
                    .add(Loss.Kind.DIRECTORY, 0, Loss.UNKNOWN);
        } catch (IOException e) {
            throw LogErrors.storageError("creating " + listing.folder(), e);
        }
        listing.invalidate();
    }

    private PartitionLog outOfService(TopicPartition partition, LogSpec spec, String failure) {
        losses.load(partition, folders.listing(partition));
        LogCheckpoints known = LogCheckpoints.failed(logs.progress(partition), failure);
        return opened(
                new LogLoader(
                                partition,
                                new FolderListing(context.files(), folders.of(partition)),
                                spec.config(),
                                context)
                        .open(LastStop.UNCLEAN, known),
                known.progress());
    }

    /**
     * Handles the folders of partitions that the metadata does not give to this broker. A folder is deleted only if this broker
     * has had its log open as a member of its cluster: then the cluster has deleted or moved the partition meanwhile.
     */
    public void deleteMovedLogs(Set<TopicPartition> assigned) {
        for (TopicPartition partition : onDisk()) {
            if (assigned.contains(partition)) {
                continue;
            }
            if (wasInCluster && logs.hasStoredRecoveryPoint(partition)) {
                LOG.info("{} was deleted, or has moved to other brokers, while this one did not run", partition);
                folders.adopt(partition);
                deleteQuietly(partition);
            } else {
                LOG.warn("{} belongs to no partition of this broker, and is left as it is", folders.of(partition));
                forget(partition); // or a later start in a cluster would take it for a moved one
                unknown.add(partition);
            }
        }
    }

    /** The folders that the start has left as they are, unless a partition has taken their name since. */
    public List<TopicPartition> unknownFolders() {
        return unknown.stream().sorted().toList();
    }

    /**
     * Deletes those of these partitions' folders that have the given topic id. No power cut brings their names back afterwards.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public void finishDeletions(Map<TopicPartition, String> topicIds) {
        topicIds.forEach((partition, topicId) -> {
            if (folders.exists(partition)
                    && folders.owner(partition, folders.listing(partition)).equals(Optional.of(topicId))) {
                folders.adopt(partition);
                deleteLog(partition);
            }
        });
        folders.storeNames();
    }

    /** Deletes many logs quietly, with as many fsyncs as for one. */
    public void deleteAll(List<TopicPartition> partitions) {
        cleanerOffsets.remove(Set.copyOf(partitions));
        partitions.forEach(this::deleteQuietly);
    }

    /** The same as {@link #deleteLog}, but a failure is only logged. */
    public void deleteQuietly(TopicPartition partition) {
        troubled.remove(partition);
        try {
            deleteLog(partition);
        } catch (BrokerException e) {
            LOG.warn("The folder of the deleted partition {} could not be removed", partition, e);
        }
    }

    /**
     * Renames the folder of a partition at once, and deletes it later. If it has records and this process has never taken it for
     * the log of the partition, it is only renamed.
     *
     * @throws BrokerException KAFKA_STORAGE_ERROR
     */
    public void deleteLog(TopicPartition partition) {
        forget(partition);
        unknown.remove(partition);
        losses.forget(partition);
        cleanerOffsets.remove(Set.of(partition));
        folders.remove(partition);
        if (logs.hasStoredRecoveryPoint(partition)) {
            checkpointer.storeSoon(); // after a power cut, a new topic of this name would seem to have lost the records
        }
    }

    private void forget(TopicPartition partition) {
        Optional<PartitionLog> log = logs.remove(partition);
        truncated.remove(partition);
        log.ifPresent(PartitionLog::close);
        log.map(PartitionLog::durability).ifPresent(syncs::deleted);
        replay.deleted(partition);
    }

    /** Runs a {@link Checkpointer#full} checkpoint, and returns whether everything was flushed. */
    public boolean checkpoint() {
        folders.deleteAgain();
        return checkpointer.full();
    }

    /** Runs a {@link Checkpointer#periodic} checkpoint, or its first step. */
    public void periodicCheckpoint() {
        folders.deleteAgain();
        checkpointer.periodic();
    }

    /**
     * Flushes and closes all logs, and writes the clean-shutdown mark, so that the next start can trust them. If a
     * flush fails, or something is appended after it, there is no mark, and the next start checks the logs.
     */
    public void closeCleanly() {
        folders.deleteAgain();
        boolean complete = checkpointer.last();
        closeAll();
        complete &= syncs.removeJournal();
        complete &= replay.isComplete();
        // A log that could not be opened after a truncation is not flushed.
        complete &= truncated.stream().allMatch(partition -> log(partition).isPresent());
        if (complete && openLogs().stream().allMatch(log -> log.recoveryPoint() >= log.logEndOffset())) {
            try {
                folder.markClean();
            } catch (IOException e) {
                LOG.warn("{} could not be marked as cleanly closed: {}", folder.path(), e.toString());
            }
        }
    }

    /** Closes the logs without a flush: the next start has to check them. */
    public void closeAll() {
        openLogs().forEach(PartitionLog::close);
        syncs.close();
    }

    /** Whether the log is open, and its records before {@code offset} are compacted or deleted. May wait for the disk. */
    public boolean isCompactedUpTo(TopicPartition partition, long offset) {
        return log(partition)
                .filter(log -> offset <= log.logEndOffset())
                .filter(log -> offset <= Math.max(log.logStartOffset(), cleanerOffsets.cleanedUpTo(partition)))
                .isPresent();
    }

    public CleanerOffsets cleanerOffsets() {
        return cleanerOffsets;
    }

    public List<PartitionLog> openLogs() {
        return logs.all();
    }

    /** See {@link io.minikafka.broker.storage.FileSystem#isRoomScarce}. */
    public boolean isRoomScarce() {
        return folder.files().isRoomScarce();
    }
}
