package io.minikafka.broker.stats;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the records that each client writes to each topic. When the table is full, further clients are not counted.
 *
 * <p>Threads: any. Threads that add a pair at the same moment may each exceed the limit by one.
 */
public final class Writers {
    public static final int MAX_PAIRS = 5_000;

    private final Map<Pair, LongAdder> counts = new ConcurrentHashMap<>();

    /**
     * A client and a topic.
     *
     * @param client the name that the client has told; empty if it has not
     * @param isForwarded whether another broker has stored the records
     */
    public record Pair(String topic, String client, String principal, String host, boolean isForwarded) {
        // The generated methods would cost the first write the setup of method handles.
        @Override
        public int hashCode() {
            return ((topic.hashCode() * 31 + client.hashCode()) * 31 + principal.hashCode()) * 31 + host.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Pair pair
                    && topic.equals(pair.topic)
                    && client.equals(pair.client)
                    && principal.equals(pair.principal)
                    && host.equals(pair.host)
                    && isForwarded == pair.isForwarded;
        }
    }

    /** Counts a write to a partition of this broker. It takes one lookup for a whole batch. */
    public void wrote(String topic, String client, String principal, String host, int records) {
        add(new Pair(topic, client, principal, host, false), records);
    }

    public void add(Pair pair, int records) {
        LongAdder count = counts.get(pair);
        if (count == null && counts.size() < MAX_PAIRS) {
            count = counts.computeIfAbsent(pair, added -> new LongAdder());
        }
        if (count != null) {
            count.add(records);
        }
    }

    /** A live view. */
    public Map<Pair, LongAdder> counts() {
        return Collections.unmodifiableMap(counts);
    }

    public void forget(Pair pair) {
        counts.remove(pair);
    }
}
