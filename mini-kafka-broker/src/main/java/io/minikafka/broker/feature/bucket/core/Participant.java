package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.core.LocalBroker.Kind;
import io.minikafka.broker.feature.bucket.core.LocalBroker.LedPartition;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One broker's part in the rounds: it notes the snapshot offsets of the partitions that it leads, and uploads their records.
 *
 * <p>Threads: one at a time. A step blocks until it is done.
 */
public final class Participant {
    private final LocalBroker broker;
    private final OwnerFile owner;
    private final Follower follower;
    private final Uploader uploader;
    private Catalog catalog; // null before the first FOLLOW
    private Round round; // null between rounds
    private Set<PartitionId> tiered = Set.of(); // those of the catalog that have remote segments

    /** What this broker has noted so far. */
    private static final class Round {
        final PointId point;
        final Catalog catalog;
        final Map<PartitionId, NotedStart> starts = new HashMap<>();
        final List<Snapshot> snapshots = new ArrayList<>();
        final Map<PartitionId, String> unsaved = new HashMap<>();
        final Map<PartitionId, PinnedLog> logs = new HashMap<>();
        LocalBroker.Hold hold = () -> false;

        Round(PointId point, Catalog catalog) {
            this.point = point;
            this.catalog = catalog;
        }

        /** The snapshots are sorted only after the hold, which has to be short. */
        Map<PartitionId, Snapshot> byPartition() {
            Map<PartitionId, Snapshot> sorted = new TreeMap<>();
            snapshots.forEach(snapshot -> sorted.put(snapshot.partition().id(), snapshot));
            return sorted;
        }
    }

    public Participant(LocalBroker broker, OwnerFile owner, Follower follower, Uploader uploader) {
        this.broker = broker;
        this.owner = owner;
        this.follower = follower;
        this.uploader = uploader;
    }

    public StepResult take(Step step) {
        return switch (step.kind()) {
            case TAGS -> StepResult.ofTags(owner.tags());
            case REBUILD, REBUILD_WITH_LOSS -> agreeToRebuild(step);
            case FOLLOW -> follow(step);
            case HOLD -> hold(step.point());
            case NOTE_OFFSETS -> note(current(step), Kind.OFFSETS);
            case NOTE_RECORDS -> note(current(step), Kind.RECORDS);
            case RELEASE -> release(current(step));
            case UPLOAD -> upload(current(step), step);
            case CLAIM -> claim(current(step));
            case CANCEL -> cancel(step.point());
        };
    }

    /** Ends the round with this id if its driver has not asked for the upload, so that the pinned segments can be deleted. */
    public void abandon(PointId point) {
        if (round != null && !round.logs.isEmpty()) {
            cancel(point);
        }
    }

    private StepResult cancel(PointId point) {
        if (round != null && round.point.equals(point)) {
            round.hold.release();
            round.logs.values().forEach(PinnedLog::close);
            round = null;
        }
        return StepResult.DONE;
    }

    private StepResult follow(Step step) {
        long number = step.point().number();
        requireTieredRecords(step.isFull() ? 0 : number, number);
        if (number == 0 && !step.isFull() && owner.hasChain()) {
            throw Failures.damaged(
                    "the bucket is empty, although broker " + broker.id() + " has saved to it before. Nothing is"
                            + " uploaded until its objects are back; check that its volume is mounted. To begin a new backup there, run "
                            + ChainRepair.COMMAND);
        }
        if (number == 0 || step.isFull()) {
            owner.leaveChain();
        } else {
            requireDeletions(number);
        }
        Catalog next = step.isFull() ? follower.set(Catalog.emptyAfter(step.point())) : follower.follow(step.point());
        noteDeletions(next);
        noteTieredPartitions(next);
        catalog = next;
        // A broker that has missed the round needs the tag to sweep, and to continue without the others.
        if (number > 0 && !step.isFull()) {
            owner.follow(step.point().tag());
        }
        return StepResult.DONE;
    }

    private StepResult agreeToRebuild(Step step) {
        long number = step.point().number();
        if (step.kind() == Step.Kind.REBUILD) {
            requireTieredRecords(number - 1, number - 1);
            requireDeletions(number - 1);
        }
        if (number < owner.tieredSince()) {
            owner.storeTieredSince(number);
        }
        if (number < owner.lastDeletion()) {
            owner.storeLastDeletion(number);
        }
        owner.follow(step.point().tag());
        return StepResult.DONE;
    }

