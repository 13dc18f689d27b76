package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.LiveRun.State;
import io.minikafka.broker.feature.queue.core.QueueCounts.Bound;
import io.minikafka.broker.feature.queue.core.QueueCounts.Cause;
import io.minikafka.broker.feature.queue.core.QueueCounts.Limit;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The runs of a partition: each is in its page, in the list of its key, and in the heap and the count of its state. */
@SuppressWarnings("EnumOrdinal") // an index into counts, which is never stored
final class Unfinished {
    /** The object, and its places in a page and in a heap. */
    private static final int RUN_BYTES = 80;

    final LivePages pages = new LivePages();
    final RunHeap ready = new RunHeap();
    final RunHeap suspects = new RunHeap();
    final RunHeap waiting = new RunHeap();
    final RunHeap held = new RunHeap();
    final RunHeap dead = new RunHeap();

    private final KeyOrder keys = new KeyOrder();
    private final long[] counts = new long[State.values().length];
    private long records;
    private long runBytes;
    private int deliveryLimit;

    Unfinished(int deliveryLimit) {
        this.deliveryLimit = deliveryLimit;
    }

    void limitDeliveries(int limit) {
        if (limit != deliveryLimit) {
            deliveryLimit = limit;
            ready.copy().forEach(this::offer);
            suspects.copy().forEach(this::offer);
        }
    }

    /** Adds a run in no state; {@link #move} or {@link #admit} must follow. */
    LiveRun add(long first, long last, int failures, long untilMs) {
        LiveRun run = new LiveRun(first, last, failures, untilMs);
        pages.add(run);
        records += run.records;
        runBytes += RUN_BYTES;
        return run;
    }

    /** Lets a run wait for the earlier records of its key, or else for its time. Runs of a key come in the order of offsets. */
    void admit(LiveRun run, long key, long wallMs) {
        run.key = key;
        if (key == ReadRecord.NO_KEY || keys.add(run)) {
            schedule(run, wallMs);
        } else {
            move(run, State.BEHIND_KEY, run.untilMs);
        }
    }

    /** For a run that waits for nothing but its time. */
    void schedule(LiveRun run, long wallMs) {
        if (run.untilMs > wallMs) {
            move(run, run.failures == 0 ? State.DELAYED : State.BACKING_OFF, run.untilMs);
        } else if (run.isDead()) {
            move(run, State.DEAD, 0);
        } else {
            offer(run);
        }
    }

    /** Lets workers acquire a run. */
    void offer(LiveRun run) {
        move(run, run.failures < deliveryLimit ? State.READY : State.SUSPECT, 0);
    }

    void move(LiveRun run, State state, long untilMs) {
        RunHeap from = heapOf(run.state);
        if (from != null) {
            from.remove(run);
        }
        counts[run.state.ordinal()] -= run.records;
        counts[state.ordinal()] += run.records;
        run.state = state;
        run.untilMs = untilMs;
        if (state != State.HELD) {
            run.claim = null;
        }
        RunHeap to = heapOf(state);
        if (to != null) {
            to.add(run);
        }
    }

    void markDead(LiveRun run, String reason) {
        run.reason = reason;
        runBytes += Page.bytesOf(reason);
    }

    /** Forgets a run, and frees its key. */
    void remove(LiveRun run, long wallMs) {
        move(run, State.NONE, 0);
        pages.remove(run);
        records -= run.records;
        runBytes -= RUN_BYTES + (run.isDead() ? Page.bytesOf(run.reason) : 0);
        LiveRun nextOfKey = run.key == ReadRecord.NO_KEY ? null : keys.remove(run);
        if (nextOfKey != null) {
            schedule(nextOfKey, wallMs);
        }
    }

    /** Forgets the records of a run that are before {@code offset}, which is within it. */
    void removeBefore(LiveRun run, long offset) {
        short removed = (short) (offset - run.first);
        run.first = offset;
        run.records -= removed;
        counts[run.state.ordinal()] -= removed;
        records -= removed;
    }

