package io.minikafka.broker.overload;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Fair queue: start-time fair queueing (Goyal, Vin, Cheng: 1996) of items that wait for a thread or for memory.
 *
 * <p>The items of one key are a flow, and all flows get equal shares. So a client that queues a thousand items delays mostly itself:
 * the item of a new flow comes next. Within a flow, the item with the lowest estimated cost comes first, but the oldest one comes
 * at regular intervals, so that none starves.
 *
 * <p>Threads: one at a time.
 */
public final class FairQueue<K, T> {
    /** The least that an item is charged, in nanoseconds or bytes. */
    private static final long MIN_COST = 10_000;

    private final int oldestEvery;
    private final Map<K, Flow<T>> flows = new HashMap<>();
    private final NavigableSet<Flow<T>> byStart = new TreeSet<>(
            Comparator.<Flow<T>>comparingLong(flow -> flow.start).thenComparingLong(flow -> flow.sequence));
    private long virtualTime; // when the latest item began, if all flows had been served at the same time
    private long added;
    private int size;

    /** An item in the queue; equal only to itself. */
    public static final class Entry<T> {
        private final T item;
        private final Flow<T> flow;
        private final long estimatedCost;
        private final long sequence; // breaks ties: the older entry comes first

        private Entry(T item, Flow<T> flow, long estimatedCost, long sequence) {
            this.item = item;
            this.flow = flow;
            this.estimatedCost = estimatedCost;
            this.sequence = sequence;
        }

        public T item() {
            return item;
        }
    }

    private static final class Flow<T> {
        private final Object key;
        private final long sequence; // breaks ties: the older flow comes first
        private final Set<Entry<T>> byAge = new LinkedHashSet<>();
        private final NavigableSet<Entry<T>> byCost =
                new TreeSet<>(Comparator.<Entry<T>>comparingLong(entry -> entry.estimatedCost)
                        .thenComparingLong(entry -> entry.sequence));
        private long start; // of its next item, in virtual time
        private int served;

        private Flow(Object key, long start, long sequence) {
            this.key = key;
            this.start = start;
            this.sequence = sequence;
        }
    }

    /** @param oldestEvery one in so many items of a flow is its oldest; 1 keeps the order of each flow */
    public FairQueue(int oldestEvery) {
        this.oldestEvery = oldestEvery;
    }

    public Entry<T> add(T item, K key, long estimatedCost) {
        Flow<T> flow = flows.computeIfAbsent(key, first -> new Flow<>(first, virtualTime, added));
        Entry<T> entry = new Entry<>(item, flow, estimatedCost, added++);
        flow.byAge.add(entry);
        flow.byCost.add(entry);
        byStart.add(flow);
        size++;
        return entry;
    }

    /** The entry that is next, unless another one is added. The queue must not be empty. */
    public Entry<T> first() {
        Flow<T> flow = byStart.first();
        boolean isByAge = (flow.served + 1) % oldestEvery == 0;
        return isByAge ? flow.byAge.iterator().next() : flow.byCost.first();
    }

    /** Removes the {@link #first} entry, to serve it. {@link #charge} has to follow. */
    public Entry<T> next() {
        Entry<T> next = first();
        next.flow.served++;
        virtualTime = Math.max(virtualTime, next.flow.start);
        remove(next);
        return next;
    }

    /** Charges the flow of a served entry with what it has cost, in nanoseconds or bytes. */
    public void charge(Entry<T> entry, long cost) {
        long charged = MIN_COST + cost;
        Flow<T> flow = entry.flow;
        boolean isQueued = byStart.remove(flow); // before its order changes
        flow.start += charged;
        if (isQueued) {
            byStart.add(flow);
        }
        // New flows must not come before those that have waited longer.
        virtualTime += charged / (byStart.size() + (isQueued ? 0 : 1));
    }

    public void remove(Entry<T> entry) {
        Flow<T> flow = entry.flow;
        flow.byAge.remove(entry);
        flow.byCost.remove(entry);
        if (flow.byAge.isEmpty()) {
            flows.remove(flow.key);
            byStart.remove(flow);
        }
        size--;
    }

    public int size() {
        return size;
    }

    int size(K key) {
        Flow<T> flow = flows.get(key);
        return flow == null ? 0 : flow.byAge.size();
    }
}
