package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.core.Continuation.Verdict;
import io.minikafka.broker.feature.bucket.core.PartitionUpload.UploadRound;
import io.minikafka.common.error.BrokerException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Uploads the new records of all partitions that a broker leads, and describes the changes for the driver.
 *
 * <p>Threads: that of the participant.
 */
public final class Uploader {
    private final Bucket bucket;
    private final Executor requests;
    private final OwnerFile owner;
    private final BackupLimits limits;
    private final Identity self;

    /** For each partition, the last comparison that has found no difference. It saves reads of idle partitions. */
    private final Map<PartitionId, Comparison> compared = new HashMap<>();

    /** The cleaner's thread takes these. */
    private final Map<PartitionId, RetentionLimit> retentionLimits = new ConcurrentHashMap<>();

    /** For each partition, the tag of the round since which all rounds have found it tiered. */
    private final Map<PartitionId, Long> tieredSinceTags = new HashMap<>();

    private record RetentionLimit(int leaderEpoch, long offset) {}

    private final Map<PartitionId, DamagedTail> damagedTails = new HashMap<>();

    private record DamagedTail(long source, long segmentEnd, long foundMs, String message) {}

    /** Has the saved range too, because a restore point of an earlier leader may appear after the comparison. */
    private record Comparison(long source, SavedRange saved) {}

    /**
     * Who uploads.
     *
     * @param process random for each start of the broker
     * @param steadyMs a clock that never steps
     */
    public record Identity(int broker, long process, LongSupplier steadyMs, InstantSource clock) {}

    /** The results of one round so far. */
    private static final class Report {
        final Map<PartitionId, String> unsaved = new HashMap<>();
        final List<PartitionChange> changes = new ArrayList<>();
        final Set<PartitionId> cutBack = new HashSet<>();
        final List<CompletableFuture<Void>> syncs = new ArrayList<>();
    }

    public Uploader(Bucket bucket, Executor requests, OwnerFile owner, BackupLimits limits, Identity self) {
        this.bucket = bucket;
        this.requests = requests;
        this.owner = owner;
        this.limits = limits;
        this.self = self;
    }

    /**
     * On any thread: returns the offset before which the leader may delete local segments of a tiered partition. Each limit is returned
     * once, and then 0 until the next round, so that local retention stops when the rounds fail.
     */
    public long takeRetentionLimit(PartitionId partition, int leaderEpoch) {
        RetentionLimit limit = retentionLimits.remove(partition);
        return limit != null && limit.leaderEpoch == leaderEpoch ? limit.offset : 0;
    }

    /**
     * A round that finds a partition not tiered may write its restore point after tiering is on again. So local retention waits for a
     * later restore point, which has another source.
     */
    void noteTiering(PointId round, Map<PartitionId, NotedStart> starts) {
        tieredSinceTags.keySet().retainAll(starts.keySet());
        starts.forEach((id, start) -> {
            if (start.isTiered()) {
                tieredSinceTags.putIfAbsent(id, round.tag());
            } else {
                tieredSinceTags.remove(id);
            }
        });
        retentionLimits.keySet().retainAll(tieredSinceTags.keySet());
    }

    /** Closes each log as soon as it is read, and removes it from {@code logs}. */
    StepResult upload(Step step, Catalog catalog, List<Snapshot> snapshots, Map<PartitionId, PinnedLog> logs) {
        long deadlineMs = self.steadyMs.getAsLong() + limits.uploadMs();
        UploadRound round = new UploadRound(
                step,
                new Uploads(bucket, requests, step.point(), self, limits.objectBytes()),
                limits,
                () -> self.steadyMs.getAsLong() >= deadlineMs);
        compared.keySet().retainAll(logs.keySet());
        damagedTails.keySet().retainAll(logs.keySet());
        retentionLimits.keySet().retainAll(logs.keySet());
        // A backlog begins at another partition in each round, so that a busy one cannot starve the others.
        List<Snapshot> order = new ArrayList<>(snapshots);
        Collections.rotate(order, (int) step.point().tag());
        Report report = new Report();
        for (Snapshot snapshot : order) {
            PartitionId id = snapshot.partition().id();
            try (PinnedLog log = logs.remove(id)) {
                upload(round, snapshot, log, catalog.partition(id), report);
            }
        }
        List<StoredObject> tailObjects = round.uploads().finish();
        report.syncs.forEach(Failures::await);
        return new StepResult(
                Set.of(),
                0,
                Map.of(),
                Map.of(),
                report.unsaved,
                report.changes,
                tailObjects,
                report.cutBack,
                List.of());
    }

