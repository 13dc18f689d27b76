package io.minikafka.broker.cluster.replica;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** How often replicas have left and joined the ISRs of the partitions that this broker led. Threads: any. */
public final class IsrChangeCounts {
    private final LongAdder shrinks = new LongAdder();
    private final LongAdder expands = new LongAdder();

    void count(List<Integer> before, List<Integer> after) {
        if (!after.containsAll(before)) {
            shrinks.increment();
        }
        if (!before.containsAll(after)) {
            expands.increment();
        }
    }

    public long shrinks() {
        return shrinks.sum();
    }

    public long expands() {
        return expands.sum();
    }
}
