package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.broker.feature.queue.group.QueueStore;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Group commit: a share group has one write to its coordinator in flight, and the next write carries all changes made meanwhile.
 * A failed write is retried.
 *
 * <p>Threads: that of the queues.
 */
final class QueueWriter {
    static final int RETRY_MS = 100;

    /** How often changing counts are reported to the coordinator, for {@code describeQueues}. */
    private static final int REPORT_MS = 50;

    static final int MAX_PARTITIONS = 1_000;

    private final LeaderGroup group;
    private final Set<LeaderQueue> unwritten = new LinkedHashSet<>();
    private final Set<LeaderQueue> unreported = new LinkedHashSet<>();
    private long stamps;
    private long reportedMs;
    private long busySinceMs;
    private boolean isBusy; // a write is planned, under way, or waits for its repetition
    private boolean isStalled;
    private boolean isFull;

    QueueWriter(LeaderGroup group, long nowMs) {
        this.group = group;
        this.reportedMs = nowMs - REPORT_MS;
    }

    /** Returns the next stamp: a sequence number that shows in which order fetches, loads and writes have begun. */
    long nextStamp() {
        return ++stamps;
    }

    /** Whether the coordinator fails or is silent. Then deliveries do not wait for a check of the owner. */
    boolean isStalled() {
        return isStalled;
    }

    /** Whether the coordinator has no memory for further records of the group. */
    boolean isFull() {
        return isFull;
    }

    void tick(long nowMs) {
        isStalled |= isBusy && nowMs - busySinceMs >= LeaderGroups.TICK_MS;
    }

    /** The write begins after the requests that wait for the thread now, so that it has their changes too. */
    void write(LeaderQueue queue) {
        unwritten.add(queue);
        if (!isBusy) {
            isBusy = true;
            busySinceMs = group.thread.steadyMs();
            group.thread.execute(this::begin);
        }
    }

    /** Schedules a report for a queue whose counts may have changed. */
    void report(LeaderQueue queue, long nowMs) {
        if (unreported.add(queue) && unreported.size() == 1) {
            group.thread.later(this::report, Math.max(0, reportedMs + REPORT_MS - nowMs));
        }
    }

    private void report() {
        assert group.thread.inEventLoop();
        reportedMs = group.thread.steadyMs();
        unreported.forEach(LeaderQueue::reportIfChanged);
        unreported.clear();
    }

    private void begin() {
        assert group.thread.inEventLoop();
        List<LeaderQueue> queues = new ArrayList<>();
        List<QueueStore.Write> writes = new ArrayList<>();
        long bytes = 0;
        Iterator<LeaderQueue> all = unwritten.iterator();
        while (all.hasNext() && bytes < Page.MAX_CALL_BYTES && writes.size() < MAX_PARTITIONS) {
            LeaderQueue queue = all.next();
            all.remove();
            if (!queue.isDropped()) {
                QueueStore.Write write = queue.write();
                queues.add(queue);
                writes.add(write);
                for (Page page : write.write().pages()) {
                    bytes += page.bytes();
                }
            }
        }
        isBusy = !writes.isEmpty();
        if (isBusy) {
            long stamp = nextStamp();
            group.thread.after(
                    () -> group.context.store().write(group.id, writes),
                    written -> ended(queues, written, stamp),
                    failure -> failed(queues, failure));
        }
    }

    private void ended(List<LeaderQueue> queues, QueueStore.Written written, long stamp) {
        isBusy = false;
        isStalled = false;
        isFull = written.full();
        for (int i = 0; i < queues.size(); i++) {
            queues.get(i).written(written.stored().get(i), stamp);
        }
        if (!unwritten.isEmpty()) {
            write(unwritten.iterator().next());
        }
    }

    private void failed(List<LeaderQueue> queues, BrokerException failure) {
        group.all.warn("The coordinator of group " + group.id + " has not stored its queues yet", failure);
        unwritten.addAll(queues);
        group.thread.later(this::begin, RETRY_MS);
        if (!isStalled) {
            isStalled = true;
            unwritten.forEach(LeaderQueue::changed);
        }
    }
}
