package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Head;
import io.minikafka.broker.feature.queue.core.Position;
import io.minikafka.broker.feature.queue.core.QueueWrite;
import io.minikafka.broker.feature.queue.group.QueueStore;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.QueueLimit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Futures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The partitions that workers of one group have asked for, and that this broker has no memory to load. It reports them to the
 * coordinator, so that {@code describeQueues} names them. It also stores the start of one that has not begun: a later
 * {@code latest} would skip the records that come meanwhile.
 *
 * <p>Threads: that of the queues.
 */
final class RefusedLoads {
    /** The most refused partitions that a broker remembers, over all groups. They do not count against the memory for queues. */
    private static final int MAX_PARTITIONS = 10_000;

    /** How often a report is repeated, because a new coordinator does not have it. */
    private static final int REPORT_AGAIN_MS = 5_000;

    private static final QueueLimit LIMIT = new QueueLimit(QueueReports.MEMORY_SETTING, OptionalLong.empty());

    private final LeaderGroup group;
    private final Map<Partition, Refused> refused = new HashMap<>();
    private boolean isReporting;

    private static final class Refused {
        final LeaderLog log;
        final FirstOffset first;
        final String host;
        QueueWrite stored; // the last write that the coordinator has taken; null if a load has to come first
        long dueMs = Long.MIN_VALUE;
        boolean isInFlight;

        Refused(LeaderLog log, FirstOffset first, String host) {
            this.log = log;
            this.first = first;
            this.host = host;
        }
    }

    RefusedLoads(LeaderGroup group) {
        this.group = group;
    }

    /** Returns how a partition finds its start, if it may be loaded now. If there is no memory, the partition is reported. */
    Optional<FirstOffset> admit(LeaderLog log, String host) {
        Refused known = refused.get(log.partition());
        if (known != null && known.isInFlight) {
            return Optional.empty(); // that call could arrive after the load, and would fence it
        }
        FirstOffset first = known != null && known.log.equals(log) ? known.first : new FirstOffset(group, log);
        if (group.all.admitsLoad(group)) {
            remove(log.partition()); // the load replaces its report
            return Optional.of(first);
        }
        if (known == null && group.all.refusedPartitions < MAX_PARTITIONS) {
            first.noteEnd();
            refused.put(log.partition(), new Refused(log, first, host));
            group.all.refusedPartitions++;
            group.thread.execute(this::report);
        }
        return Optional.empty();
    }

    /** Returns whether any partition is left. */
    boolean tick() {
        for (Refused one : List.copyOf(refused.values())) {
            if (!group.isLed(one.log)) {
                remove(one.log.partition());
            }
        }
        report();
        return !refused.isEmpty();
    }

    private void remove(Partition partition) {
        if (refused.remove(partition) != null) {
            group.all.refusedPartitions--;
        }
    }

    /** Reports refused partitions to the coordinator, one call at a time. It withdraws the reports when memory is available again. */
    private void report() {
        if (isReporting) {
            return;
        }
        long nowMs = group.thread.steadyMs();
        boolean isScarce = group.all.refusesLoads(group);
        List<Refused> due = refused.values().stream()
                .filter(one -> one.dueMs <= nowMs || !isScarce)
                .limit(QueueWriter.MAX_PARTITIONS)
                .toList();
        isReporting = !due.isEmpty();
        if (isReporting) {
            due.forEach(one -> one.isInFlight = true);
            QueueStore.Report report =
                    new QueueStore.Report(Map.of(), isScarce ? List.of(LIMIT) : List.of(), Optional.empty());
            group.thread.after(
                    () -> send(due, report), stored -> reported(due, stored, isScarce), why -> failed(due, why));
        }
    }

    /** Completes with each write, or with nothing where the coordinator has refused it. */
    private CompletableFuture<List<Optional<QueueWrite>>> send(List<Refused> due, QueueStore.Report report) {
        List<CompletableFuture<QueueStore.Write>> prepared = due.stream()
                .map(one ->
                        writeOf(one).thenApply(write -> new QueueStore.Write(one.log.id(), write, Optional.of(report))))
                .toList();
        return Futures.results(prepared)
                .thenCompose(writes -> group.context
                        .store()
                        .write(group.id, writes)
                        .thenApply(written -> {
                            List<Optional<QueueWrite>> stored = new ArrayList<>();
                            for (int i = 0; i < writes.size(); i++) {
                                stored.add(
                                        written.stored().get(i)
                                                ? Optional.of(writes.get(i).write())
                                                : Optional.empty());
                            }
                            return stored;
                        }));
    }

    /**
     * Only the owner of a partition's state may report, so it loads the first part. A repeated write changes nothing. A write without
     * a position would tell the coordinator that this leader has compared the queue with its log, and so allow a purge.
     */
    private CompletableFuture<QueueWrite> writeOf(Refused one) {
        if (one.stored != null) {
            return CompletableFuture.completedFuture(one.stored);
        }
        int epoch = one.log.leaderEpoch();
        Function<Position, CompletableFuture<Long>> finder = one.first.finder();
        return group.context
                .store()
                .loadPart(new QueueStore.Load(group.id, one.log.id(), one.host, epoch, Head.NO_OWNER, 0))
                .thenApply(QueueStore.Loaded::head)
                .thenCompose(head -> finder.apply(head.position())
                        .thenApply(start -> head.position().hasBegun()
                                ? new QueueWrite(head.owner(), head.write(), Optional.of(head.position()), List.of())
                                : new QueueWrite(
                                        head.owner(),
                                        head.write() + 1,
                                        Optional.of(Position.at(start, epoch)),
                                        List.of())));
    }

    private void reported(List<Refused> due, List<Optional<QueueWrite>> stored, boolean wasScarce) {
        ended(due, REPORT_AGAIN_MS);
        for (int i = 0; i < due.size(); i++) {
            due.get(i).stored = stored.get(i).orElse(null);
            if (!wasScarce) {
                remove(due.get(i).log.partition());
            }
        }
        report();
    }

    private void failed(List<Refused> due, BrokerException failure) {
        ended(due, LeaderGroups.TICK_MS);
        if (!failure.retriable()) {
            due.forEach(one -> remove(one.log.partition()));
        }
        group.all.warn("Group " + group.id + " cannot report the partitions that it has no memory for", failure);
    }

    private void ended(List<Refused> due, int againAfterMs) {
        isReporting = false;
        for (Refused one : due) {
            one.isInFlight = false;
            one.dueMs = group.thread.steadyMs() + againAfterMs;
        }
    }
}
