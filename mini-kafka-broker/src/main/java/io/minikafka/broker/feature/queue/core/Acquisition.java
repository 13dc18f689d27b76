package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import io.minikafka.broker.feature.queue.core.LiveRun.State;
import java.util.ArrayList;
import java.util.List;

/** What one claim has locked so far. */
final class Acquisition {
    private final Unfinished runs;
    private final QueueSettings settings;
    private final Throttle throttle;
    private final Claim claim;
    private final long lockEndMs;
    private final List<Range> ranges = new ArrayList<>();
    private int records;
    private boolean isAlone;
    private boolean isThrottled; // either all records of a claim are throttled, or none
    private int maxThrottled = Integer.MAX_VALUE;
    private boolean isOver;

    Acquisition(Unfinished runs, QueueSettings settings, Throttle throttle, Claim claim, QueueTime now) {
        this.runs = runs;
        this.settings = settings;
        this.throttle = throttle;
        this.claim = claim;
        this.lockEndMs = now.steadyMs() + settings.lockMs();
    }

    Acquired result() {
        return new Acquired(ranges, records, isAlone);
    }

    boolean wantsMore() {
        return !isOver
                && records < Math.min(claim.maxRecords(), maxThrottled)
                && !(isThrottled && runs.ready.isEmpty());
    }

    boolean wantsNew() {
        return claim.others() != Claim.Others.EXCLUDED && !isThrottled && room() > 0;
    }

    /** Takes those records of one batch that are available again. */
    void takeUnfinished(long first, long last) {
        State wanted = claim.others() == Claim.Others.EXCLUDED ? State.SUSPECT : State.READY;
        LiveRun run = runs.pages.from(first);
        for (; run != null && run.first <= last && room() > 0; run = runs.pages.from(run.last() + 1)) {
            if (run.state == wanted) {
                admit(run.failures);
                if (isAlone || room() > 0) {
                    long start = Math.max(first, run.first);
                    run = runs.part(run, start, isAlone ? start : Math.min(last, start + room() - 1));
                    lock(run);
                }
            }
        }
    }

    /** Decides how much room there is for the next records, which have so many failures. */
    private void admit(int failures) {
        boolean throttles = Throttle.applies(failures, settings);
        if (failures + 1 >= settings.deliveryLimit()) {
            isAlone = records == 0 && claim.emptyHanded();
            isOver = true;
        } else if (records > 0 && throttles != isThrottled) {
            isOver = true;
        } else if (throttles) {
            isThrottled = true;
            maxThrottled = Math.min(maxThrottled, throttle.maxRecords(failures, settings, claim));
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
        long locks = isOver ? 0 : Math.min(settings.maxLocks() - runs.locked(), maxThrottled - records);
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
