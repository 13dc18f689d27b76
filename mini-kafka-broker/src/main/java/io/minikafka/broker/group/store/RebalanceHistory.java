package io.minikafka.broker.group.store;

import io.minikafka.broker.group.model.Cause;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The latest rebalances of one group, and the number of all. On the coordinator's owner only. */
public final class RebalanceHistory {
    /** The largest number of rebalances that are kept. */
    static final int MAX_CHANGES = 100;

    /** The largest number of partitions in all of them together. The latest rebalance is always kept. */
    static final int MAX_MOVES = 5_000;

    /** The size of this object with its collections. */
    private static final int OWN_BYTES = 250;

    private final Deque<Rebalance> latest = new ArrayDeque<>(2);
    private final Map<Cause.Kind, Long> counts = new EnumMap<>(Cause.Kind.class);
    private int moves;
    private long bytes = OWN_BYTES;

    public void add(Rebalance rebalance) {
        latest.addLast(rebalance);
        moves += rebalance.moves().size();
        bytes += rebalance.bytes();
        counts.merge(rebalance.cause().kind(), 1L, Long::sum);
        while (latest.size() > MAX_CHANGES || (moves > MAX_MOVES && latest.size() > 1)) {
            removeOldest();
        }
    }

    private void removeOldest() {
        Rebalance oldest = latest.removeFirst();
        moves -= oldest.moves().size();
        bytes -= oldest.bytes();
    }

    /** Keeps only the counts. */
    void clear() {
        while (!latest.isEmpty()) {
            removeOldest();
        }
    }

    /** The estimated heap. */
    long bytes() {
        return bytes;
    }

    /** Oldest first. */
    public List<Rebalance> latest() {
        return List.copyOf(latest);
    }

    /** The number of all rebalances by cause, including those that are no longer kept. */
    public Map<Cause.Kind, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }
}
