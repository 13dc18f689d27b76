package io.minikafka.broker.queue.core;

import io.minikafka.broker.queue.core.Acquired.Range;
import io.minikafka.broker.queue.core.LiveRun.State;
import java.util.ArrayList;
import java.util.List;

/** What one claim has locked so far. */
final class Acquisition {
    private final Unfinished runs;
    private final QueueSettings settings;
    private final Claim claim;
    private final long lockEndMs;
    private final List<Range> ranges = new ArrayList<>();
    private int records;
    private boolean isAlone;
    private boolean metLastDelivery;

    Acquisition(Unfinished runs, QueueSettings settings, Claim claim, QueueTime now) {
        this.runs = runs;
        this.settings = settings;
        this.claim = claim;
        this.lockEndMs = now.steadyMs() + settings.lockMs();
    }

    Acquired result() {
        return new Acquired(ranges, records, isAlone);
    }

    boolean wantsMore() {
        return !metLastDelivery && records < claim.maxRecords();
    }

    boolean wantsNew() {
        return claim.others() != Claim.Others.EXCLUDED && room() > 0;
    }

    /** Takes those records of one batch that are available again. */
    void takeUnfinished(long first, long last) {
        State wanted = claim.others() == Claim.Others.EXCLUDED ? State.SUSPECT : State.READY;
        LiveRun run = runs.pages.from(first);
        for (; run != null && run.first <= last && room() > 0; run = runs.pages.from(run.last() + 1)) {
            if (run.state == wanted) {
                metLastDelivery = run.failures + 1 >= settings.deliveryLimit();
                isAlone = metLastDelivery && records == 0 && claim.emptyHanded();
                if (isAlone || !metLastDelivery) {
                    long start = Math.max(first, run.first);
                    run = runs.part(run, start, isAlone ? start : Math.min(last, start + room() - 1));
                    lock(run);
                }
            }
        }
    }

    /** Takes new records from {@code next} on, within one page. Returns the offset after them. */
    long takeNew(long next, long last) {
        long endOfPage = next - next % Page.OFFSETS + Page.OFFSETS - 1;
        LiveRun added = runs.add(next, Math.min(Math.min(last, endOfPage), next + room() - 1), 0, 0);
        runs.pages.change(next, Page.RUN_BYTES);
        lock(added);
        return added.last() + 1;
    }

    private long room() {
        long locks = metLastDelivery ? 0 : settings.maxLocks() - runs.locked();
        return claim.wholeBatches() ? locks : Math.min(locks, claim.maxRecords() - records);
    }

    private void lock(LiveRun run) {
        runs.move(run, State.HELD, lockEndMs);
        run.claim = claim;
        records += run.records;
        Range before = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (before != null && before.last() + 1 == run.first && before.deliveryCount() == run.failures + 1) {
            ranges.set(ranges.size() - 1, new Range(before.first(), run.last(), run.failures + 1));
        } else {
            ranges.add(new Range(run.first, run.last(), run.failures + 1));
        }
    }
}
