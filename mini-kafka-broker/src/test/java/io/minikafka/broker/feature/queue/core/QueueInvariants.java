package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.QueueModel.Entry;
import io.minikafka.broker.feature.queue.core.QueueModel.Status;
import io.minikafka.broker.feature.queue.core.SimulatedLog.Job;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What queues promise, checked against the model and against what the coordinator has settled. */
final class QueueInvariants {
    private final QueueSettings settings;
    private final SimulatedLog log;
    private final SimulatedCoordinator coordinator;
    private final Set<Job> confirmed = new HashSet<>();
    private final Map<Job, Integer> deliveryCounts = new HashMap<>();
    private List<Object> lastChecked = List.of(); // most events change nothing that is stored

    QueueInvariants(QueueSettings settings, SimulatedLog log, SimulatedCoordinator coordinator) {
        this.settings = settings;
        this.log = log;
        this.coordinator = coordinator;
    }

    static void require(boolean holds, String invariant, Object about) {
        if (!holds) {
            throw new AssertionError(invariant + ": " + about);
        }
    }

    /** Records may come again after the stored state itself is lost. */
    void stateWasLost() {
        confirmed.removeIf(job -> coordinator.settledModel().of(job).status() == Status.OPEN);
        deliveryCounts.clear();
    }

    /** {@code model} is that of the leader, before the delivery. */
    void delivered(Job job, int deliveryCount, QueueModel model, boolean stateIsIntact, long wallMs) {
        QueueModel settled = stateIsIntact ? coordinator.settledModel() : model;
        require(!model.isHeld(job), "OneHolder", job);
        require(!confirmed.contains(job) && model.of(job).status() == Status.OPEN, "ConfirmedStaysFinished", job);
        require(deliveryCount == model.of(job).failures() + 1, "FailuresNeverFall", job);
        require(deliveryCount == settled.of(job).failures() + 1, "FailuresNeverFall", job);
        require(wallMs >= model.of(job).dueMs(), "NeverEarly", job);
        if (stateIsIntact) {
            require(deliveryCount >= deliveryCounts.getOrDefault(job, 0), "FailuresNeverFall", job);
            deliveryCounts.put(job, deliveryCount);
        }
        if (settings.ordered() && job.key() != ReadRecord.NO_KEY) {
            for (Job earlier : log.jobs.headMap(job.offset()).values()) {
                require(earlier.key() != job.key() || settled.isFinished(earlier), "KeyOrder", job);
            }
        }
    }

    void acquired(Claim claim, Acquired acquired, QueueModel model) {
        boolean hasLast =
                acquired.ranges().stream().anyMatch(range -> range.deliveryCount() >= settings.deliveryLimit());
        require(hasLast == acquired.alone(), "LastDeliveryComesAlone", acquired);
        require(!hasLast || (acquired.records() == 1 && claim.emptyHanded()), "LastDeliveryComesAlone", acquired);
        require(
                acquired.ranges().stream()
                        .allMatch(range -> (range.deliveryCount() > settings.deliveryLimit())
                                == (claim.others() == Claim.Others.EXCLUDED)),
                "SuspectsGoToReservedWorkers",
                acquired);
        require(claim.wholeBatches() || acquired.records() <= claim.maxRecords(), "WithinBounds", acquired);
        require(model.held(log::has) <= settings.maxLocks(), "WithinBounds", acquired);
    }

    /** Of an accept or a reject. */
    void confirmed(Job job) {
        if (log.has(job)) {
            require(coordinator.settledModel().of(job).status() != Status.OPEN, "ConfirmedStaysFinished", job);
            confirmed.add(job);
        }
    }

    void copying(Job job, DeadRun run) {
        Entry settled = coordinator.settledModel().of(job);
        require(settled.status() == Status.DEAD && settled.failures() == run.deliveryCount(), "CopiesOnlyDead", job);
    }

    void deleting(long before) {
        for (Job job : log.jobs.headMap(before).values()) {
            require(coordinator.settledModel().isFinished(job), "DeletesOnlyFinished", job);
        }
    }

