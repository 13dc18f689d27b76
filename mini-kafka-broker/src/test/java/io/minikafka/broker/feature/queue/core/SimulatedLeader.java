package io.minikafka.broker.feature.queue.core;

import static io.minikafka.broker.feature.queue.core.QueueInvariants.require;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import io.minikafka.broker.feature.queue.core.QueueSimulation.World;
import io.minikafka.broker.feature.queue.core.SimulatedCoordinator.Loaded;
import io.minikafka.broker.feature.queue.core.SimulatedLog.Job;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** One load of the real {@link QueuePartition}, beside its model. Once it is deposed, it still takes acknowledgements and writes. */
final class SimulatedLeader {
    private final World world;
    private final SimulatedLog log;
    private final int epoch;
    private final List<Unconfirmed> unconfirmed = new ArrayList<>();

    private QueuePartition queue; // null before the load, and when it is dropped
    private QueueModel model;
    private QueueWrite underWay;
    private QueueModel written;
    private boolean isDropped;
    private boolean isChecked; // by a write since the faults have stopped
    private boolean wasSentWhenCalm;
    private boolean stateIsIntact = true;

    /** A response with records: the offsets in its ranges that have none are gaps. */
    record Delivery(long holder, List<Range> ranges, NavigableMap<Long, Job> jobs) {}

    private record Unconfirmed(long ticket, Job job) {}

    SimulatedLeader(World world) {
        this.world = world;
        this.log = world.log;
        this.epoch = log.epoch();
    }

    boolean isLoaded() {
        return queue != null;
    }

    boolean isDropped() {
        return isDropped;
    }

    boolean leads() {
        return isLoaded() && epoch == log.epoch();
    }

    QueuePartition queue() {
        return queue;
    }

    void drop() {
        isDropped = true;
        queue = null;
    }

    void stateWasLost() {
        stateIsIntact = false;
    }

    void load() {
        world.send(() -> call(() -> {
            Loaded loaded = world.coordinator.load(epoch, "owner " + world.random.nextLong());
            world.coordinator.whenSettled(() -> loaded(loaded));
        }));
    }

    /** Sends the write that is under way again, or the next one. */
    void write() {
        QueueWrite write = queue.write();
        if (underWay == null) {
            underWay = write;
            written = model.stored();
            wasSentWhenCalm = world.isCalm;
        }
        QueueModel stored = written;
        world.send(() -> call(() -> {
            if (world.coordinator.write(write, stored, world.fault(20))) {
                world.coordinator.whenSettled(() -> written(write));
            }
        }));
    }

    boolean wantsToWrite() {
        return underWay != null || queue.hasChanges();
    }

    /** If not, it asks with a write. */
    boolean isSureOfItsOwner() {
        if (!isChecked) {
            write();
        }
        return isChecked;
    }

    /** As a timer does: only if the partition has asked for it. */
    void wake() {
        QueueTime now = world.now();
        model.failAll(lock -> lock.endMs() <= now.steadyMs(), now);
        if (queue.nextDueMs() <= now.wallMs() || queue.nextLockEndMs() <= now.steadyMs()) {
            queue.advance(now);
        }
    }

    /** Returns null if nothing is available. */
    Delivery acquire(Claim claim) {
        OptionalLong from = queue.firstAvailable(log.endOffset(), claim.others());
        if (from.isEmpty()) {
            return null;
        }
        List<Batch> batches = log.read(from.getAsLong(), 1 + world.random.nextInt(4));
        Acquired acquired = queue.acquire(claim, from.getAsLong(), batches.iterator(), world.now());
        NavigableMap<Long, Job> jobs = new TreeMap<>();
        for (Range range : acquired.ranges()) {
            for (Job job : log.jobs.subMap(range.first(), range.last() + 1).values()) {
                world.invariants.delivered(
                        job,
                        range.deliveryCount(),
                        model,
                        stateIsIntact,
                        world.now().wallMs());
                boolean isAlone = claim.others() == Claim.Others.NONE || claim.others() == Claim.Others.EXCLUDED;
                model.lock(job, claim.holder(), isAlone, world.now());
                jobs.put(job.offset(), job);
            }
        }
        world.invariants.acquired(claim, acquired, model);
        return new Delivery(claim.holder(), acquired.ranges(), jobs);
    }

    void giveBack(Delivery delivery) {
        queue.giveBack(delivery.holder(), delivery.ranges());
        delivery.jobs().values().forEach(model::unlock);
    }

    void holdsOthers(long holder) {
        queue.holdsOthers(holder);
        model.holdsOthers(holder);
    }

