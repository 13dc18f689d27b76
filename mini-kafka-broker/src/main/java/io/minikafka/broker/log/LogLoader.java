package io.minikafka.broker.log;

import io.minikafka.broker.log.loss.UnannouncedLosses;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.recovery.DerivedState;
import io.minikafka.broker.log.recovery.LastStop;
import io.minikafka.broker.log.recovery.LogCheckpoints;
import io.minikafka.broker.log.recovery.LogRecovery;
import io.minikafka.broker.log.recovery.MissingOffsets;
import io.minikafka.broker.log.recovery.StartMark;
import io.minikafka.broker.log.recovery.UnconfirmedStart;
import io.minikafka.broker.log.segment.LogConfig;
import io.minikafka.broker.log.segment.LogErrors;
import io.minikafka.broker.log.segment.OffsetIndex;
import io.minikafka.broker.log.segment.RetentionConfig;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.log.segment.SegmentAppender;
import io.minikafka.broker.log.segment.SegmentEntries;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.log.segment.SegmentSwap;
import io.minikafka.broker.log.segment.TimeIndex;
import io.minikafka.broker.log.segment.TransactionIndex;
import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.log.sync.LogDurability;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.storage.FolderListing;
import io.minikafka.broker.storage.PartitionMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.RecordBatch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the folder of a partition. It deletes files that are not part of the log, makes sure that each segment has its
 * indexes, and lets {@link LogRecovery} check what a crash may have damaged.
 *
 * <p>Threads: one.
 */
final class LogLoader {
    private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

    private final TopicPartition partition;
    private final FolderListing listing;
    private final Path folder;
    private final LogConfig config;
    private final LogContext context;
    private final FileSystem files;
    private final LogProducers producers;
    private final MissingOffsets missing;
    private final List<Path> broughtBack = new ArrayList<>(); // marks of segments that are in the log again
    private long newestSnapshot;
    private boolean isAfterCrash;
    private boolean isAfterPowerCut; // in a log that acknowledges only what is synced
    private boolean maySnapshotBeAhead; // without a loss, because it is written before the batches are synced
    private Optional<Damage> unconfirmed = Optional.empty();

    LogLoader(TopicPartition partition, FolderListing listing, LogConfig config, LogContext context) {
        this.partition = partition;
        this.listing = listing;
        this.folder = listing.folder();
        this.config = config;
        this.context = context;
        this.files = context.files();
        this.producers = new LogProducers(partition, folder, context);
        this.missing = new MissingOffsets(partition, files, context.clock().millis());
    }

    /** Creates an empty log if there is none. Throws a {@code BrokerException} with KAFKA_STORAGE_ERROR. */
    PartitionLog open(LastStop lastStop, LogCheckpoints checkpoints) {
        try {
            Set<Path> found = checkpoints.failure().isPresent() ? Set.of() : listing.paths();
            OpenedLog opened = load(lastStop, checkpoints);
            boolean isNew = found.isEmpty() || found.equals(Set.of(folder.resolve(PartitionMetadata.FILE)));
            boolean isAsSynced = (lastStop == LastStop.CLEAN || lastStop.isReplayed())
                    && config.flush().syncsCommits()
                    && hasSameFiles(found);
            boolean isReplayed = isAsSynced && lastStop.isReplayed();
            LogDurability.Opened onDisk = new LogDurability.Opened(
                    partition,
                    folder,
                    opened.progress(),
                    isReplayed ? opened.endOffset() : opened.recoveryPoint(),
                    isNew || isAsSynced);
            PartitionLog log = new PartitionLog(config, context, opened, missing, onDisk);
            opened.outOfService().ifPresent(log.durability()::failedToOpen);
            unconfirmed.ifPresent(log.damage()::presumeMissing);
            try {
                if (lastStop != LastStop.CLEAN && !isReplayed) {
                    log.durability().rewriteUnsynced();
                }
                log.start(checkpoints, listing);
            } catch (IOException e) {
                log.close();
                throw e;
            }
            return log;
        } catch (IOException e) {
            throw LogErrors.storageError("opening " + partition + " in " + folder, e);
        }
    }

    /** A folder that cannot be listed now counts as changed, and its sync reports what is wrong. */
    private boolean hasSameFiles(Set<Path> before) {
        try {
            return new FolderListing(files, folder).paths().equals(before);
        } catch (IOException e) {
            return false;
        }
    }

