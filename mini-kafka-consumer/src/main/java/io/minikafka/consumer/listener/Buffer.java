package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished records, by partition. A task leaves when it is finished, or when it is dropped because the listener no longer
 * owns its record. A cancelled task stays, so that no commit passes it.
 *
 * <p>Threads: any. The monitor guards all fields, and is never held while the application's code runs.
 */
final class Buffer<K extends @Nullable Object, V extends @Nullable Object> {
    private final int concurrency;
    private final int batchRecords;
    private final int maxRecords;
    private final long maxBytes;
    private final Monitor monitor = new Monitor(this::nanosToNext, this::startTakerIfAllAreBusy);
    private final Schedule<K, V> schedule;
    private final Map<TopicPartition, Lane<K, V>> lanes = new HashMap<>(); // none is empty
    private final Set<Turn<K, V>> turns = new HashSet<>();
    private final Map<Task.Outcome, Long> totals = new EnumMap<>(Task.Outcome.class);
    private final AtomicBoolean refillDue = new AtomicBoolean();
    private final Queue<Runnable> unstartedTakers = new ArrayDeque<>();
    private int takers;
    private long nextSequence;
    private volatile boolean paused;
    private boolean demandEnded;
    private boolean sealed;
    private boolean closed;

    Buffer(int concurrency, int batchRecords, int maxRecords, long maxBytes, Schedule.Admission admission) {
        this.concurrency = concurrency;
        this.batchRecords = batchRecords;
        this.maxRecords = maxRecords;
        this.maxBytes = maxBytes;
        this.schedule = new Schedule<>(concurrency, admission);
    }

    /** Each of these starts a thread that calls {@link #take}. The next one runs when there is a task and no idle thread. */
    void startOnDemand(List<Runnable> starters) {
        monitor.change(() -> unstartedTakers.addAll(starters));
    }

    void add(List<Task<K, V>> tasks) {
        monitor.change(() -> tasks.forEach(task -> {
            task.sequence = nextSequence++;
            lanes.computeIfAbsent(task.partition(), partition -> new Lane<>()).add(task);
            if (task.results != null) {
                task.results.add(task);
            }
            if (sealed) {
                task.cancelled = true;
            } else {
                schedule.add(task);
            }
        }));
    }

    /** For a queue: how many more records fit, and would find a free handler. */
    int demand() {
        return monitor.locked(() -> {
            boolean isFull =
                    lanes.values().stream().mapToLong(lane -> lane.bytes).sum() >= maxBytes;
            long wanted = (long) freeHandlers() * batchRecords;
            long room = demandEnded || sealed || isFull ? 0 : maxRecords - unfinished();
            return (int) Math.max(0, Math.min(room, wanted - schedule.readyCount()));
        });
    }

    /** For a group that has so many partitions. */
    Room room(int partitions) {
        Shares records = new Shares(maxRecords, partitions);
        Shares bytes = new Shares(maxBytes, partitions);
        return monitor.locked(() -> {
            lanes.forEach((partition, lane) -> {
                records.use(partition, lane.tasks.size());
                bytes.use(partition, lane.bytes);
            });
            return new Room(records, bytes, freeHandlers() > schedule.readyCount());
        });
    }

    /** Asks for a {@linkplain #takeRefill refill} when the partition has no more than so many tasks. */
    void refillAt(TopicPartition partition, int tasks) {
        monitor.change(() -> {
            if (unfinished(partition) > tasks) {
                lanes.get(partition).refillAt = tasks;
            } else {
                refillDue.set(true);
            }
        });
    }

    /** Returns whether a refill has become due since the last call, or the first of a partition's results. */
    boolean takeRefill() {
        return refillDue.get() && refillDue.getAndSet(false);
    }

    /** Returns whether none of these tasks runs or is going to. */
    boolean awaitIdle(Predicate<Task<?, ?>> chosen, Duration timeout) {
        return monitor.await(
                () -> closed
                        || (turns.stream()
                                        .noneMatch(turn -> turn.thread != null
                                                && turn.tasks.stream().anyMatch(chosen))
                                && tasks().noneMatch(task -> !task.cancelled && chosen.test(task))),
                timeout);
    }

    /** Returns whether all tasks of the turn are cancelled. */
    boolean awaitCancelled(Turn<K, V> turn, Duration timeout) {
        return monitor.await(turn::isCancelled, timeout);
    }

