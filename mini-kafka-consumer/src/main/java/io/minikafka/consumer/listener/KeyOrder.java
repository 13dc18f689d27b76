package io.minikafka.consumer.listener;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next task: the oldest one that is the first of its key. Taking the oldest lets the committed offsets advance.
 *
 * <p>Threads: the holder of the buffer's lock.
 */
final class KeyOrder<K extends @Nullable Object, V extends @Nullable Object> {
    private final Map<Object, Queue<Task<K, V>>> byKey = new HashMap<>();
    private final Queue<Task<K, V>> ready = new PriorityQueue<>(Comparator.comparingLong(task -> task.sequence));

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

    /** The task blocks its key until {@link #release}. */
    Task<K, V> take() {
        Task<K, V> task = ready.remove();
        task.taken = true;
        return task;
    }

    void release(Task<K, V> task) {
        Queue<Task<K, V>> ofKey = byKey.get(task.orderKey);
        ofKey.remove();
        if (ofKey.isEmpty()) {
            byKey.remove(task.orderKey);
        } else {
            ready.add(ofKey.element());
        }
    }

    /** A cancelled task that was taken still blocks its key, because its handler may be running. */
    void removeCancelled() {
        byKey.values().forEach(ofKey -> ofKey.removeIf(task -> task.cancelled && !task.taken));
        byKey.values().removeIf(Queue::isEmpty);
        ready.clear();
        byKey.values().stream().map(Queue::element).filter(task -> !task.taken).forEach(ready::add);
    }
}
