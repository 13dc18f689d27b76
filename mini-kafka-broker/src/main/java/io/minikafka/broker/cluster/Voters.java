package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses which brokers keep the metadata log: 1, 3 or 5 of them. Pure.
 *
 * <p>An even number is less reliable than the odd one below it. So the log only grows when both new voters are ready.
 */
final class Voters {
    private static final int MOST = 5;

    private Voters() {}

    /** How many of so many brokers should vote. */
    static int count(int brokers) {
        return Math.min(MOST, brokers - 1 + brokers % 2);
    }

    /**
     * How many voters the cluster still gets. Until then it may have to wait for a broker that fails. 0 if nobody knows.
     *
     * @param known empty if the broker that is asked is no voter
     */
    static int missing(MetadataImage image, Set<Integer> known) {
        int brokers = image.brokerIds(Voters::isCandidate).size();
        boolean hasRoles = image.brokers().values().stream()
                .anyMatch(broker -> !broker.role().mayVote());
        return known.isEmpty() && (brokers > MOST || hasRoles) ? 0 : Math.max(0, count(brokers) - known.size());
    }

    /** The ids of the brokers that should vote. Those that do so already stay if they can. Otherwise running ones are preferred. */
    static List<Integer> wanted(MetadataImage image, Set<Integer> current) {
        List<Integer> staying = image.brokers().values().stream()
                .filter(Voters::isCandidate)
                .sorted(Comparator.comparing(broker -> !runs(broker)))
                .map(BrokerImage::id)
                .toList();
        return Stream.concat(
                        staying.stream().filter(current::contains),
                        staying.stream().filter(id -> !current.contains(id)))
                .limit(count(staying.size()))
                .toList();
    }

    /**
     * The next step towards the wanted voters: one is added or removed, or addresses change. Those that have ended or will soon go
     * first: if a running one went before them, the others could lose their majority.
     *
     * @param ready brokers that run and have a metadata log
     * @param withoutLog brokers that run and have none, though they may be voters: they have a new disk
     * @return the same as {@code current} if there is nothing to do now
     */
    static Map<Integer, InetSocketAddress> next(
            MetadataImage image, Map<Integer, InetSocketAddress> current, Set<Integer> ready, Set<Integer> withoutLog) {
        Map<Integer, InetSocketAddress> next = new TreeMap<>(current);
        next.replaceAll((id, address) -> moved(address, image.brokers().get(id)));
        if (!next.equals(current)) {
            return next;
        }
        List<Integer> wanted = wanted(image, current.keySet());
        List<Integer> missing = new ArrayList<>(wanted);
        missing.removeAll(current.keySet());
        current.keySet().stream()
                .filter(id -> withoutLog.contains(id) || (missing.isEmpty() && !wanted.contains(id)))
                .min(Comparator.<Integer, Boolean>comparing(ready::contains)
                        .thenComparing(id -> stays(image.brokers().get(id))))
                .filter(id -> withoutLog.contains(id) || keepMajority(current.keySet(), id, ready))
                .ifPresentOrElse(next::remove, () -> {
                    if (!missing.isEmpty() && ready.containsAll(missing)) {
                        int added = missing.get(0);
                        next.put(added, image.brokers().get(added).address());
                    }
                });
        return next;
    }

    private static boolean keepMajority(Set<Integer> voters, int removed, Set<Integer> ready) {
        long running = voters.stream()
                .filter(id -> id != removed && ready.contains(id))
                .count();
        return 2 * running > voters.size() - 1;
    }

    private static boolean runs(BrokerImage broker) {
        return broker.state() == BrokerImage.State.ACTIVE;
    }

    private static boolean isCandidate(BrokerImage broker) {
        return !broker.leaving() && broker.role().mayVote();
    }

    private static boolean stays(BrokerImage broker) {
        return broker != null && !broker.leaving() && runs(broker);
    }

    /** The address in the metadata, if it is another one. One that is resolved may be the same. */
    private static InetSocketAddress moved(InetSocketAddress known, BrokerImage broker) {
        boolean same = broker == null
                || (broker.port() == known.getPort() && broker.host().equals(known.getHostString()));
        return same ? known : broker.address();
    }
}
