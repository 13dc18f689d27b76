package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Acknowledgement;
import io.minikafka.broker.feature.queue.core.Acquired;
import io.minikafka.broker.feature.queue.core.Claim;
import io.minikafka.broker.feature.queue.core.QueuePartition;
import io.minikafka.broker.feature.queue.core.QueueSettings;
import io.minikafka.broker.feature.queue.core.QueueTime;
import io.minikafka.broker.feature.queue.group.QueueStore;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.config.ShareSettings;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * One group's queue of one partition, from its load until it is dropped with its locks. It feeds a {@link QueuePartition} with
 * events, and then does the work that results: write, serve waiting fetches, read ahead, copy dead records, set timers.
 *
 * <p>Threads: that of the queues; any thread may call {@link #changed}.
 */
final class LeaderQueue {
    private static final long UNLOAD_AFTER_MS = TimeUnit.MINUTES.toMillis(5);

    /**
     * How often an idle queue checks with the coordinator that it still owns the stored state. The check frees the memory of a
     * deleted group, and gives a new coordinator the counts.
     */
    private static final long IDLE_CHECK_MS = 5_000;

    /** The estimated heap size of this object and its helpers. */
    private static final int OWN_BYTES = 1_000;

    final Partition partition;
    final TopicIdPartition id;
    final LeaderLog log;
    final QueueReports reports = new QueueReports();
    final UnsettledCopies copies;
    long askedMs;

    private final LeaderGroup group;
    private final Set<QueueFetch> fetches = new LinkedHashSet<>(); // that wait, in the order of arrival
    private final List<Awaited> awaited = new ArrayList<>();
    private final ReadAhead readAhead;
    private final DeadLetters deadLetters;
    private final QueueTimers timers;
    private final AtomicBoolean isChanged = new AtomicBoolean();
    private final Runnable onAppend = this::appended;
    private volatile boolean isListening; // set by the owner, and cleared by the appending thread
    private QueuePartition state; // null while it loads, and when it is dropped
    private boolean isDropped;
    private long checkedStamp; // of the last load or write that has succeeded
    private long checkedMs;
    private long bytes;
    private long backlogBytes;
    private long waitsAt = -1; // the open transaction that the queue had reached at the last tick
    private boolean isHeldUp; // whether it was the same at the tick before
    long heldUpMs; // for how long it has been the same

    /**
     * An element of a request that waits for the coordinator.
     *
     * @param unapplied acknowledgements that wait for the load
     */
    private record Awaited(Confirmation request, int index, List<Acknowledgement> unapplied, long ticket, long stamp) {}

    LeaderQueue(LeaderGroup group, LeaderLog log, UnsettledCopies copies) {
        this.group = group;
        this.partition = log.partition();
        this.id = log.id();
        this.log = log;
        this.copies = copies;
        this.readAhead = new ReadAhead(group, this);
        this.deadLetters = new DeadLetters(group, this);
        this.timers = new QueueTimers(group.thread, this::react);
    }

    void load(FirstOffset first, String host) {
        count(OWN_BYTES, 0);
        copies.whenNoneInFlight().thenRun(new QueueLoader(group, this, first, host)::load);
    }

    void loaded(QueueStore.Loaded stored, long startIfNew, long stamp) {
        if (!isDropped) {
            QueueTime now = group.thread.now();
            state = QueuePartition.load(stored.head(), stored.pages(), startIfNew, settings(), log, now);
            copies.loaded(state);
            checkedStamp = stamp;
            checkedMs = now.steadyMs();
            checkOwner(); // for the fetches that have arrived during the load
            List<Awaited> early = List.copyOf(awaited);
            awaited.clear();
            early.forEach(one -> acknowledge(one.unapplied, one.request, one.index));
            react();
        }
    }

    private QueueSettings settings() {
        ShareSettings now = group.settings();
        return new QueueSettings(
                now.lockMs(),
                now.deliveryLimit(),
                now.backoffMs(),
                now.delayEnabled(),
                now.orderedByKey(),
                now.deadLetterTopic()
                        .map(topic -> !topic.equals(id.partition.topic()))
                        .orElse(now.hasAutomaticDeadLetters()),
                now.renewEnabled(),
                now.maxLocks(),
                now.maxWaiting());
    }

    void configure() {
        update(state -> state.configure(settings(), group.thread.now()));
    }

    /** Applies an event, unless the queue is not loaded. */
    void update(Consumer<QueuePartition> event) {
        if (state != null) {
            limitMemory();
            event.accept(state);
            count();
            changed();
        }
    }

    void giveBack(Worker worker, List<Acquired.Range> ranges) {
        update(state -> state.giveBack(worker.holder(), ranges));
    }

    void leave(Worker worker) {
        update(state -> state.holdersGone(holder -> holder == worker.holder(), group.thread.now()));
    }

    void holdsOthers(Worker worker) {
        update(state -> state.holdsOthers(worker.holder()));
    }

    boolean hasHolder(Worker worker) {
        return state != null && state.hasHolder(worker.holder());
    }

    /**
     * Counts the suspect records, or returns 0 if none can be delivered now. A worker must not be reserved for a suspect that it
     * cannot get, because it gets no records of other partitions meanwhile.
     */
    long suspects() {
        return state != null && state.offersSuspect() ? state.suspects() : 0;
    }

    boolean offersLastDelivery() {
        return state != null && state.offersLastDelivery();
    }

    /** Adds a part to {@code delivery} if it has got records or markers. */
    Acquired acquire(Claim claim, int maxBytes, int batchSize, Delivery delivery, QueueTime now) {
        readAhead.requireWorking();
        if (state == null) {
            return RecordAcquirer.NOTHING;
        }
        partition.role().requireWritable(false); // without a lease, workers may have finished these at a new leader
        advance(now);
        RecordAcquirer acquirer = new RecordAcquirer(state, log, group.all.excerpts, claim, maxBytes, batchSize);
        Acquired acquired = acquirer.run(now, part -> delivery.add(this, part));
        if (acquirer.hasChanged()) {
            count();
            changed();
        }
        return acquired;
    }

    void acknowledge(List<Acknowledgement> ranges, Confirmation request, int index) {
        if (state == null) {
            awaited.add(new Awaited(request, index, ranges, 0, 0));
            return;
        }
        try {
            long ticket = state.acknowledge(ranges, group.thread.now());
            if (state.isSettled(ticket)) {
                request.set(index, Optional.empty());
            } else {
                awaited.add(new Awaited(request, index, List.of(), ticket, 0));
                group.writer.write(this);
            }
        } catch (BrokerException e) {
            request.set(index, Optional.of(e));
        }
        changed();
    }

    /** Confirms {@code request} when the coordinator has the changes and counts of this moment. */
    void report(Confirmation request, int index) {
        if (state == null) {
            request.set(index, Optional.empty());
        } else {
            advance(group.thread.now());
            awaited.add(new Awaited(request, index, List.of(), 0, group.writer.nextStamp()));
            report(true);
        }
    }

    void reportIfChanged() {
        if (state != null) {
            report(false);
        }
    }

    private void report(boolean evenIfSame) {
        if (reports.update(state.counts(partition.highWatermark()), evenIfSame, group.writer.isFull())) {
            group.writer.write(this);
        }
    }

    /** Asks the coordinator whether this queue still owns the stored state: somebody may have altered the group's offsets. */
    void checkOwner() {
        if (state != null) {
            group.writer.write(this);
        }
    }

    boolean hasPaused(long nowMs) {
        return nowMs - checkedMs > 3 * LeaderGroups.TICK_MS;
    }

    boolean isCheckedSince(long stamp) {
        return isConfirmedSince(stamp) || group.writer.isStalled();
    }

    /** Whether the coordinator has accepted a load or write of this leader that began at {@code stamp} or later. */
    boolean isConfirmedSince(long stamp) {
        return checkedStamp >= stamp;
    }

    /** Whether the queue is loaded and has nothing left to read ahead or deliver. Only then is an empty response correct. */
    boolean isPrepared() {
        long end = log.readableOffset();
        return state != null
                && state.hasBegun()
                && state.readAheadFrom(end).isEmpty()
                && state.firstAvailable(end).isEmpty();
    }

    QueueStore.Write write() {
        return new QueueStore.Write(id, state.write(), reports.take().map(this::withOpenTransaction));
    }

    private QueueStore.Report withOpenTransaction(QueueStore.Report report) {
        List<QueueLimit> limits = new ArrayList<>(report.limits());
        if (isHeldUp) {
            limits.add(new QueueLimit("share.isolation.level", OptionalLong.of(waitsAt)));
        }
        return new QueueStore.Report(report.counts(), limits, report.deadLetterError());
    }

    void written(boolean isStored, long stamp) {
        if (!isStored) {
            unload();
        } else if (state != null) {
            QueueTime now = group.thread.now();
            state.written(now);
            copies.forgetSettled(state);
            reports.stored();
            checkedStamp = stamp;
            checkedMs = now.steadyMs();
            awaited.removeIf(one -> {
                if (state.isSettled(one.ticket) && one.stamp <= stamp) {
                    one.request.set(one.index, Optional.empty());
                    return true;
                }
                return false;
            });
            changed(); // later: a fetch may take from all partitions of this write
        }
    }

    void add(QueueFetch fetch) {
        fetches.add(fetch);
        if (!isListening || (state != null && !isPrepared())) {
            changed();
        }
    }

    void remove(QueueFetch fetch) {
        fetches.remove(fetch);
    }

    private void appended() {
        isListening = false;
        changed();
    }

    /** Schedules {@link #react} on the thread of the queues. All calls until then share that one run. */
    void changed() {
        if (!isChanged.getAndSet(true)) {
            group.thread.execute(() -> {
                isChanged.set(false);
                if (!isDropped) {
                    group.refreshSettings(); // a fetch that waits must not get new records under the old configs
                }
                react();
            });
        }
    }

    private void react() {
        assert group.thread.inEventLoop();
        if (state == null || !isLed()) {
            return;
        }
        boolean readsAhead = group.settings().delayEnabled() || group.settings().orderedByKey();
        if (!isListening && (readsAhead || !fetches.isEmpty())) { // first listen, then read
            isListening = true;
            partition.addWaiter(onAppend, log.isolation());
        }
        QueueTime now = group.thread.now();
        advance(now);
        readAhead.continueWith(state);
        deadLetters.continueWith(state);
        if (state.hasChanges()) {
            group.writer.write(this);
        }
        group.writer.report(this, now.steadyMs());
        timers.set(state, now);
        if (suspects() > 0) {
            wakeAll(); // one of their workers has to be reserved
        }
        serveWaiting();
        if (!fetches.isEmpty() && isPrepared()) {
            fetches.forEach(QueueFetch::lookSoonIfLate);
        }
    }

    private void advance(QueueTime now) {
        state.advance(now);
        count();
        limitMemory();
    }

    private void limitMemory() {
        state.limitBacklog(group.all.maxBacklogBytes(group, backlogBytes));
        state.outOfMemory(group.all.isExhausted(group) || group.writer.isFull());
    }

    private void count() {
        count(OWN_BYTES + state.heapBytes(), state.backlogBytes());
    }

    private void count(long nowBytes, long nowBacklogBytes) {
        if (nowBytes != bytes || nowBacklogBytes != backlogBytes) {
            group.all.count(group, nowBytes - bytes, nowBacklogBytes - backlogBytes);
            bytes = nowBytes;
            backlogBytes = nowBacklogBytes;
        }
    }

    /** Gives what is available to the fetches that have waited longest. */
    void serveWaiting() {
        while (!fetches.isEmpty()
                && state != null
                && state.firstAvailable(log.readableOffset()).isPresent()) {
            Optional<QueueFetch> first = fetches.stream()
                    .filter(fetch -> fetch.mayTakeFrom(this) && !fetch.isReserved())
                    .findFirst();
            first.ifPresent(QueueFetch::lookAgain);
            if (first.isEmpty() || fetches.contains(first.get())) {
                return;
            }
        }
    }

    /** Makes all waiting fetches check their partitions again, because they may have to fail. */
    void wakeAll() {
        List.copyOf(fetches).forEach(QueueFetch::lookAgain);
    }

    void tick(long nowMs) {
        askedMs = fetches.isEmpty() ? askedMs : nowMs;
        awaited.removeIf(one -> one.request.isDone());
        if (isDropped || !isLed()) {
            return;
        }
        long unusedMs = nowMs - askedMs;
        if (!isWanted(unusedMs)) {
            unload();
        } else if (state != null) {
            readAhead.resume();
            deadLetters.resume();
            noteWaiting();
            if (nowMs - checkedMs >= IDLE_CHECK_MS || unusedMs <= LeaderGroups.TICK_MS) {
                report(true);
            }
            react();
        }
    }

    /** Finds out why records that the queue has not read yet wait. */
    private void noteWaiting() {
        long readable = log.readableOffset();
        long end = partition.highWatermark();
        long before = waitsAt;
        waitsAt = state.firstNew() >= readable
                        && readable < end
                        && group.settings().readCommitted()
                ? readable
                : -1;
        heldUpMs = waitsAt >= 0 && waitsAt == before ? heldUpMs + LeaderGroups.TICK_MS : 0;
        if (isHeldUp != (waitsAt >= 0 && waitsAt == before)) {
            isHeldUp = !isHeldUp;
            report(true);
        }
        if (state.firstNew() < readable) {
            state.counts(end).bound().ifPresent(bound -> group.all.warnOfBacklog(group, id.partition, bound.limit()));
        }
    }

    /** Whether the queue stays loaded. An unused queue with dead records stays to retry their copies, unless memory is scarce. */
    private boolean isWanted(long unusedMs) {
        if (state == null) {
            return unusedMs <= Confirmation.TIMEOUT_MS;
        }
        return !state.isIdle()
                || (group.all.isScarce(group)
                        ? unusedMs < LeaderGroups.TICK_MS
                        : unusedMs < UNLOAD_AFTER_MS || state.counts(0).dead() > 0);
    }

    /** Drops the queue if this broker does not lead its partition any more, or in another epoch. */
    private boolean isLed() {
        try {
            group.requireLed(Access.BROKER, partition);
        } catch (BrokerException e) {
            fail(e);
        }
        if (partition.leaderEpoch() != log.leaderEpoch()) {
            unload();
        }
        return !isDropped;
    }

    boolean isDropped() {
        return isDropped;
    }

    /** Drops the queue. Fetches that wait load it again. */
    void unload() {
        if (!isDropped) {
            drop(group.noLocks(partition));
            group.thread.execute(this::wakeAll);
        }
    }

    /** Drops the queue, and fails the requests that wait for it. */
    void fail(BrokerException failure) {
        if (!isDropped) {
            drop(failure);
            List.copyOf(fetches).forEach(fetch -> fetch.fail(partition, failure));
        }
    }

    private void drop(BrokerException failure) {
        isDropped = true;
        state = null;
        group.remove(this);
        count(0, 0);
        timers.cancel();
        partition.removeWaiter(onAppend);
        awaited.forEach(one -> one.request.set(one.index, Optional.of(failure)));
        awaited.clear();
    }
}