    void holdersGone(LongPredicate isGone) {
        queue.holdersGone(isGone, world.now());
        model.failAll(lock -> isGone.test(lock.holder()), world.now());
    }

    /** The delivery may be of another leader, and its offsets may have other records by now. */
    void acknowledge(Delivery delivery, List<Acknowledgement> acknowledgements) {
        boolean holdsAll = true;
        boolean logHasAll = true;
        for (Acknowledgement said : acknowledgements) {
            Map<Long, Job> jobs = log.jobs.subMap(said.first(), said.last() + 1);
            logHasAll &= jobs.size() == said.last() - said.first() + 1
                    && jobs.values().stream()
                            .allMatch(job -> job.equals(delivery.jobs().get(job.offset())));
            holdsAll &=
                    jobs.values().stream().allMatch(job -> model.isFinished(job) || model.isHeldBy(job, said.holder()));
        }
        long ticket;
        try {
            ticket = queue.acknowledge(acknowledgements, world.now());
        } catch (BrokerException refused) {
            require(refused.code() == ErrorCode.INVALID_RECORD_STATE && !(holdsAll && logHasAll), "OneHolder", refused);
            return;
        }
        require(holdsAll || !leads(), "OneHolder", acknowledgements);
        for (Acknowledgement said : acknowledgements) {
            for (Job job : delivery.jobs().subMap(said.first(), said.last() + 1).values()) {
                if (model.isHeldBy(job, said.holder())) {
                    model.acknowledge(job, said, world.now());
                }
                if (said.type() == AcknowledgeType.ACCEPT || said.type() == AcknowledgeType.REJECT) {
                    unconfirmed.add(new Unconfirmed(ticket, job));
                }
            }
        }
        confirm();
    }

    /** The result comes later. Returns whether there is something to read. */
    boolean readAhead() {
        OptionalLong from = queue.readAheadFrom(log.endOffset());
        from.ifPresent(first -> {
            List<Batch> batches = log.read(first, 1 + world.random.nextInt(3));
            long end = batches.get(batches.size() - 1).last() + 1;
            List<ReadRecord> records = log.jobs.subMap(first, end).values().stream()
                    .map(job -> new ReadRecord(job.offset(), job.key(), job.dueMs()))
                    .toList();
            world.send(() -> {
                if (leads()) {
                    queue.readAhead(first, end, records, world.now());
                }
            });
        });
        return from.isPresent();
    }

    void copyDead() {
        for (DeadRun run : queue.takeDead(1 + world.random.nextInt(3))) {
            List<Job> jobs =
                    List.copyOf(log.jobs.subMap(run.first(), run.last() + 1).values());
            if (stateIsIntact) {
                jobs.forEach(job -> world.invariants.copying(job, run));
            }
            world.later(() -> {
                if (isLoaded() && world.fault(3)) {
                    queue.copyFailed(run.first(), run.last(), world.now());
                } else if (isLoaded()) {
                    queue.copied(run.first(), run.last());
                    jobs.forEach(model::finish);
                }
            });
        }
    }

    /** Up to where it would let the log delete records. */
    long finishedBefore() {
        return stateIsIntact ? queue.finishedBefore() : -1;
    }

    void check() {
        world.invariants.checkLeader(queue, model, stateIsIntact);
    }

    private void loaded(Loaded loaded) {
        if (isLoaded() || isDropped || epoch != log.epoch()) {
            return;
        }
        model = loaded.model().stored();
        long start = world.startsAtEnd ? log.endOffset() : log.startOffset();
        if (!loaded.head().position().hasBegun()) {
            log.jobs.headMap(start).values().forEach(model::finish);
        }
        queue = QueuePartition.load(loaded.head(), loaded.pages(), start, world.settings, log, world.now());
    }

    @SuppressWarnings("ReferenceEquality") // two writes without changes are equal, but only one is under way
    private void written(QueueWrite write) {
        if (isLoaded() && write == underWay) {
            underWay = null;
            isChecked = wasSentWhenCalm;
            queue.written(world.now());
            confirm();
        }
    }

    private void confirm() {
        for (Unconfirmed waiting : unconfirmed) {
            if (stateIsIntact && queue.isSettled(waiting.ticket())) {
                world.invariants.confirmed(waiting.job());
            }
        }
        unconfirmed.removeIf(waiting -> queue.isSettled(waiting.ticket()));
    }

    private void call(Runnable atCoordinator) {
        try {
            atCoordinator.run();
        } catch (BrokerException refused) {
            world.send(this::drop);
        }
    }
}