    /** Ascending, and without duplicates. */
    long[] unfinishedOffsets(TopicPartition partition) {
        return monitor.locked(() -> Stream.ofNullable(lanes.get(partition))
                .flatMap(lane -> lane.tasks.stream())
                .mapToLong(task -> task.record.offset())
                .sorted()
                .distinct()
                .toArray());
    }

    /** In the order in which they were read. */
    List<Task<K, V>> unfinishedTasks(TopicPartition partition) {
        return monitor.locked(() -> lanes.containsKey(partition) ? List.copyOf(lanes.get(partition).tasks) : List.of());
    }

    /** Waits for tasks and a free handler. The caller must {@link #end} the turn. Empty when the buffer is closed. */
    Optional<Turn<K, V>> take() {
        return monitor.whenTakeable(() -> {
            if (closed) {
                return Optional.empty();
            }
            long nowNanos = System.nanoTime();
            Turn<K, V> turn = new Turn<>(schedule.take(batchRecords, nowNanos));
            Task<K, V> first = turn.tasks.get(0); // a task with results is taken alone
            if (first.results != null && !first.results.admits(first)) {
                schedule.hold(first, nowNanos);
                first.results.held.add(first);
                return null;
            }
            for (Task<K, V> task : turn.tasks) {
                task.firstTakenNanos = task.wasTaken ? task.firstTakenNanos : nowNanos;
                task.wasTaken = true;
            }
            turns.add(turn);
            return Optional.of(turn);
        });
    }

    /** Returns the tasks for which this thread may run the handler. Others were cancelled in an executor's queue. */
    List<Task<K, V>> begin(Turn<K, V> turn) {
        return monitor.locked(() -> {
            List<Task<K, V>> begun = new ArrayList<>(turn.tasks.size());
            for (Task<K, V> task : turn.tasks) {
                if (!task.cancelled) {
                    Lane<K, V> lane = lanes.get(task.partition());
                    lane.lastBegunSequence = Math.max(lane.lastBegunSequence, task.sequence);
                    task.tried = true;
                    turn.thread = Thread.currentThread();
                    begun.add(task);
                }
            }
            return begun;
        });
    }

    /** An outcome after {@link #close} does not count, because a handler may return early when it is interrupted. */
    void end(Turn<K, V> turn, List<Task<K, V>> begun, Task.Outcome outcome) {
        monitor.change(() -> {
            turns.remove(turn);
            schedule.end(turn.tasks, outcome, System.nanoTime());
            if (closed) {
                return;
            }
            totals.merge(outcome, (long) begun.size(), Long::sum);
            for (Task<K, V> task : begun) {
                task.tried = outcome != Task.Outcome.SPLIT;
                if (outcome.finishes()) {
                    task.outcome = outcome;
                    remove(task);
                    if (task.results != null && task.results.finished(task)) {
                        refillDue.set(true);
                    }
                }
            }
        });
    }

    /**
     * As {@link Results#takeFinished}. The waiting results of all partitions get half as many bytes as the buffer, which leaves the
     * other half for the transaction that runs.
     */
    @SuppressWarnings("unchecked") // the tasks are this buffer's
    long takeResults(Results results, List<Task<?, ?>> taken, long position, int partitions) {
        return monitor.locked(() -> {
            int before = taken.size();
            long offset = results.takeFinished(taken, position, maxBytes / 2 / partitions);
            if (!results.held.isEmpty() && (taken.size() > before || results.hasRoom())) {
                long nowNanos = System.nanoTime();
                monitor.change(() -> results.held.forEach(task -> schedule.release((Task<K, V>) task, nowNanos)));
                results.held.clear();
            }
            return offset;
        });
    }

    /** Counts a record that was skipped without becoming a task. */
    void countSkipped() {
        monitor.change(() -> totals.merge(Task.Outcome.SKIPPED, 1L, Long::sum));
    }

    boolean runsHandler(Thread thread) {
        return monitor.locked(() -> turns.stream().anyMatch(turn -> thread.equals(turn.thread)));
    }

    /** Whether the outcome of the task still counts. */
    boolean owns(Task<K, V> task) {
        return monitor.locked(() -> {
            Lane<K, V> lane = lanes.get(task.partition());
            return !closed && lane != null && lane.tasks.contains(task);
        });
    }

