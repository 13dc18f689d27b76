package io.minikafka.consumer.listener;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tasks for one call of the handler, from the moment when they are taken. The buffer's lock guards the thread. */
final class Turn<K extends @Nullable Object, V extends @Nullable Object> {
    final List<Task<K, V>> tasks;

    @Nullable
    Thread thread; // while the handler runs

    Turn(List<Task<K, V>> tasks) {
        this.tasks = tasks;
    }

    boolean isCancelled() {
        return tasks.stream().allMatch(task -> task.cancelled);
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    /** As {@link Task#hashCode}. */
    @Override
    public int hashCode() {
        return Long.hashCode(tasks.get(0).sequence);
    }

    @Override
    public String toString() {
        return tasks.size() == 1 ? tasks.get(0).toString() : tasks.size() + " records from " + tasks.get(0) + " on";
    }
}
