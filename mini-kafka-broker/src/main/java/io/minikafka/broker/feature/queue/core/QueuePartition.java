package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import io.minikafka.broker.feature.queue.core.LiveRun.State;
import io.minikafka.broker.feature.queue.core.QueueCounts.Limit;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * One partition as one share group sees it, at the leader: {@code next}, the first new offset, and the unfinished records before
 * it. A change has no side effect before it is settled (stored durably by the coordinator), so nothing is ever rolled back.
 *
 * <p>After any call that takes the time, the owner looks at {@link #hasChanges}, {@link #firstAvailable}, {@link #readAheadFrom},
 * {@link #takeDead}, {@link #nextDueMs} and {@link #nextLockEndMs}. If a write is refused, it drops this object.
 *
 * <p>Threads: one owner.
 */
public final class QueuePartition {
    /** The most consecutive records that a response carries although they are not locked for its worker. It ends before a longer gap. */
    private static final int MAX_PASSED_OVER = 256;

    private static final long COPY_RETRY_MS = 1_000;
    private static final int EMPTY_BYTES = 1_500;

    private final QueueLog log;
    private final Unfinished runs;
    private final Settlement settlement;
    private final Outcomes outcomes;
    private final Throttle throttle = new Throttle();

    private QueueSettings settings;
    private long next;
    private long startRound; // nothing is acquired before this round is settled
    private long unreadFrom; // no run before it is UNREAD
    private boolean isOutOfMemory;
    private long maxBacklogBytes = Long.MAX_VALUE;

    private QueuePartition(Head head, QueueSettings settings, QueueLog log) {
        this.log = log;
        this.settings = settings;
        this.runs = new Unfinished(settings.deliveryLimit());
        this.settlement = new Settlement(runs, log, head);
        this.outcomes = new Outcomes(runs, settlement);
    }

    /**
     * Continues from what {@link StoredQueue#load} has settled, without the records that the log has lost since.
     *
     * @param startIfNew where {@code share.auto.offset.reset} begins; ignored if the position {@linkplain Position#hasBegun has begun}
     */
    public static QueuePartition load(
            Head head, List<Page> pages, long startIfNew, QueueSettings settings, QueueLog log, QueueTime now) {
        QueuePartition queue = new QueuePartition(head, settings, log);
        Position position = head.position();
        queue.next = position.hasBegun() ? position.nextIn(log) : startIfNew;
        pages.forEach(page -> queue.restore(page, now));
        if (queue.next != position.next() || position.epoch() < 0) {
            queue.settlement.change();
            queue.startRound = queue.settlement.round();
        }
        queue.advance(now);
        return queue;
    }

    /** Applies from now on. Another value of {@code delays} or {@code ordered} needs a new load instead. */
    public void configure(QueueSettings changed, QueueTime now) {
        if (changed.delays() != settings.delays() || changed.ordered() != settings.ordered()) {
            throw new IllegalStateException("delays and order change only with a load");
        }
        settings = changed;
        runs.limitDeliveries(changed.deliveryLimit());
        advance(now);
    }

    /** While a budget of memory is used up, no new record is taken. Those before {@code next} go on. */
    public void outOfMemory(boolean isOut) {
        isOutOfMemory = isOut;
    }

    /** No new record is taken while {@link #backlogBytes} exceed this. */
    public void limitBacklog(long maxBytes) {
        maxBacklogBytes = maxBytes;
    }

    /** Forgets what is before the start of the log, fails the records whose lock has ended, and ends the waits that are over. */
    public void advance(QueueTime now) {
        expireBefore(log.startOffset(), now);
        while (!runs.held.isEmpty() && runs.held.first().untilMs <= now.steadyMs()) {
            outcomes.timeOut(runs.held.first(), settings, now);
        }
        while (!runs.waiting.isEmpty() && runs.waiting.first().untilMs <= now.wallMs()) {
            runs.schedule(runs.waiting.first(), now.wallMs());
        }
        while (!settings.deadLetters() && !runs.dead.isEmpty()) {
            outcomes.drop(runs.dead.first());
        }
    }

    /** When {@link #advance} has a wait to end, on the wall clock; {@link Long#MAX_VALUE} for never. */
    public long nextDueMs() {
        return runs.waiting.isEmpty() ? Long.MAX_VALUE : runs.waiting.first().untilMs;
    }

    /** When {@link #advance} has a lock to end, on the steady clock; {@link Long#MAX_VALUE} for never. */
    public long nextLockEndMs() {
        return runs.held.isEmpty() ? Long.MAX_VALUE : runs.held.first().untilMs;
    }

    /**
     * The oldest record that can be acquired, as of the last {@link #advance}.
     *
     * @param endOffset the high watermark, or the last stable offset
     */
    public OptionalLong firstAvailable(long endOffset) {
        return firstAvailable(endOffset, Claim.Others.POSSIBLE);
    }

    /** The same for a claim, which may be one for a suspect. */
    public OptionalLong firstAvailable(long endOffset, Claim.Others others) {
        long offset = available(others);
        return offset < endOffset ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    /**
     * The records whose last allowed delivery has failed while their worker may have held others. Each waits for a claim with
     * {@link Claim.Others#EXCLUDED}, and later records pass it.
     */
    public long suspects() {
        return runs.count(State.SUSPECT);
    }

    /** Whether a claim for a suspect would get one now. It would not while all locks are taken. */
    public boolean offersSuspect() {
        return available(Claim.Others.EXCLUDED) < Long.MAX_VALUE;
    }

    /** Whether the next claim would get a last delivery. For no other does {@link Claim.Others#NONE} make a difference. */
    public boolean offersLastDelivery() {
        return !runs.ready.isEmpty() && runs.ready.first().failures + 1 >= settings.deliveryLimit();
    }

    /** The first offset that was neither delivered, read ahead nor skipped. */
    public long firstNew() {
        return next;
    }

    /** Whether a worker holds a record here. It looks at all locks. */
    public boolean hasHolder(long holder) {
        return runs.held.copy().stream().anyMatch(run -> run.isHeldBy(holder));
    }

    /** Notes that a worker may have got other records since it acquired those of this partition. */
    public void holdsOthers(long holder) {
        for (LiveRun run : runs.held.copy()) {
            if (run.isHeldBy(holder)) {
                run.claim = new Claim(holder, run.records, false, Claim.Others.POSSIBLE);
            }
        }
    }

    /**
     * Locks the oldest records that it can. It finishes undeliverable batches and offsets without a batch, so an empty result is
     * worth another try if {@link #firstAvailable} has moved.
     *
     * @param from where the log was read, normally {@link #firstAvailable}
     * @param batches all that the log has from there on, as far as they fit the response; read only as far as needed. If the log
     *     has no batch up to its readable end, one that is not deliverable stands for those offsets.
     */
    public Acquired acquire(Claim claim, long from, Iterator<Batch> batches, QueueTime now) {
        advance(now);
        if (runs.records() == 0) {
            throttle.reset();
        }
        Acquisition taken = new Acquisition(runs, settings, throttle, claim, now);
        long offset = from;
        while (taken.wantsMore() && available(claim.others()) - MAX_PASSED_OVER <= offset && batches.hasNext()) {
            Batch batch = batches.next();
            skip(offset, batch.deliverable() ? batch.first() : batch.last() + 1);
            if (batch.deliverable()) {
                take(taken, Math.max(offset, batch.first()), batch.last());
            }
            offset = Math.max(offset, batch.last() + 1);
        }
        Acquired acquired = taken.result();
        throttle.delivered(acquired, settings);
        return acquired;
    }

    /** Takes records of one batch: first those that are available again, then new ones. */
    private void take(Acquisition taken, long first, long last) {
        taken.takeUnfinished(first, last);
        while (!settings.readsAhead() && first <= next && next <= last && taken.wantsNew() && takesNew()) {
            next = taken.takeNew(next, last);
        }
    }

    /**
     * Applies all acknowledgements or none. One for a finished or deleted record changes nothing.
     *
     * @param acknowledgements ascending, without overlap; at most {@value Acknowledgement#MAX_IN_CALL}
     * @return a ticket: they are confirmed when it {@link #isSettled}
     * @throws BrokerException INVALID_RECORD_STATE for an unfinished record that is not held by its holder, or a renewal that the
     *     group does not allow; KAFKA_INVALID_REQUEST for bad ranges
     */
    public long acknowledge(List<Acknowledgement> acknowledgements, QueueTime now) {
        advance(now);
        outcomes.check(acknowledgements, next, settings);
        boolean onlyRenews = true;
        for (Acknowledgement said : acknowledgements) {
            onlyRenews &= said.type() == AcknowledgeType.RENEW;
            runs.forEach(
                    said.first(),
                    said.last(),
                    run -> run.state == State.HELD,
                    run -> outcomes.acknowledge(run, said, settings, now));
        }
        if (onlyRenews) {
            return 0;
        }
        settlement.change(); // also for finished records: a deposed leader may know other ones at these offsets
        return ticket();
    }

    /** Counts a failure for each record of workers that have closed or lost their connection. */
    public void holdersGone(LongPredicate isGone, QueueTime now) {
        for (LiveRun run : runs.held.copy()) {
            if (isGone.test(run.claim.holder())) {
                outcomes.abandon(run, settings, now);
            }
        }
    }

    /** Ends all locks, as if their time were over. */
    public void expireLocks(QueueTime now) {
        runs.held.copy().forEach(run -> outcomes.timeOut(run, settings, now));
    }

    /** Unlocks records that never reached their worker, without a failure. */
    public void giveBack(long holder, List<Range> ranges) {
        for (Range range : ranges) {
            runs.forEach(range.first(), range.last(), run -> run.isHeldBy(holder), runs::offer);
        }
    }

    /** Where {@link #readAhead} wants records from. Empty without delays and order, with enough ready records, and at a bound. */
    public OptionalLong readAheadFrom(long endOffset) {
        long offset = firstUnread();
        boolean wanted = offset < next
                || (settings.readsAhead()
                        && runs.count(State.READY) < settings.maxLocks()
                        && takesNew()
                        && !isStalled());
        return wanted && offset < endOffset ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    /**
     * Takes what was read, up to the bound of waiting records. It ignores what it has already.
     *
     * @param records ascending: all deliverable ones from {@code from} up to {@code end}, which is not included. Other offsets
     *     there are finished.
     */
    public void readAhead(long from, long end, List<ReadRecord> records, QueueTime now) {
        advance(now);
        unreadFrom = firstUnread();
        if (from > unreadFrom) {
            return;
        }
        for (ReadRecord read : records) {
            if (read.offset() >= unreadFrom) {
                skip(unreadFrom, read.offset());
                if (read.offset() >= next && !(takesNew() && settlement.isSettled(startRound))) {
                    return;
                }
                admit(read, now);
                unreadFrom = read.offset() + 1;
            }
        }
        skip(unreadFrom, end);
    }

    /** The oldest dead records that are not being copied. For each, {@link #copied} or {@link #copyFailed} must follow. */
    public List<DeadRun> takeDead(int maxRecords) {
        List<DeadRun> taken = new ArrayList<>();
        for (int left = maxRecords; left > 0 && !runs.dead.isEmpty(); ) {
            LiveRun oldest = runs.dead.first();
            LiveRun run = runs.part(oldest, oldest.first, oldest.first + left - 1);
            runs.move(run, State.COPYING, 0);
            taken.add(new DeadRun(run.first, run.last(), run.failures, run.reason));
            left -= run.records;
        }
        return taken;
    }

    /** Finishes dead records that the dead-letter topic has now, or that the log no longer has. The copy may predate the load. */
    public void copied(long first, long last) {
        runs.forEach(first, last, QueuePartition::awaitsCopy, outcomes::finish);
    }

    private static boolean awaitsCopy(LiveRun run) {
        return run.state == State.COPYING || run.state == State.DEAD || (run.state == State.UNREAD && run.isDead());
    }

    /** Returns a ticket for all changes so far: they are stored when it {@link #isSettled}. */
    public long ticket() {
        return settlement.round();
    }

    /** {@link #takeDead} returns these records again after a second; later ones pass them. */
    public void copyFailed(long first, long last, QueueTime now) {
        long retryMs = now.wallMs() + COPY_RETRY_MS;
        runs.forEach(first, last, run -> run.state == State.COPYING, run -> runs.move(run, State.COPY_FAILED, retryMs));
    }

    /** Whether something waits for a write that has not begun. Acquiring and renewing need none. */
    public boolean hasChanges() {
        return settlement.hasChanges();
    }

    /** The write to send; it is the same one until {@link #written}. Without changes it only checks the owner. */
    public QueueWrite write() {
        return settlement.write(next);
    }

    /** The coordinator has settled the last {@link #write}. */
    public void written(QueueTime now) {
        settlement.settled(now.wallMs());
        advance(now);
    }

    public boolean isSettled(long ticket) {
        return settlement.isSettled(ticket);
    }

    /** Whether the start is settled. No response for this partition may go out before, not even an empty one. */
    public boolean hasBegun() {
        return settlement.isSettled(startRound);
    }

    /** The offset before which all records are finished and settled, so that they may be deleted; -1 before it has begun. */
    public long finishedBefore() {
        return settlement.stored().finishedBefore(log);
    }

    /** Whether it can be dropped without the loss of a lock or a change. */
    public boolean isIdle() {
        return runs.locked() + runs.count(State.COPYING) == 0 && settlement.isSettled(settlement.round());
    }

    /** An estimate of its heap. */
    public long heapBytes() {
        return EMPTY_BYTES + runs.bytes();
    }

    /** The part of {@link #heapBytes} that the records take, if there are any that no worker holds. */
    public long backlogBytes() {
        return runs.records() > runs.locked() ? runs.bytes() : 0;
    }

    private boolean lacksMemory() {
        return isOutOfMemory || backlogBytes() > maxBacklogBytes;
    }

    public QueueCounts counts(long highWatermark) {
        long oldest = runs.oldestOr(next);
        return new QueueCounts(
                oldest,
                runs.deliverable() + Math.max(0, highWatermark - next),
                runs.locked(),
                runs.count(State.DELAYED),
                runs.count(State.BACKING_OFF),
                runs.count(State.BEHIND_KEY),
                runs.deadRecords(),
                outcomes.totals(),
                reachedLimit().map(limit -> runs.explain(limit, oldest)));
    }

    private Optional<Limit> reachedLimit() {
        if (runs.locked() >= settings.maxLocks()) {
            return Optional.of(Limit.LOCKS);
        } else if (runs.pages.hasTooManyChanges()) {
            return Optional.of(Limit.UNSETTLED);
        }
        return takesNew() ? Optional.empty() : Optional.of(lacksMemory() ? Limit.MEMORY : Limit.WAITING);
    }

    private boolean isStalled() {
        return !hasBegun() || runs.pages.hasTooManyChanges();
    }

    private boolean takesNew() {
        return !lacksMemory() && runs.records() - Math.min(runs.locked(), settings.maxLocks()) < settings.maxWaiting();
    }

    /** Returns {@link Long#MAX_VALUE} for none. */
    private long available(Claim.Others others) {
        if (isStalled() || runs.locked() >= settings.maxLocks()) {
            return Long.MAX_VALUE;
        } else if (others == Claim.Others.EXCLUDED) {
            return runs.suspects.isEmpty() ? Long.MAX_VALUE : runs.suspects.first().first;
        } else if (!runs.ready.isEmpty()) {
            return runs.ready.first().first;
        }
        return !settings.readsAhead() && takesNew() ? next : Long.MAX_VALUE;
    }

    private long firstUnread() {
        if (runs.count(State.UNREAD) == 0) {
            return next;
        }
        LiveRun run = runs.pages.from(unreadFrom);
        while (run.state != State.UNREAD) {
            run = runs.pages.from(run.last() + 1);
        }
        return run.first;
    }

    private void restore(Page page, QueueTime now) {
        runs.pages.loaded(page);
        if (page.recordsIn(next, Long.MAX_VALUE) > 0) {
            runs.pages.change(page.index() * Page.OFFSETS, 0);
        }
        for (Run run : page.runs()) {
            if (run.first() < next) {
                long dueMs = run.failures() > 0 || settings.delays() ? run.dueMs() : 0;
                restore(runs.add(run.first(), Math.min(run.last(), next - 1), run.failures(), dueMs), now);
            }
        }
        for (DeadRun run : page.dead()) {
            if (run.first() < next) {
                LiveRun dead = runs.add(run.first(), Math.min(run.last(), next - 1), run.deliveryCount(), 0);
                runs.markDead(dead, run.reason());
                restore(dead, now);
            }
        }
    }

    private void restore(LiveRun run, QueueTime now) {
        if (settings.ordered()) {
            runs.move(run, State.UNREAD, run.untilMs);
        } else {
            runs.schedule(run, now.wallMs());
        }
    }

    private void admit(ReadRecord read, QueueTime now) {
        long offset = read.offset();
        long key = settings.ordered() ? read.key() : ReadRecord.NO_KEY;
        if (offset < next) {
            runs.forEach(offset, offset, run -> run.state == State.UNREAD, run -> runs.admit(run, key, now.wallMs()));
            return;
        }
        boolean waits = settings.delays() && read.dueMs() > now.wallMs();
        LiveRun run = runs.add(offset, offset, 0, waits ? read.dueMs() : 0);
        read.deadReason().ifPresent(reason -> outcomes.dieUndelivered(run, reason));
        runs.admit(run, key, now.wallMs());
        runs.pages.change(offset, waits ? Page.RUN_BYTES : 0);
        if (waits) {
            settlement.change();
        }
        next = offset + 1;
    }

    /** Finishes offsets that have no deliverable record, up to {@code end}, which is not included. */
    private void skip(long first, long end) {
        if (first < end) {
            runs.forEach(
                    first,
                    end - 1,
                    run -> run.state == State.READY || run.state == State.SUSPECT || run.state == State.UNREAD,
                    outcomes::finish);
            if (first <= next && next < end && hasBegun()) {
                next = end;
                settlement.change();
            }
        }
    }

    private void expireBefore(long logStart, QueueTime now) {
        for (LiveRun run = runs.pages.from(0); run != null && run.first < logStart; run = runs.pages.from(run.first)) {
            if (run.state != State.FINISHING) {
                outcomes.expired += Math.min(run.records, logStart - run.first);
                runs.pages.change(run.first, 0);
                settlement.change();
            }
            if (run.last() < logStart) {
                runs.remove(run, now.wallMs());
            } else {
                runs.removeBefore(run, logStart);
            }
        }
        if (next < logStart) {
            outcomes.expired += logStart - next;
            next = logStart;
            settlement.change();
        }
    }
}