    private OpenedLog load(LastStop lastStop, LogCheckpoints checkpoints) throws IOException {
        if (checkpoints.failure().isPresent()) {
            return withoutFiles(checkpoints.progress(), checkpoints.failure());
        }
        isAfterCrash = lastStop != LastStop.CLEAN;
        isAfterPowerCut = lastStop == LastStop.POWER_CUT && config.flush().syncsEachCommit();
        maySnapshotBeAhead = isAfterPowerCut
                || (lastStop == LastStop.REPLAYED_AFTER_POWER_CUT
                        && config.flush().syncsEachCommit());
        if (listing.paths().isEmpty()) {
            files.createFolders(folder);
        }
        SegmentSwap.recover(files, listing, partition);
        UnconfirmedStart.removePlaceholder(files, listing);
        boolean needsMark =
                checkpoints.replicated() && StartMark.find(listing.paths()).isEmpty();
        List<Segment> segments = new ArrayList<>();
        try {
            long startOffset = LogStart.load(files, listing, partition, checkpoints);
            checkStart(startOffset, checkpoints);
            findSegments(segments, checkpoints);
            removeBefore(startOffset, segments);
            if (segments.isEmpty()) {
                segments.add(Segment.create(files, folder, startOffset, config));
            }
            long trustedUpTo = lastStop == LastStop.CLEAN ? Long.MAX_VALUE : checkpoints.recoveryPoint();
            LeaderEpochs epochs = loadEpochs(segments, trustedUpTo);
            UnannouncedLosses losses =
                    UnannouncedLosses.in(files, listing, context.clock().millis());
            LogRecovery.Result result = new LogRecovery(
                            partition, segments, new State(epochs, producers), config, files, context.clock())
                    .run(lastStop, checkpoints, losses);
            OpenedLog found = OpenedLog.recovered(segments, result, producers, epochs, losses.all());
            reportLostEnd(found, checkpoints);
            boolean isLost =
                    found.endOffset() < startOffset && found.outOfService().isEmpty();
            OpenedLog opened = isLost ? beginAnew(startOffset, found) : found.startingAt(startOffset);
            if (needsMark
                    && startOffset < opened.startOffset()
                    && opened.outOfService().isEmpty()) {
                unconfirmed = Optional.of(new Damage(startOffset, opened.startOffset(), Damage.Kind.MISSING));
                opened = opened.withFirst(
                        UnconfirmedStart.createPlaceholder(files, segments.get(0), startOffset, config));
            }
            long unchangedUpTo = lastStop == LastStop.CLEAN ? opened.endOffset() : opened.recoveryPoint();
            producers.load(opened, listing, Math.min(unchangedUpTo, firstBroughtBack()), config);
            forgetBroughtBack();
            return opened;
        } catch (IOException | RuntimeException e) {
            segments.forEach(Segment::release);
            producers.states().close();
            throw e;
        }
    }

    /** A snapshot may show a loss that the recovery point does not. A follower has such snapshots after each truncation. */
    private void reportLostEnd(OpenedLog found, LogCheckpoints checkpoints) {
        if (found.endOffset() < newestSnapshot
                && !maySnapshotBeAhead
                && found.losses().isEmpty()
                && !checkpoints.replicated()
                && found.outOfService().isEmpty()) {
            LOG.warn(
                    "{}: the log ends at offset {}, although it had been written up to {}",
                    partition,
                    found.endOffset(),
                    newestSnapshot);
        }
    }

    /** An empty log at the recovery point, so that the checkpoint keeps that for the next start. */
    private OpenedLog withoutFiles(FlushProgress progress, Optional<String> failure) {
        long recoveryPoint = progress.recoveryPoint();
        Segment none = new Segment(files, folder, recoveryPoint, config.indexIntervalBytes(), SegmentEntries.NONE);
        producers.loadNone(recoveryPoint);
        return new OpenedLog(
                List.of(none),
                new SegmentAppender(none, config, context.clock().millis()),
                recoveryPoint,
                producers,
                new LeaderEpochs(),
                progress,
                0,
                List.of(),
                failure);
    }

    /** No snapshot of the producers after this offset knows of what was brought back. */
    private long firstBroughtBack() {
        return broughtBack.isEmpty()
                ? Long.MAX_VALUE
                : SegmentFiles.baseOffset(broughtBack.get(0), SegmentFiles.SET_ASIDE_MARK)
                        .orElseThrow();
    }

    private void forgetBroughtBack() throws IOException {
        if (!broughtBack.isEmpty()) {
            files.syncFolder(folder); // first the snapshots must be gone
            for (Path mark : broughtBack) {
                files.delete(mark);
            }
        }
    }

    private void checkStart(long startOffset, LogCheckpoints checkpoints) throws IOException {
        if (!checkpoints.replicated()) {
            if (!isAfterPowerCut || checkpoints.progress().syncedOffset() > 0) { // or their names were never synced
                missing.reportFirst(listing.paths(), startOffset);
            }
        } else if (missing.keepStart(listing.paths(), startOffset, config)) {
            listing.invalidate();
        }
    }

