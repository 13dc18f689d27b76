package io.minikafka.broker.overload;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Clients that wait for a thread, or for memory. Addresses share it equally, so whoever opens a thousand connections holds up mostly
 * himself: a client of an address where nobody else waits comes next. Of one address, who needs little comes first, but some turns are
 * for who has waited longest.
 *
 * <p>The addresses take turns as in start-time fair queueing (Goyal, Vin, Cheng: 1996).
 *
 * <p>Threads: one at a time.
 */
public final class FairQueue<K, T> {
    /** What each turn takes at least, in nanoseconds or bytes. */
    private static final long MIN_COST = 10_000;

    private final int turnsByAge;
    private final Map<K, Group<K, T>> groups = new HashMap<>(); // by address
    private final NavigableSet<Group<K, T>> order = new TreeSet<>(
            Comparator.<Group<K, T>>comparingLong(group -> group.start).thenComparingLong(group -> group.number));
    private long now; // when the latest turn began, if all addresses had been served at the same time
    private long added;
    private int size;

    /** Of one client; equal only to itself. */
    public static final class Place<K, T> {
        private final T client;
        private final Group<K, T> group;
        private final long need;
        private final long number; // among clients that need the same, the first one comes first

        private Place(T client, Group<K, T> group, long need, long number) {
            this.client = client;
            this.group = group;
            this.need = need;
            this.number = number;
        }

        public T client() {
            return client;
        }
    }

    /** The clients of one address. */
    private static final class Group<K, T> {
        private final K address;
        private final long number; // among addresses with the same start, the first one comes first
        private final Set<Place<K, T>> byAge = new LinkedHashSet<>();
        private final NavigableSet<Place<K, T>> byNeed = new TreeSet<>(
                Comparator.<Place<K, T>>comparingLong(place -> place.need).thenComparingLong(place -> place.number));
        private long start; // of its next turn, on the clock of now
        private int turns;

        private Group(K address, long start, long number) {
            this.address = address;
            this.start = start;
            this.number = number;
        }
    }

    /** @param turnsByAge one of so many turns of an address is for who has waited longest */
    public FairQueue(int turnsByAge) {
        this.turnsByAge = turnsByAge;
    }

    public Place<K, T> add(T client, K address, long need) {
        Group<K, T> group = groups.computeIfAbsent(address, first -> new Group<>(first, now, added));
        Place<K, T> place = new Place<>(client, group, need, added++);
        group.byAge.add(place);
        group.byNeed.add(place);
        order.add(group);
        size++;
        return place;
    }

    /** Whose turn is next, if nobody else comes. There must be one. */
    public Place<K, T> first() {
        Group<K, T> group = order.first();
        boolean isByAge = (group.turns + 1) % turnsByAge == 0;
        return isByAge ? group.byAge.iterator().next() : group.byNeed.first();
    }

    /** The same, and the client leaves the line. {@link #used} has to follow. */
    public Place<K, T> next() {
        Place<K, T> next = first();
        next.group.turns++;
        now = Math.max(now, next.group.start);
        remove(next);
        return next;
    }

    /** The turn took so many nanoseconds, or bytes. */
    public void used(Place<K, T> place, long cost) {
        long counted = MIN_COST + cost;
        Group<K, T> group = place.group;
        boolean waits = order.remove(group); // before its order changes
        group.start += counted;
        if (waits) {
            order.add(group);
        }
        // New addresses must not come before those that have waited longer.
        now += counted / (order.size() + (waits ? 0 : 1));
    }

    public void remove(Place<K, T> place) {
        Group<K, T> group = place.group;
        group.byAge.remove(place);
        group.byNeed.remove(place);
        if (group.byAge.isEmpty()) {
            groups.remove(group.address);
            order.remove(group);
        }
        size--;
    }

    public int size() {
        return size;
    }
}
