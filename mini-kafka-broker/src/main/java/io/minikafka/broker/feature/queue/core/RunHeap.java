package io.minikafka.broker.feature.queue.core;

import java.util.Arrays;
import java.util.List;

/**
 * A binary min-heap of runs, by time and then by offset. Each run knows its index, so that it is removed without the search of a
 * {@code PriorityQueue}, and without the 40 bytes for each element of a {@code TreeSet}.
 */
final class RunHeap {
    private static final int MIN_CAPACITY = 8;

    private LiveRun[] runs = new LiveRun[MIN_CAPACITY];
    private int size;

    boolean isEmpty() {
        return size == 0;
    }

    LiveRun first() {
        return runs[0];
    }

    List<LiveRun> copy() {
        return Arrays.asList(Arrays.copyOf(runs, size));
    }

    void add(LiveRun run) {
        if (size == runs.length) {
            runs = Arrays.copyOf(runs, size + size / 2);
        }
        sift(size++, run);
    }

    void remove(LiveRun run) {
        LiveRun last = runs[--size];
        runs[size] = null;
        if (run.heapIndex < size) {
            sift(run.heapIndex, last);
        }
        if (size > MIN_CAPACITY && size < runs.length / 4) {
            runs = Arrays.copyOf(runs, 2 * size);
        }
    }

    /** Moves the hole at {@code index} up or down to where {@code run} belongs. */
    private void sift(int index, LiveRun run) {
        int hole = index;
        while (hole > 0 && isBefore(run, runs[(hole - 1) / 2])) {
            put(hole, runs[(hole - 1) / 2]);
            hole = (hole - 1) / 2;
        }
        for (int child = 2 * hole + 1; child < size; child = 2 * hole + 1) {
            int least = child + 1 < size && isBefore(runs[child + 1], runs[child]) ? child + 1 : child;
            if (!isBefore(runs[least], run)) {
                break;
            }
            put(hole, runs[least]);
            hole = least;
        }
        put(hole, run);
    }

    private void put(int index, LiveRun run) {
        runs[index] = run;
        run.heapIndex = index;
    }

    private static boolean isBefore(LiveRun one, LiveRun other) {
        return one.untilMs != other.untilMs ? one.untilMs < other.untilMs : one.first < other.first;
    }
}