    /** The {@link StartMark} stays if it decides the start, or is right. Otherwise it is deleted as a temporary file. */
    private void findSegments(List<Segment> segments, LogCheckpoints checkpoints) throws IOException {
        Set<Path> paths = listing.paths();
        long firstOffset = paths.stream()
                .flatMapToLong(path -> SegmentFiles.baseOffset(path, SegmentFiles.LOG).stream())
                .findFirst()
                .orElse(0);
        boolean keepsMark = checkpoints.replicated()
                || listing.has(LogStart.FILE)
                || StartMark.find(paths).orElse(0) == firstOffset;
        List<Path> logs = new ArrayList<>();
        for (Path path : paths) {
            if (keepsMark && StartMark.offsetOf(path).isPresent()) {
                continue;
            }
            String name = path.getFileName().toString();
            if ((name.endsWith(".tmp") && !EpochsFile.isChecksum(path)) || name.endsWith(".deleted")) {
                files.delete(path);
            } else if (name.equals(
                    "out-of-service")) { // earlier releases needed this marker to rewrite the end of the log
                files.delete(path);
            } else if (SegmentFiles.baseOffset(path, SegmentFiles.LOG).isPresent()) {
                logs.add(path);
            } else if (SegmentFiles.baseOffset(path, SegmentFiles.SNAPSHOT).isPresent()) {
                newestSnapshot =
                        SegmentFiles.baseOffset(path, SegmentFiles.SNAPSHOT).getAsLong();
                producers.found(newestSnapshot);
            } else if (SegmentFiles.baseOffset(path, SegmentFiles.SET_ASIDE_MARK)
                    .isPresent()) {
                if (!isOrphan(path, SegmentFiles.SET_ASIDE_MARK, paths)) {
                    broughtBack.add(path);
                }
            } else if (SegmentFiles.baseOffset(path, SegmentFiles.SET_ASIDE).isPresent()
                    || SegmentFiles.baseOffset(path, SegmentFiles.DAMAGED).isPresent()) {
                deleteIfOld(path);
            } else if (isOrphan(path, SegmentFiles.INDEX, paths)
                    || isOrphan(path, SegmentFiles.TIME_INDEX, paths)
                    || isOrphan(path, SegmentFiles.TRANSACTION_INDEX, paths)) {
                LOG.warn("{}: {} belongs to no segment and is removed", partition, name);
                files.delete(path);
            }
        }
        for (int i = 0; i < logs.size(); i++) {
            long baseOffset =
                    SegmentFiles.baseOffset(logs.get(i), SegmentFiles.LOG).orElseThrow();
            long bytes = files.size(logs.get(i));
            if (bytes > Integer.MAX_VALUE) {
                throw new IOException(logs.get(i) + " has " + bytes + " bytes, a segment has at most 2 GiB");
            }
            boolean first = segments.isEmpty(); // the first segment says where the log begins
            if (bytes == 0 && !first && i < logs.size() - 1) {
                LOG.warn("{}: the empty segment {} is removed", partition, baseOffset);
                SegmentFiles.delete(files, folder, baseOffset);
            } else {
                int aborted = abortedEntries(baseOffset, paths);
                segments.add(openSegment(baseOffset, (int) bytes, aborted));
            }
        }
    }

    /** What recovery has kept stays as long as the records of the log. */
    private void deleteIfOld(Path kept) throws IOException {
        long retentionMs = config.retention().retentionMs();
        long ageMs = context.ageClock().millis() - context.clock().newestMs(-1, files.lastModifiedMs(kept));
        if (retentionMs != RetentionConfig.UNLIMITED && ageMs > retentionMs) {
            LOG.info("{}: {} is deleted, because it is older than retention.ms", partition, kept.getFileName());
            files.delete(kept);
        }
    }

    private boolean isOrphan(Path path, String suffix, Set<Path> all) {
        OptionalLong baseOffset = SegmentFiles.baseOffset(path, suffix);
        return baseOffset.isPresent()
                && !all.contains(SegmentFiles.path(folder, baseOffset.getAsLong(), SegmentFiles.LOG));
    }

    /** The number of entries in the transaction index. Cuts off a part of one that a crash has left. */
    private int abortedEntries(long baseOffset, Set<Path> paths) throws IOException {
        Path path = SegmentFiles.path(folder, baseOffset, SegmentFiles.TRANSACTION_INDEX);
        if (!paths.contains(path)) {
            return 0;
        }
        long bytes = files.size(path);
        int entries = (int) (bytes / TransactionIndex.ENTRY_BYTES);
        if (bytes % TransactionIndex.ENTRY_BYTES != 0) {
            try (FileChannel channel = files.open(path, StandardOpenOption.WRITE)) {
                channel.truncate((long) entries * TransactionIndex.ENTRY_BYTES);
            }
        }
        return entries;
    }

