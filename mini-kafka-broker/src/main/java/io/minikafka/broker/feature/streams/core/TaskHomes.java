package io.minikafka.broker.feature.streams.core;

import java.util.Map;

/**
 * The process that ran each task in an earlier assignment, and therefore has its state on disk. Kafka Streams keeps its process id in the
 * state directory, but does not tell the broker which tasks it has there.
 *
 * @param members how many members shared that assignment
 */
public record TaskHomes(Map<Task, String> processIds, int members) {
    public static final TaskHomes NONE = new TaskHomes(Map.of(), 0);

    private static final int TASK_BYTES = 64;

    boolean isHome(Task task, String processId) {
        return processId.equals(processIds.get(task));
    }

    /** The estimated heap. */
    public long bytes() {
        return (long) TASK_BYTES * processIds.size()
                + processIds.values().stream()
                        .distinct()
                        .mapToLong(String::length)
                        .sum();
    }
}
