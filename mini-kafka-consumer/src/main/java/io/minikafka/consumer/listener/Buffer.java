package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished records. A task leaves when its handler has finished it, or when it is dropped because the listener no longer
 * owns its record. A cancelled task stays, so that no commit passes it.
 *
 * <p>Threads: any. The lock guards all fields, and is never held while the application's code runs.
 */
final class Buffer<K extends @Nullable Object, V extends @Nullable Object> {
    private final int concurrency;
    private final int maxRecords;
    private final long maxBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition takeable = lock.newCondition();
    private final Condition progress = lock.newCondition();
    private final Condition cancellation = lock.newCondition();
    private final KeyOrder<K, V> order = new KeyOrder<>();
    private final Set<Task<K, V>> unfinished = new LinkedHashSet<>();
    private final Set<Task<K, V>> taken = new HashSet<>();
    private final Map<TopicPartition, Long> lastBegunSequence = new HashMap<>();
    private long bytes;
    private long nextSequence;
    private boolean demandEnded;
    private boolean sealed;
    private boolean closed;

    Buffer(int concurrency, int maxRecords, long maxBytes) {
        this.concurrency = concurrency;
        this.maxRecords = maxRecords;
        this.maxBytes = maxBytes;
    }

    void add(Task<K, V> task) {
        change(() -> {
            task.sequence = nextSequence++;
            unfinished.add(task);
            bytes += task.bytes;
            if (sealed) {
                task.cancelled = true;
            } else {
                order.add(task);
            }
        });
    }

    /** How many more records fit, and would find a free handler. */
    int demand() {
        return locked(() -> Math.max(0, Math.min(room(), concurrency - taken.size() - order.readyCount())));
    }

    /** Returns whether so many records fit. */
    boolean awaitRoom(int records, Duration timeout) {
        return locked(() -> await(progress, () -> sealed || room() >= records, timeout) && !sealed);
    }

    /** Returns whether none of these tasks runs or is going to. */
    boolean awaitIdle(Predicate<Task<?, ?>> chosen, Duration timeout) {
        BooleanSupplier idle = () -> closed
                || (taken.stream().noneMatch(task -> task.thread != null && chosen.test(task))
                        && unfinished.stream().noneMatch(task -> !task.cancelled && chosen.test(task)));
        return locked(() -> await(progress, idle, timeout));
    }

    /** Returns whether the task is cancelled. */
    boolean awaitCancelled(Task<K, V> task, Duration timeout) {
        return locked(() -> await(cancellation, () -> task.cancelled, timeout));
    }

    /** The lowest unfinished offset of each partition that has one. */
    Map<TopicPartition, Long> firstUnfinished() {
        return locked(() -> unfinished.stream()
                .collect(Collectors.toMap(Task::partition, task -> task.record.offset(), Math::min)));
    }

    /** Waits for a task and a free handler. The caller must {@link #end} the task. Empty when the buffer is closed. */
    Optional<Task<K, V>> take() {
        return locked(() -> {
            while (!closed && !canTake()) {
                takeable.awaitUninterruptibly();
            }
            if (closed) {
                return Optional.empty();
            }
            Task<K, V> task = order.take();
            taken.add(task);
            signalTaker();
            return Optional.of(task);
        });
    }

    /** Returns whether this thread may run the handler. The task may have been cancelled in an executor's queue. */
    boolean begin(Task<K, V> task) {
        return locked(() -> {
            if (!task.cancelled) {
                task.thread = Thread.currentThread();
                lastBegunSequence.merge(task.partition(), task.sequence, Math::max);
            }
            return !task.cancelled;
        });
    }

    /** An outcome after {@link #close} does not count, because a handler may return early when it is interrupted. */
    void end(Task<K, V> task, Task.Outcome outcome) {
        change(() -> {
            task.thread = null;
            taken.remove(task);
            order.release(task);
            if (outcome != Task.Outcome.UNFINISHED && !closed) {
                task.outcome = outcome;
                remove(task);
            }
        });
    }

    boolean runsHandler(Thread thread) {
        return locked(() -> taken.stream().anyMatch(task -> thread.equals(task.thread)));
    }

    /** Whether the outcome of the task still counts. */
    boolean owns(Task<K, V> task) {
        return locked(() -> !closed && unfinished.contains(task));
    }

    /** Handlers that run go on, but no further attempt begins. */
    void cancel(Predicate<Task<?, ?>> chosen) {
        change(() -> {
            unfinished.stream().filter(chosen).forEach(task -> task.cancelled = true);
            order.removeCancelled();
            cancellation.signalAll();
        });
    }

    /** Cancels those of the tasks that no later record of their partition has overtaken. */
    void cancelTail(Predicate<Task<?, ?>> chosen) {
        cancel(chosen.and(task -> task.sequence >= lastBegunSequence.getOrDefault(task.partition(), 0L)));
    }

    void drop(Predicate<Task<?, ?>> chosen) {
        change(() -> {
            cancel(chosen);
            List.copyOf(unfinished).stream().filter(chosen).forEach(this::remove);
            lastBegunSequence.keySet().retainAll(firstUnfinished().keySet());
        });
    }

    /** There is no room from now on, but records that were already requested are still handled. */
    void endDemand() {
        change(() -> demandEnded = true);
    }

    /** Tasks that are added from now on are cancelled. */
    void seal() {
        change(() -> sealed = true);
    }

    /** Interrupts the handlers that still run, and ends {@link #take}. */
    void close() {
        change(() -> {
            closed = true;
            cancel(task -> true);
            taken.stream().map(task -> task.thread).filter(Objects::nonNull).forEach(Thread::interrupt);
            takeable.signalAll();
        });
    }

    private int room() {
        return demandEnded || sealed || bytes >= maxBytes ? 0 : maxRecords - unfinished.size();
    }

    private void remove(Task<K, V> task) {
        if (unfinished.remove(task)) {
            bytes -= task.bytes;
        }
    }

    private boolean canTake() {
        return order.readyCount() > 0 && taken.size() < concurrency;
    }

    private void signalTaker() {
        if (canTake()) {
            takeable.signal();
        }
    }

    /** An interrupt ends the wait, and stays set. */
    private static boolean await(Condition condition, BooleanSupplier reached, Duration timeout) {
        try {
            long leftNanos = timeout.toNanos();
            while (leftNanos > 0 && !reached.getAsBoolean()) {
                leftNanos = condition.awaitNanos(leftNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return reached.getAsBoolean();
    }

    private void change(Runnable action) {
        lock.lock();
        try {
            action.run();
            signalTaker();
            progress.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
