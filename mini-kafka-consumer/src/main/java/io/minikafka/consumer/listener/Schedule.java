package io.minikafka.consumer.listener;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next tasks. Only the first task of each key can run. Retries that are due take turns with the other tasks, of which
 * the oldest goes first, so that the committed offsets advance.
 *
 * <p>A task that waits for a retry needs no handler. In an outage, all tasks would therefore use up their retries together. To
 * prevent that, only as many tasks as there are handlers are admitted to their retries, and the others are parked; see {@link
 * Admission}.
 *
 * <p>Threads: the holder of the buffer's lock.
 */
final class Schedule<K extends @Nullable Object, V extends @Nullable Object> {
    static final long NEVER = Long.MAX_VALUE;

    /** When a parked task is admitted although all places are taken. */
    enum Admission {
        /** Never, because records are given up after their last retry. An outage then costs no more than if handlers waited. */
        STRICT,
        /** At the next success, and one task each second, in case the admitted ones fail because of their records. */
        GROWING
    }

    private static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Comparator<Task<?, ?>> OLDEST_FIRST = Comparator.comparingLong(task -> task.sequence);

    private final Map<Object, Queue<Task<K, V>>> byKey = new HashMap<>();
    private final Queue<Task<K, V>> ready = new PriorityQueue<>(OLDEST_FIRST);
    private final Queue<Task<K, V>> retries = new PriorityQueue<>((a, b) -> Long.signum(a.dueNanos - b.dueNanos));
    private final Set<Task<K, V>> admitted = new HashSet<>(); // to retries
    private final Queue<Task<K, V>> parked = new ArrayDeque<>();
    private final int handlers;
    private final Admission admission;
    private long probeNanos;
    private boolean retryWasLast;

    Schedule(int handlers, Admission admission) {
        this.admission = admission;
        this.handlers = handlers;
    }

    void add(Task<K, V> task) {
        Queue<Task<K, V>> ofKey = byKey.computeIfAbsent(task.orderKey, key -> new ArrayDeque<>(1));
        if (ofKey.isEmpty()) {
            ready.add(task);
        }
        ofKey.add(task);
    }

    int readyCount() {
        return ready.size();
    }

    int retryCount() {
        return retries.size() + parked.size();
    }

    /** When {@link #take} has a task, if nothing changes: 0 or less for now, or {@link #NEVER}. */
    long nanosToNext(long nowNanos) {
        return ready.isEmpty() ? Math.min(nanosToRetry(nowNanos), nanosToProbe(nowNanos)) : 0;
    }

    /** The tasks block their keys until {@link #end}. */
    List<Task<K, V>> take(int maxTasks, long nowNanos) {
        if (nanosToProbe(nowNanos) <= 0) {
            admit(parked.remove(), nowNanos);
        }
        retryWasLast = nanosToRetry(nowNanos) <= 0 && (!retryWasLast || ready.isEmpty());
        List<Task<K, V>> batch;
        if (retryWasLast) {
            batch = List.of(retries.remove());
        } else {
            batch = maxTasks == 1 || ready.element().isAlone ? List.of(ready.remove()) : takeBatch(maxTasks);
        }
        batch.forEach(task -> task.taken = true);
        return batch;
    }

    /** A task that is neither finished nor cancelled remains the first of its key. */
    void end(List<Task<K, V>> batch, Task.Outcome outcome, long nowNanos) {
        if (outcome == Task.Outcome.HANDLED && admission == Admission.GROWING && !admitted.isEmpty()) {
            admitted.clear();
            retries.addAll(parked);
            parked.clear();
        }
        for (Task<K, V> task : batch) {
            task.taken = false;
            task.isAlone = true;
            Queue<Task<K, V>> ofKey = byKey.get(task.orderKey);
            boolean wasFirst = ofKey.element().equals(task);
            if (outcome.finishes() || task.cancelled) {
                admitted.remove(task);
                ofKey.remove(task);
            } else if (outcome == Task.Outcome.RETRY) {
                task.dueNanos = nowNanos + task.backoffNanos;
                (admitted.contains(task) ? retries : parked).add(task);
            }
            if (ofKey.isEmpty()) {
                byKey.remove(task.orderKey);
            } else if (wasFirst) {
                offer(ofKey.element());
            }
        }
        fillAdmitted(nowNanos);
    }

    /** Puts a task back that was just taken. It blocks its key, and is not taken again before its {@link #release}. */
    void hold(Task<K, V> task, long nowNanos) {
        task.taken = false;
        task.isHeld = true;
        admitted.remove(task);
        fillAdmitted(nowNanos);
    }

    void release(Task<K, V> task, long nowNanos) {
        task.isHeld = false;
        if (!task.cancelled) {
            (task.failures == 0 ? ready : parked).add(task);
            fillAdmitted(nowNanos);
        }
    }

    /** A cancelled task that was taken still blocks its key, because its handler may be running. */
    void removeCancelled(long nowNanos) {
        byKey.values().forEach(ofKey -> ofKey.removeIf(task -> task.cancelled && !task.taken));
        byKey.values().removeIf(Queue::isEmpty);
        List.of(retries, admitted, parked).forEach(tasks -> tasks.removeIf(task -> task.cancelled));
        fillAdmitted(nowNanos);
        ready.clear();
        byKey.values().forEach(ofKey -> offer(ofKey.element()));
    }

    private void offer(Task<K, V> first) {
        if (!first.taken && !first.isHeld && first.failures == 0) {
            ready.add(first);
        }
    }

    private void fillAdmitted(long nowNanos) {
        while (admitted.size() < handlers && !parked.isEmpty()) {
            admit(parked.remove(), nowNanos);
        }
    }

    private void admit(Task<K, V> task, long nowNanos) {
        admitted.add(task);
        retries.add(task);
        probeNanos = nowNanos + PROBE_INTERVAL_NANOS;
    }

    /** Takes the oldest tasks. The next task of a key can join the batch once its predecessor has. */
    private List<Task<K, V>> takeBatch(int maxTasks) {
        List<Task<K, V>> batch = new ArrayList<>();
        Queue<Task<K, V>> successors = new PriorityQueue<>(OLDEST_FIRST);
        Map<Object, Iterator<Task<K, V>>> rests = new HashMap<>();
        while (batch.size() < maxTasks && !(ready.isEmpty() && successors.isEmpty())) {
            boolean continuesKey = ready.isEmpty()
                    || (!successors.isEmpty() && successors.element().sequence < ready.element().sequence);
            Queue<Task<K, V>> from = continuesKey ? successors : ready;
            if (from.element().isAlone) {
                break;
            }
            Task<K, V> task = from.remove();
            batch.add(task);
            Iterator<Task<K, V>> rest = rests.computeIfAbsent(task.orderKey, this::afterFirst);
            if (rest.hasNext()) {
                successors.add(rest.next());
            }
        }
        return batch;
    }

    private Iterator<Task<K, V>> afterFirst(Object key) {
        Iterator<Task<K, V>> tasks = byKey.get(key).iterator();
        tasks.next();
        return tasks;
    }

    private long nanosToProbe(long nowNanos) {
        return parked.isEmpty() || admission == Admission.STRICT
                ? NEVER
                : Math.max(probeNanos - nowNanos, parked.element().dueNanos - nowNanos);
    }

    private long nanosToRetry(long nowNanos) {
        return retries.isEmpty() ? NEVER : retries.element().dueNanos - nowNanos;
    }
}
