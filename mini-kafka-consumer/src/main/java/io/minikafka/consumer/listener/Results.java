package io.minikafka.consumer.listener;

import io.minikafka.common.client.SerializedRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The tasks of one partition that no transaction has taken yet, in the order in which they were read. A finished task waits here with
 * its outputs until all before it are finished, so that the committed offset alone says which outputs are written.
 *
 * <p>Threads: the holder of the buffer's lock.
 */
final class Results {
    /** About what the objects of a task or of an output take. */
    private static final int OBJECT_BYTES = 200;

    /** The tasks that were due while the results were at their limit. */
    final List<Task<?, ?>> held = new ArrayList<>();

    private final Queue<Task<?, ?>> tasks = new ArrayDeque<>();
    private long bytes; // of the finished tasks
    private long maxBytes;

    void add(Task<?, ?> task) {
        tasks.add(task);
    }

    /** The first task may always run, because all results wait for it. */
    boolean admits(Task<?, ?> task) {
        return hasRoom() || task.equals(tasks.peek());
    }

    boolean hasRoom() {
        return bytes < maxBytes;
    }

    /** Returns whether a transaction has nothing to take before this task. */
    boolean finished(Task<?, ?> task) {
        task.resultBytes = OBJECT_BYTES + task.bytes;
        for (SerializedRecord output : task.outputs) {
            task.resultBytes += OBJECT_BYTES + lengthOf(output.key) + lengthOf(output.value);
            task.resultBytes += Task.bytesOf(output.headers);
        }
        bytes += task.resultBytes;
        return task.equals(tasks.peek());
    }

    /**
     * Moves the finished tasks at the front to a transaction, and sets the limit for the others.
     *
     * @param position the offset after the last record that was read
     * @return the offset to commit with them
     */
    long takeFinished(List<Task<?, ?>> taken, long position, long limitBytes) {
        maxBytes = limitBytes;
        while (!tasks.isEmpty() && tasks.element().outcome.finishes()) {
            bytes -= tasks.element().resultBytes;
            taken.add(tasks.remove());
        }
        return tasks.isEmpty() ? position : tasks.element().record.offset();
    }

    private static int lengthOf(byte[] data) {
        return data == null ? 0 : data.length;
    }
}