    private void upload(UploadRound round, Snapshot snapshot, PinnedLog log, SavedPartition saved, Report report) {
        PartitionId id = snapshot.partition().id();
        long source = sourceOf(snapshot, log);
        Comparison comparison = new Comparison(source, saved.range());
        boolean isCompared = saved.range().source() == source || comparison.equals(compared.get(id));
        boolean isResaved = round.step().resave().contains(id);
        renewLimit(snapshot, saved, source, isResaved);
        long localStart = Math.max(snapshot.start().localOffset(), log.firstOffset());
        OptionalLong remoteStart = snapshot.start().remoteStart(saved, localStart);
        if (remoteStart.isPresent() && localStart > saved.range().segmentEnd()) {
            report.unsaved.put(id, gap(snapshot, saved));
            return;
        }
        Optional<Continuation> found = continuation(snapshot, log, saved, isCompared, report);
        if (found.isEmpty()) {
            return;
        }
        boolean continues = found.get().verdict() == Verdict.CONTINUES && !isResaved;
        // The remote segments of a tiered partition must not end earlier, because a replica may begin at their end.
        boolean isPatched =
                isResaved && snapshot.start().isTiered() && saved.range().isTiered();
        SavedPartition kept =
                isResaved && !isPatched ? SavedPartition.EMPTY : found.get().kept();
        if (remoteStart.isPresent() && kept.range().segmentEnd() < localStart) {
            Optional<SavedPartition> old = isCompared
                    ? Optional.of(saved.before(localStart))
                    : CommonSegments.before(bucket, id, saved, log, localStart);
            Optional<String> overlap = isCompared ? Optional.empty() : overlap(snapshot, saved, log, localStart);
            if (old.isEmpty() || overlap.isPresent()) {
                report.cutBack.remove(id);
                report.unsaved.put(id, overlap.orElseGet(() -> otherHistory(localStart)));
                return;
            }
            kept = old.get(); // no log can replace these records
        }
        PartitionUpload upload = new PartitionUpload(round, snapshot, log, kept);
        if (isPatched) {
            Inventory listed = Inventory.of(bucket, id);
            upload.replaceMissing(object -> round.step().damaged().contains(object.key())
                    || listed.damageOf(object).isPresent());
        }
        SavedPartition next = upload.run(remoteStart.orElse(snapshot.start().localOffset()), source, !isCompared);
        damageOf(id, upload, next.range()).ifPresent(why -> report.unsaved.put(id, why));
        if (differs(saved, next) || !upload.tails().isEmpty() || !continues) {
            report.changes.add(PartitionChange.between(id, saved, next, upload.tails()));
            report.syncs.add(log.whenDurable(next.range().endOffset()));
        } else if (upload.damage().isEmpty()) {
            compared.put(id, comparison);
        }
    }

    /** A restore point of this very leader proves that the remote segments have the records of this log. */
    private void renewLimit(Snapshot snapshot, SavedPartition saved, long source, boolean isResaved) {
        LocalBroker.LedPartition led = snapshot.partition();
        if (snapshot.start().isTiered()
                && saved.hasTieredRecordsFrom(0)
                && saved.range().source() == source
                && !isResaved) {
            retentionLimits.put(
                    led.id(),
                    new RetentionLimit(led.leaderEpoch(), saved.range().segmentEnd()));
        } else {
            retentionLimits.remove(led.id());
        }
    }

    /** Only a full round reads a saved tail again. Its damage is remembered, or every second round would try to be full. */
    private Optional<String> damageOf(PartitionId id, PartitionUpload upload, SavedRange now) {
        long nowMs = self.steadyMs.getAsLong();
        if (upload.hasDamageInSavedTail()) {
            damagedTails.put(
                    id,
                    new DamagedTail(
                            now.source(),
                            now.segmentEnd(),
                            nowMs,
                            upload.damage().orElseThrow()));
        }
        return upload.damage()
                .or(() -> Optional.ofNullable(damagedTails.get(id))
                        .filter(tail -> tail.source == now.source()
                                && tail.segmentEnd == now.segmentEnd()
                                && nowMs - tail.foundMs < limits.historyMs())
                        .map(DamagedTail::message));
    }

