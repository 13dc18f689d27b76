package io.minikafka.broker.http.stream;

import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.overload.ClientKey;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Admission: a permit for each record stream. At the limit, a new stream evicts the oldest one of the {@link ClientKey} that has the most
 * (as in longest queue drop). That client must have more streams than the new one's would have then, so no client can hold all permits.
 * Among the streams that another broker forwards, the clients of that broker count.
 *
 * <p>Threads: any. The monitor of {@code held} guards everything.
 */
final class StreamLimiter {
    private final int limit;
    private final Deque<Permit> held = new ArrayDeque<>(); // oldest first

    StreamLimiter(int limit) {
        this.limit = limit;
    }

    /** Belongs to one stream until {@link #release}. */
    final class Permit {
        private final ClientKey host;
        private final ClientKey client;
        private Runnable ending; // null while the stream cannot be ended for others

        private Permit(ClientKey host, ClientKey client) {
            this.host = host;
            this.client = client;
        }

        /** From now on, {@code end} may be called on any thread to end the stream. */
        void started(Runnable end) {
            synchronized (held) {
                ending = end;
            }
        }

        void release() {
            synchronized (held) {
                held.remove(this);
            }
        }
    }

    /**
     * Acquires a permit for a stream to {@code host}.
     *
     * @param client for whom, if that is another broker; otherwise the same
     * @throws HttpRefusal if there is none
     */
    Permit acquire(String host, String client) {
        Permit permit = new Permit(ClientKey.of(host), ClientKey.of(client));
        Runnable ending = () -> {};
        synchronized (held) {
            if (held.size() >= limit) {
                Permit evicted = victimFor(permit);
                held.remove(evicted);
                ending = evicted.ending;
            }
            held.add(permit);
        }
        ending.run();
        return permit;
    }

    private Permit victimFor(Permit next) {
        List<Permit> ofHost =
                held.stream().filter(permit -> permit.host.equals(next.host)).toList();
        return fromWhoHasMost(held, permit -> permit.host, next)
                .or(() -> fromWhoHasMost(ofHost, permit -> permit.client, next))
                .orElseThrow(() -> HttpRefusal.busy(
                        "there are " + limit + " streams already; allowed: " + limit + " (http.max.streams)"));
    }

    private static Optional<Permit> fromWhoHasMost(
            Collection<Permit> permits, Function<Permit, ClientKey> owner, Permit next) {
        Map<ClientKey, Long> counts = permits.stream().collect(Collectors.groupingBy(owner, Collectors.counting()));
        long most = counts.values().stream().mapToLong(Long::longValue).max().orElse(0);
        long own = counts.getOrDefault(owner.apply(next), 0L);
        return permits.stream()
                .filter(permit -> permit.ending != null && counts.get(owner.apply(permit)) == most && most > own + 1)
                .findFirst();
    }
}