    /** The leader must still know every record that the model has as unfinished. */
    void checkLeader(QueuePartition queue, QueueModel model, boolean stateIsIntact) {
        QueueCounts counts = queue.counts(log.endOffset());
        long waiting = counts.delayed() + counts.backingOff() + counts.behindKey() + counts.dead();
        long unfinished = 0;
        for (Job job : log.jobs.values()) {
            if (!model.isFinished(job)) {
                require(counts.oldest() <= job.offset(), "NothingIsLost", job);
                unfinished++;
            }
        }
        require(counts.ready() + counts.held() + waiting >= unfinished, "NothingIsLost", counts);
        require(counts.held() + waiting <= settings.maxLocks() + settings.maxWaiting(), "WithinBounds", counts);
        Position settled = coordinator.settledState().head().position();
        require(!stateIsIntact || !queue.hasBegun() || settled.hasBegun(), "NothingIsLost", "the start is not stored");
    }

    void checkStored(long wallMs) {
        StoredQueue stored = coordinator.settledState();
        List<Object> inputs =
                List.of(stored, log.epoch(), log.startOffset(), log.endOffset(), log.jobs.size(), confirmed.size());
        if (inputs.equals(lastChecked)) {
            return;
        }
        lastChecked = inputs;
        Position position = stored.head().position();
        require(!stored.isDamaged(), "ReplayEqualsSettled", stored.pages());
        require(position.unfinished() <= settings.maxLocks() + settings.maxWaiting(), "WithinBounds", position);
        if (!position.hasBegun()) {
            return;
        }
        Map<Long, Entry> entries = entriesOf(stored);
        require(
                position.start() == entries.keySet().stream().reduce(position.next(), Math::min),
                "StartIsExact",
                position);
        long next = Math.min(position.next(), log.endOfEpoch(position.epoch()));
        long lag = 0;
        for (Job job : log.jobs.values()) {
            Entry unread = new Entry(Status.OPEN, 0, settings.delays() ? job.dueMs() : 0);
            Entry is = job.offset() >= next ? unread : entries.getOrDefault(job.offset(), Entry.FINISHED);
            Entry should = coordinator.settledModel().of(job);
            require(is.status() != Status.FINISHED || should.status() != Status.DEAD, "CopiedBeforeFinished", job);
            require(is.status() != Status.FINISHED || should.status() != Status.OPEN, "NothingIsLost", job);
            require(is.status() != Status.OPEN || !confirmed.contains(job), "ConfirmedStaysFinished", job);
            require(is.status() == should.status() && is.failures() == should.failures(), "ReplayEqualsSettled", job);
            require(Math.max(is.dueMs(), wallMs) == Math.max(should.dueMs(), wallMs), "ReplayEqualsSettled", job);
            lag += should.status() == Status.FINISHED ? 0 : 1;
        }
        if (next == position.next()) { // offsets without a record count until a leader has passed them
            long firstNew = Math.max(next, log.startOffset());
            lag += log.endOffset() - firstNew - log.jobs.tailMap(firstNew).size();
            lag += entries.keySet().stream()
                    .filter(at -> at >= log.startOffset() && !log.jobs.containsKey(at))
                    .count();
            require(stored.lag(log.startOffset(), log.endOffset()) == lag, "LagIsExact", position);
        }
    }

    void checkEnd(QueuePartition queue) {
        log.jobs.values().forEach(job -> require(coordinator.settledModel().isFinished(job), "NothingHangs", job));
        require(
                queue.finishedBefore() == log.endOffset() && queue.isIdle(),
                "NothingHangs",
                queue.counts(log.endOffset()));
        require(coordinator.settledState().lag(log.startOffset(), log.endOffset()) == 0, "LagIsExact", "at the end");
        require(coordinator.settledState().pages().isEmpty(), "WithinBounds", "pages are left");
    }

    private static Map<Long, Entry> entriesOf(StoredQueue stored) {
        Map<Long, Entry> entries = new HashMap<>();
        for (Page page : stored.pages()) {
            for (Run run : page.runs()) {
                for (long offset = run.first(); offset <= run.last(); offset++) {
                    entries.put(offset, new Entry(Status.OPEN, run.failures(), run.dueMs()));
                }
            }
            for (DeadRun run : page.dead()) {
                for (long offset = run.first(); offset <= run.last(); offset++) {
                    entries.put(offset, new Entry(Status.DEAD, run.deliveryCount(), 0));
                }
            }
        }
        return entries;
    }
}