    /** Opens no file, to keep the start fast. It only checks that the indexes exist and have a possible size. */
    private Segment openSegment(long baseOffset, int bytes, int aborted) throws IOException {
        int most = bytes / RecordBatch.HEADER_BYTES + 1;
        int entries = entries(baseOffset, SegmentFiles.INDEX, OffsetIndex.ENTRY_BYTES, most);
        int timeEntries = entries(baseOffset, SegmentFiles.TIME_INDEX, TimeIndex.ENTRY_BYTES, most);
        boolean usable = entries >= 0 && timeEntries >= 0;
        Segment segment = new Segment(
                files,
                folder,
                baseOffset,
                config.indexIntervalBytes(),
                new SegmentEntries(usable ? entries : 0, usable ? timeEntries : 0, aborted));
        segment.seal(bytes);
        if (!usable) {
            segment.offsetIndex().file().create();
            segment.timeIndex().file().create();
            segment.reportBrokenIndex("a file is missing or has an impossible size");
        }
        return segment;
    }

    private int entries(long baseOffset, String suffix, int entryBytes, int most) throws IOException {
        Path path = SegmentFiles.path(folder, baseOffset, suffix);
        if (!listing.paths().contains(path)) {
            return -1;
        }
        long bytes = files.size(path);
        return bytes % entryBytes != 0 || bytes / entryBytes > most ? -1 : (int) (bytes / entryBytes);
    }

    /** Deletes the segments before the log's start that an earlier broker had not yet deleted. */
    private void removeBefore(long startOffset, List<Segment> segments) throws IOException {
        while (segments.size() > 1 && segments.get(1).baseOffset() <= startOffset) {
            Segment oldest = segments.remove(0);
            oldest.release();
            SegmentFiles.delete(files, folder, oldest.baseOffset());
        }
    }

    /**
     * The log ends before its start offset, so no record is left. It begins again at the start offset, because no
     * offset may be used twice.
     */
    private OpenedLog beginAnew(long startOffset, OpenedLog lost) throws IOException {
        LOG.warn("{}: the log ends at {}, although it begins at {}", partition, lost.endOffset(), startOffset);
        for (Segment segment : lost.segments()) {
            segment.release();
            SegmentFiles.delete(files, folder, segment.baseOffset());
        }
        lost.segments().clear();
        LeaderEpochs epochs = storedEpochs();
        epochs.truncate(startOffset);
        lost.segments().add(Segment.create(files, folder, startOffset, config));
        long nowMs = context.clock().millis();
        return new OpenedLog(
                lost.segments(),
                new SegmentAppender(lost.segments().get(0), config, nowMs),
                startOffset,
                lost.producers(),
                epochs,
                new FlushProgress(startOffset, startOffset),
                lost.recoveredBytes(),
                lost.losses(),
                lost.outOfService());
    }

    private LeaderEpochs loadEpochs(List<Segment> segments, long trustedUpTo) throws IOException {
        LeaderEpochs stored = storedEpochs();
        return stored.entries().isEmpty() ? LeaderEpochs.read(segments, trustedUpTo) : stored;
    }

    private LeaderEpochs storedEpochs() {
        try {
            return LeaderEpochs.load(files, listing);
        } catch (IOException | NumberFormatException e) {
            String file = LeaderEpochs.FILE;
            if (isAfterCrash && e instanceof NoSuchFileException) {
                LOG.info("{}: the checksum of {} had not reached the disk, so it is written again", partition, file);
            } else {
                LOG.warn("{}: {} cannot be read and is written again: {}", partition, file, e.toString());
            }
            return new LeaderEpochs();
        }
    }

    private record State(LeaderEpochs epochs, LogProducers producers) implements DerivedState {
        @Override
        public int latestEpoch() {
            return epochs.latest();
        }

        @Override
        public int epochAt(long offset) {
            return epochs.epochAt(offset);
        }

        @Override
        public void truncateEpochs(long endOffset) {
            epochs.truncate(endOffset);
        }

        @Override
        public void readFrom(long offset) {
            producers.readFrom(offset);
        }

        @Override
        public void recovered(RecordBatch header, long nowMs) {
            epochs.appended(header.partitionLeaderEpoch(), header.baseOffset());
            producers.recovered(header, nowMs);
        }
    }
}