    /** Handlers that run go on, but no further attempt begins. */
    void cancel(Predicate<Task<?, ?>> chosen) {
        monitor.change(() -> {
            tasks().filter(chosen).forEach(task -> task.cancelled = true);
            schedule.removeCancelled(System.nanoTime());
        });
    }

    /** Cancels those of the tasks that no later record of their partition has overtaken. */
    void cancelTail(Predicate<Task<?, ?>> chosen) {
        cancel(chosen.and(task -> task.sequence >= lanes.get(task.partition()).lastBegunSequence));
    }

    /** Returns the dropped tasks. */
    List<Task<K, V>> drop(Predicate<Task<?, ?>> chosen) {
        return monitor.locked(() -> {
            List<Task<K, V>> dropped = tasks().filter(chosen).collect(Collectors.toList());
            if (!dropped.isEmpty()) {
                cancel(chosen);
                dropped.forEach(this::remove);
            }
            return dropped;
        });
    }

    /** While the buffer is paused, no task is taken. */
    void pause(boolean isPaused) {
        monitor.change(() -> paused = isPaused);
    }

    boolean isPaused() {
        return paused;
    }

    /** There is no demand from now on, but records that were already requested are still handled. */
    void endDemand() {
        monitor.change(() -> demandEnded = true);
    }

    /** Tasks that are added from now on are cancelled. */
    void seal() {
        monitor.change(() -> sealed = true);
    }

    /** Interrupts the handlers that still run, and ends {@link #take}. */
    void close() {
        monitor.change(() -> {
            closed = true;
            cancel(task -> true);
            turns.stream().map(turn -> turn.thread).filter(Objects::nonNull).forEach(Thread::interrupt);
        });
    }

    int unfinished() {
        return monitor.locked(() ->
                lanes.values().stream().mapToInt(lane -> lane.tasks.size()).sum());
    }

    int unfinished(TopicPartition partition) {
        return monitor.locked(
                () -> lanes.containsKey(partition) ? lanes.get(partition).tasks.size() : 0);
    }

    long runningHandlers() {
        return monitor.locked(
                () -> turns.stream().filter(turn -> turn.thread != null).count());
    }

    int awaitingRetry() {
        return monitor.locked(schedule::retryCount);
    }

    /** How many records have had this outcome. */
    long total(Task.Outcome outcome) {
        return monitor.locked(() -> totals.getOrDefault(outcome, 0L));
    }

    /** How long ago the oldest task was read. */
    Duration oldest() {
        return monitor.locked(() -> longestSince(
                lanes.values().stream().map(lane -> lane.tasks.iterator().next().readNanos)));
    }

    /** How long ago the first attempt of an unfinished task began, at most. */
    Duration longestInProgress() {
        return monitor.locked(
                () -> longestSince(tasks().filter(task -> task.wasTaken).map(task -> task.firstTakenNanos)));
    }

    private static Duration longestSince(Stream<Long> startsNanos) {
        long nowNanos = System.nanoTime();
        return Duration.ofNanos(
                startsNanos.mapToLong(start -> nowNanos - start).max().orElse(0));
    }

    private Stream<Task<K, V>> tasks() {
        return lanes.values().stream().flatMap(lane -> lane.tasks.stream());
    }

    private void startTakerIfAllAreBusy() {
        if (!closed && takers <= turns.size() && !unstartedTakers.isEmpty()) {
            takers++;
            unstartedTakers.remove().run();
        }
    }

    private int freeHandlers() {
        return paused ? 0 : concurrency - turns.size();
    }

    private long nanosToNext() {
        if (closed || freeHandlers() == 0) {
            return closed ? 0 : Schedule.NEVER;
        }
        return schedule.readyCount() > 0 ? 0 : schedule.nanosToNext(System.nanoTime()); // saves a look at the clock
    }

    private void remove(Task<K, V> task) {
        Lane<K, V> lane = lanes.get(task.partition());
        if (lane == null || !lane.remove(task)) {
            return;
        }
        if (lane.tasks.size() <= lane.refillAt) {
            lane.refillAt = -1;
            refillDue.set(true);
        }
        if (lane.tasks.isEmpty()) {
            lanes.remove(task.partition());
        }
    }
}