    /** A restore point that does not know the remote segments of a tiered partition would let it begin with its local log. */
    private void requireTieredRecords(long known, long newest) {
        if (known < owner.tieredSince() && broker.hasTieredTopics()) {
            throw Failures.damaged("the bucket " + (newest == 0 ? "is empty" : "has missing or damaged restore points")
                    + ", but tiered topics keep their old records there. Nothing is uploaded or deleted until its objects"
                    + " are back; check bucket.url"
                    + (newest < owner.tieredSince() ? ", which had " + ObjectKeys.point(owner.tieredSince()) : "")
                    + ". If their remote segments are intact, " + ChainRepair.COMMAND
                    + " keeps them. To give those records up, set remote.storage.enable=false and"
                    + " remote.log.delete.on.disable=true on all tiered topics");
        }
    }

    /** A bucket that has lost its newest restore points looks whole, but may still name records that they have deleted. */
    private void requireDeletions(long newest) {
        if (newest < owner.lastDeletion() && broker.hasTieredTopics()) {
            throw Failures.damaged("the bucket has lost " + ObjectKeys.point(owner.lastDeletion())
                    + ", which has deleted tiered records. " + ChainRepair.REMEDY);
        }
    }

    /** A leader stores this before it confirms a deletion to its client. */
    private void noteDeletions(Catalog next) {
        boolean deletes = tiered.stream()
                .filter(id -> next.range(id).isTiered())
                .anyMatch(id -> next.range(id).startOffset() > catalog.range(id).startOffset());
        if (deletes || next.head().number() < owner.lastDeletion()) {
            owner.storeLastDeletion(next.head().number());
        }
    }

    /** Each running broker stores this before any leader deletes local segments of a further partition. */
    private void noteTieredPartitions(Catalog next) {
        Set<PartitionId> now = next.tieredPartitions();
        if (!tiered.containsAll(now)) {
            owner.storeTieredSince(next.head().number());
        } else if (now.isEmpty() && owner.tieredSince() > 0) {
            owner.storeTieredSince(0);
        }
        tiered = now;
    }

    private StepResult hold(PointId point) {
        if (round != null) {
            cancel(round.point);
        }
        if (catalog == null || catalog.head().number() + 1 != point.number()) {
            throw Failures.repeat("broker " + broker.id() + " has followed another driver");
        }
        round = new Round(point, catalog);
        broker.ledPartitions().forEach(partition -> round.starts.put(partition.id(), partition.start()));
        uploader.noteTiering(point, round.starts);
        round.hold = broker.holdTransactions();
        return StepResult.DONE;
    }

    private Round current(Step step) {
        if (round == null || !round.point.equals(step.point())) {
            throw Failures.repeat("broker " + broker.id() + " has restarted, or has begun another round");
        }
        return round;
    }

    /** Lists the partitions again, because a transaction may have committed records in one that is newer than the round. */
    private StepResult note(Round now, Kind kind) {
        for (LedPartition partition : broker.ledPartitions()) {
            if (partition.kind() == kind) {
                try {
                    long end = partition.highWatermark();
                    NotedStart start = now.starts.computeIfAbsent(partition.id(), id -> unnoted(partition));
                    now.snapshots.add(new Snapshot(partition, start, partition.stableOffset(end), end));
                } catch (BrokerException e) {
                    now.unsaved.put(partition.id(), e.getMessage());
                }
            }
        }
        return StepResult.DONE;
    }

    /** A partition that is newer than the round keeps the start that the bucket has. */
    private static NotedStart unnoted(LedPartition partition) {
        return new NotedStart(0, 0, partition.start().isTiered());
    }

    private StepResult release(Round now) {
        if (!now.hold.release()) {
            throw Failures.repeat(
                    "the transaction coordinator of broker " + broker.id() + " could not wait any longer");
        }
        note(now, Kind.SCHEMAS);
        Map<PartitionId, Integer> epochs = new HashMap<>();
        Map<PartitionId, Long> starts = new HashMap<>();
        now.byPartition().forEach((id, snapshot) -> {
            now.logs.put(id, snapshot.partition().pin());
            epochs.put(id, snapshot.partition().leaderEpoch());
            snapshot.start().firstNeeded(now.catalog.range(id)).ifPresent(start -> starts.put(id, start));
        });
        return new StepResult(
                Set.of(),
                broker.metadataVersion(),
                epochs,
                starts,
                Map.copyOf(now.unsaved),
                List.of(),
                List.of(),
                Set.of(),
                broker.unreadableSegments());
    }

    private StepResult upload(Round now, Step step) {
        try {
            return uploader.upload(
                    step, now.catalog, List.copyOf(now.byPartition().values()), now.logs);
        } finally {
            now.logs.values().forEach(PinnedLog::close);
            now.logs.clear();
        }
    }

    private StepResult claim(Round now) {
        owner.claim(now.catalog.head().id().tag(), now.point.tag());
        return cancel(now.point);
    }
}
