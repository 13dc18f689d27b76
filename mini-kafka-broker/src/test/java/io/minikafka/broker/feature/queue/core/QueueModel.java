package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.SimulatedLog.Job;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The naive form of the rules: one entry for each record, and no runs, pages or heaps. */
final class QueueModel {
    private static final Entry NEW = new Entry(Status.OPEN, 0, 0);

    private final QueueSettings settings;
    private final Map<Job, Entry> entries;
    private final Map<Job, Lock> locks = new HashMap<>();

    enum Status {
        OPEN,
        DEAD,
        FINISHED
    }

    record Entry(Status status, int failures, long dueMs) {
        static final Entry FINISHED = new Entry(Status.FINISHED, 0, 0);
    }

    /** @param isAlone whether its worker is known to hold nothing else */
    record Lock(long holder, long endMs, boolean isAlone) {}

    QueueModel(QueueSettings settings) {
        this(settings, Map.of());
    }

    private QueueModel(QueueSettings settings, Map<Job, Entry> entries) {
        this.settings = settings;
        this.entries = new HashMap<>(entries);
    }

    /** What a write stores: all but the locks. */
    QueueModel stored() {
        return new QueueModel(settings, entries);
    }

    Entry of(Job job) {
        Entry entry = entries.get(job);
        return entry != null ? entry : settings.delays() ? new Entry(Status.OPEN, 0, job.dueMs()) : NEW;
    }

    boolean isFinished(Job job) {
        return of(job).status() == Status.FINISHED;
    }

    boolean isHeld(Job job) {
        return locks.containsKey(job);
    }

    boolean isHeldBy(Job job, long holder) {
        return isHeld(job) && locks.get(job).holder() == holder;
    }

    long held(Predicate<Job> counts) {
        return locks.keySet().stream().filter(counts).count();
    }

    void lock(Job job, long holder, boolean isAlone, QueueTime now) {
        locks.put(job, new Lock(holder, now.steadyMs() + settings.lockMs(), isAlone));
    }

    void holdsOthers(long holder) {
        locks.replaceAll((job, lock) -> lock.holder() == holder ? new Lock(holder, lock.endMs(), false) : lock);
    }

    void unlock(Job job) {
        locks.remove(job);
    }

    void finish(Job job) {
        unlock(job);
        entries.put(job, Entry.FINISHED);
    }

    void acknowledge(Job job, Acknowledgement said, QueueTime now) {
        switch (said.type()) {
            case GAP, ACCEPT -> finish(job);
            case RENEW -> lock(job, said.holder(), locks.get(job).isAlone(), now);
            case RELEASE -> fail(job, said.delayMs(), true, now);
            case REJECT -> die(job);
        }
    }

    void failAll(Predicate<Lock> ends, QueueTime now) {
        for (Job job : locks.keySet().toArray(Job[]::new)) {
            if (ends.test(locks.get(job))) {
                fail(job, Acknowledgement.BACKOFF, locks.get(job).isAlone(), now);
            }
        }
    }

    private void fail(Job job, long delayMs, boolean isItsFault, QueueTime now) {
        int failures = Math.min(of(job).failures() + 1, settings.deliveryLimit());
        if (failures == settings.deliveryLimit() && isItsFault) {
            die(job);
            return;
        }
        long backoffMs = 0;
        for (int step = 0; step < failures && step < settings.backoffMs().size(); step++) {
            backoffMs = settings.backoffMs().get(step);
        }
        unlock(job);
        entries.put(job, new Entry(Status.OPEN, failures, now.wallMs() + (delayMs < 0 ? backoffMs : delayMs)));
    }

    private void die(Job job) {
        unlock(job);
        entries.put(job, settings.deadLetters() ? new Entry(Status.DEAD, of(job).failures() + 1, 0) : Entry.FINISHED);
    }
}
