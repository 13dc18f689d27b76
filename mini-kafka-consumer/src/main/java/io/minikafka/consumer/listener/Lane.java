package io.minikafka.consumer.listener;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished tasks of one partition, in the order in which they were read.
 *
 * <p>Threads: the holder of the buffer's lock.
 */
final class Lane<K extends @Nullable Object, V extends @Nullable Object> {
    final Set<Task<K, V>> tasks = new LinkedHashSet<>();
    long bytes;
    /** The tasks before this one are overtaken. */
    long lastBegunSequence;
    /** The polling thread wants to know when no more than so many tasks are left; -1 if it does not. */
    int refillAt = -1;

    void add(Task<K, V> task) {
        tasks.add(task);
        bytes += task.bytes;
    }

    /** Returns whether the task was here. */
    boolean remove(Task<K, V> task) {
        boolean removed = tasks.remove(task);
        bytes -= removed ? task.bytes : 0;
        return removed;
    }
}