    /** Returns why the log cannot continue other records at its start. A deletion may have ended inside a batch, which would overlap them. */
    private static Optional<String> overlap(Snapshot snapshot, SavedPartition saved, PinnedLog log, long start) {
        try {
            ByteBuffer first = start < log.endOffset() ? log.read(start, log.endOffset(), 1) : ByteBuffer.allocate(0);
            return first.hasRemaining()
                            && Batches.check(first, start, log.endOffset()).firstOffset() < start
                    ? Optional.of(gap(snapshot, saved))
                    : Optional.empty();
        } catch (BrokerException e) {
            return Optional.of(Failures.messageUnlessRepeatable(e));
        }
    }

    private static String otherHistory(long localStart) {
        return "its remote segments end with records that an unclean election has dropped, or with a lost object that may have such"
                + " records, and its local log begins after them."
                + " To continue, delete its records before " + localStart + " with \"mini-kafka topics trim\"";
    }

    /** Describes a local log that does not continue the remote segments, although this leader has deleted nothing on purpose. */
    private static String gap(Snapshot snapshot, SavedPartition saved) {
        if (!snapshot.start().equals(snapshot.partition().start())) {
            throw Failures.repeat(snapshot.partition().name() + " has deleted records during the round");
        }
        long localStart = snapshot.start().localOffset();
        return "its remote segments end at offset " + saved.range().segmentEnd() + " and its local log begins at "
                + localStart + ", as after an interrupted deletion. If the newest restore point was lost, "
                + ChainRepair.COMMAND
                + " looks for the offsets between. Otherwise delete its records before "
                + localStart + " with \"mini-kafka topics trim\"";
    }

    /** Returns empty if the bucket keeps the partition as it is. */
    private Optional<Continuation> continuation(
            Snapshot snapshot, PinnedLog log, SavedPartition saved, boolean isCompared, Report report) {
        LocalBroker.LedPartition partition = snapshot.partition();
        Continuation found;
        try {
            found = Continuation.of(saved, log, snapshot.start().localOffset(), isCompared);
        } catch (BrokerException e) {
            report.unsaved.put(partition.id(), Failures.messageUnlessRepeatable(e));
            return Optional.empty();
        }
        if (found.verdict() == Verdict.CAME_BACK_EMPTY && !owner.acceptsLoss(partition.name())) {
            partition.withhold();
            report.unsaved.put(partition.id(), "its log has lost all records, which the bucket still has");
            return Optional.empty();
        }
        if (found.verdict() == Verdict.CAME_BACK_EMPTY || found.verdict() == Verdict.CUT_BACK) {
            report.cutBack.add(partition.id());
        } else if (owner.acceptsLoss(partition.name())) {
            owner.forgetLoss(partition.name());
        }
        SavedRange range = saved.range();
        if (found.verdict() == Verdict.CUT_BACK
                && snapshot.start().isTiered()
                && saved.hasTieredRecordsFrom(0)
                && partition.leaderEpoch() > range.lastEpoch()
                && log.endOfEpoch(range.lastEpoch()).orElse(-1) < range.endOffset()) {
            return Optional.of(
                    new Continuation(Verdict.CUT_BACK, CommonSegments.of(bucket, partition.id(), saved, log)));
        }
        return Optional.of(found);
    }

    private long sourceOf(Snapshot snapshot, PinnedLog log) {
        long odd = 0x9E3779B97F4A7C15L;
        return (self.process + snapshot.partition().leaderEpoch()) * odd
                + log.cleanedUpTo()
                + tieredSinceTags.getOrDefault(snapshot.partition().id(), 0L);
    }

    private static boolean differs(SavedPartition before, SavedPartition after) {
        SavedRange old = before.range();
        SavedRange now = after.range();
        return old.startOffset() != now.startOffset()
                || old.segmentEnd() != now.segmentEnd()
                || old.endOffset() != now.endOffset()
                || old.isBehind() != now.isBehind()
                || old.isTiered() != now.isTiered()
                || (after.hasTieredRecordsFrom(0) && old.source() != now.source())
                || !before.segments().equals(after.segments())
                || !before.staged().equals(after.staged());
    }
}