    /** Acts on the records from {@code first} to {@code last} whose runs pass the test. Runs are split at both ends. */
    void forEach(long first, long last, Predicate<LiveRun> test, Consumer<LiveRun> action) {
        for (long offset = first; offset <= last; ) {
            LiveRun run = pages.from(offset);
            if (run == null || run.first > last) {
                return;
            }
            offset = run.last() + 1;
            if (test.test(run)) {
                action.accept(part(run, first, last));
            }
        }
    }

    /** Splits off what a run has outside these offsets, and returns the rest. Its changes must be settled. */
    LiveRun part(LiveRun run, long first, long last) {
        LiveRun part = run.first < first ? split(run, first) : run;
        if (part.last() > last) {
            split(part, last + 1);
        }
        return part;
    }

    long count(State state) {
        return counts[state.ordinal()];
    }

    long records() {
        return records;
    }

    /** The records that count against the limit of locks. */
    long locked() {
        return count(State.HELD) + count(State.FAILING) + count(State.FINISHING);
    }

    /** The records that wait for nothing but a worker, or for being read. */
    long deliverable() {
        return count(State.READY) + count(State.SUSPECT) + count(State.UNREAD);
    }

    long deadRecords() {
        return count(State.DEAD) + count(State.COPYING) + count(State.COPY_FAILED);
    }

    /** The oldest record that is not stored as finished. */
    long oldestOr(long none) {
        LiveRun run = pages.from(0);
        while (run != null && run.state == State.FINISHING) {
            run = pages.from(run.last() + 1);
        }
        return run == null ? none : run.first;
    }

    long bytes() {
        return runBytes + pages.bytes() + keys.bytes();
    }

    /** Finds the records that use up a limit. It names the offset {@code oldest} if no other record is the cause. */
    Bound explain(Limit limit, long oldest) {
        long firstDue = waiting.isEmpty() ? oldest : waiting.first().first;
        Stream<Bound> causes = limit == Limit.LOCKS || limit == Limit.UNSETTLED
                ? Stream.of(
                        new Bound(limit, Cause.UNSETTLED, oldest, locked() - count(State.HELD)),
                        new Bound(limit, Cause.HELD, held.isEmpty() ? oldest : held.first().first, count(State.HELD)))
                : Stream.of(
                        new Bound(limit, Cause.READY, oldest, deliverable()),
                        new Bound(limit, Cause.DELAY, firstDue, count(State.DELAYED)),
                        new Bound(limit, Cause.BACKOFF, firstDue, count(State.BACKING_OFF)),
                        new Bound(limit, Cause.KEY, oldest, count(State.BEHIND_KEY)),
                        new Bound(limit, Cause.DEAD, dead.isEmpty() ? oldest : dead.first().first, deadRecords()));
        Bound most = causes.max(Comparator.comparingLong(Bound::records)).orElseThrow();
        return keys.longest()
                .filter(key -> most.cause() == Cause.KEY)
                .map(key -> new Bound(limit, Cause.KEY, key.offset(), key.records()))
                .orElse(most);
    }

    /** Returns the second part, which begins at {@code offset}. */
    private LiveRun split(LiveRun run, long offset) {
        long last = run.last();
        run.records = (short) (offset - run.first);
        counts[run.state.ordinal()] -= last - offset + 1;
        records -= last - offset + 1;
        LiveRun second = add(offset, last, run.failures, 0);
        if (run.isDead()) {
            markDead(second, run.reason);
        }
        move(second, run.state, run.untilMs);
        second.claim = run.claim;
        return second;
    }

    private RunHeap heapOf(State state) {
        return switch (state) {
            case READY -> ready;
            case SUSPECT -> suspects;
            case DELAYED, BACKING_OFF, COPY_FAILED -> waiting;
            case HELD -> held;
            case DEAD -> dead;
            case UNREAD, BEHIND_KEY, FAILING, FINISHING, COPYING, NONE -> null;
        };
    }
}
