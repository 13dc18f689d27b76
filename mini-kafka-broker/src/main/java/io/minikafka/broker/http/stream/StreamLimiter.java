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
 * Limits the record streams. At the limit, a new stream takes the place of another one: the oldest of the IP address that has the
 * most streams. That address must have more streams than the new one's would have then. So no client can take all places. If
 * all come from the same address, because another broker forwards them, those of its clients count.
 *
 * <p>Threads: any. The monitor of {@code taken} guards everything.
 */
final class StreamLimiter {
    private final int limit;
    private final Deque<Place> taken = new ArrayDeque<>(); // oldest first

    StreamLimiter(int limit) {
        this.limit = limit;
    }

    /** Belongs to one stream until {@link #free}. */
    final class Place {
        private final ClientKey host;
        private final ClientKey client;
        private Runnable ending; // null while the stream cannot be ended for others

        private Place(ClientKey host, ClientKey client) {
            this.host = host;
            this.client = client;
        }

        /** From now on, {@code end} may be called on any thread to end the stream. */
        void begun(Runnable end) {
            synchronized (taken) {
                ending = end;
            }
        }

        void free() {
            synchronized (taken) {
                taken.remove(this);
            }
        }
    }

    /**
     * Takes a place for a stream to {@code host}.
     *
     * @param client for whom, if that is another broker; otherwise the same
     * @throws HttpRefusal if there is none
     */
    Place take(String host, String client) {
        Place place = new Place(ClientKey.of(host), ClientKey.of(client));
        Runnable ending = () -> {};
        synchronized (taken) {
            if (taken.size() >= limit) {
                Place lost = placeFor(place);
                taken.remove(lost);
                ending = lost.ending;
            }
            taken.add(place);
        }
        ending.run();
        return place;
    }

    private Place placeFor(Place next) {
        List<Place> ofHost =
                taken.stream().filter(place -> place.host.equals(next.host)).toList();
        return fromWhoHasMost(taken, place -> place.host, next)
                .or(() -> fromWhoHasMost(ofHost, place -> place.client, next))
                .orElseThrow(() -> HttpRefusal.busy(
                        "there are " + limit + " streams already; allowed: " + limit + " (http.max.streams)"));
    }

    private static Optional<Place> fromWhoHasMost(
            Collection<Place> places, Function<Place, ClientKey> owner, Place next) {
        Map<ClientKey, Long> counts = places.stream().collect(Collectors.groupingBy(owner, Collectors.counting()));
        long most = counts.values().stream().mapToLong(Long::longValue).max().orElse(0);
        long own = counts.getOrDefault(owner.apply(next), 0L);
        return places.stream()
                .filter(place -> place.ending != null && counts.get(owner.apply(place)) == most && most > own + 1)
                .findFirst();
    }
}
