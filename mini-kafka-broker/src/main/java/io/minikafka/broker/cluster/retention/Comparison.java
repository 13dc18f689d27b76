package io.minikafka.broker.cluster.retention;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.topic.config.SharedRetention;
import io.minikafka.common.api.DescribeRetention.Difference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the reports of the nodes at one moment. The clocks of all nodes count, and the settings of those with partitions. Immutable. */
final class Comparison {
    /** How long the last report of a node counts. */
    static final Duration VALIDITY = Duration.ofHours(1);

    static final String UNCONFIRMED = "unconfirmed";

    private final int self;
    private final long nowNanos;
    private final List<Integer> brokers;
    private final List<NodeReport> counted;
    private final SortedMap<Integer, Map<String, String>> settings = new TreeMap<>();

    /** @param reports with that of {@code self} */
    Comparison(
            int self,
            Collection<BrokerImage> nodes,
            BrokerConfigs dynamic,
            Collection<NodeReport> reports,
            long nowNanos) {
        this.self = self;
        this.nowNanos = nowNanos;
        this.brokers = BrokerImage.idsOf(nodes, node -> node.role().hasPartitions());
        List<Integer> members = BrokerImage.idsOf(nodes, node -> true);
        List<NodeReport> known = reports.stream()
                .filter(report -> report.id() == self || members.contains(report.id()))
                .toList();
        List<NodeReport> recent = known.stream()
                .filter(report -> report.ageMs(nowNanos) < VALIDITY.toMillis())
                .toList();
        this.counted = areEnough(recent) ? recent : known;
        ofBrokers(counted).forEach(report -> settings.put(report.id(), report.settingsWith(dynamic)));
    }

    /** Whether this broker lacks the report of a second one, which would show that its own values are wrong. */
    boolean isAlone() {
        return brokers.contains(self) && !areEnough(counted);
    }

    ClockVote clocks() {
        SortedMap<Integer, Long> clocksMs = new TreeMap<>();
        counted.forEach(report -> clocksMs.put(report.id(), report.clockMsAt(nowNanos)));
        return new ClockVote(self, clocksMs);
    }

    /** @param usedMs the time that this broker uses */
    SharedRetention retention(long usedMs) {
        Map<Integer, Map<String, String>> others = new TreeMap<>();
        ofBrokers(counted).forEach(report -> others.put(report.id(), report.settings()));
        others.remove(self);
        return new SharedRetention(others, clocks().marginMs(usedMs), isAlone());
    }

    Map<Lifetime, Long> longestLifetimesMs() {
        Map<Lifetime, Long> longest = new EnumMap<>(Lifetime.class);
        for (Lifetime kind : Lifetime.values()) {
            for (String value : brokersByValue(kind.setting).keySet()) {
                longest.merge(kind, Long.parseLong(value) * kind.unitMs, Math::max);
            }
        }
        return longest;
    }

    List<Difference> differences() {
        List<Difference> found = new ArrayList<>();
        if (isAlone()) {
            found.add(new Difference(
                    UNCONFIRMED,
                    "broker " + self + " has reached no other broker to compare its settings and clock with,"
                            + " so it lets nothing expire and compacts nothing",
                    "start the other brokers, or remove those that are lost: mini-kafka cluster remove ID"));
        }
        clocks().difference().ifPresent(found::add);
        settings.values().stream()
                .flatMap(values -> values.keySet().stream())
                .distinct()
                .filter(name -> brokersByValue(name).size() > 1)
                .forEach(name -> found.add(difference(name)));
        return found;
    }

    private Difference difference(String name) {
        String values = brokersByValue(name).entrySet().stream()
                .map(value -> (value.getKey().isEmpty() ? "empty" : value.getKey())
                        + (value.getValue().size() == 1 ? " on broker " : " on brokers ")
                        + String.join(", ", value.getValue()))
                .collect(Collectors.joining(" and "));
        return new Difference(
                name,
                name + " is " + values + "; all brokers keep what any of them would keep",
                "give all brokers the same value. A broker that is down counts for " + VALIDITY.toMinutes()
                        + " minutes");
    }

    private Map<String, List<String>> brokersByValue(String name) {
        Map<String, List<String>> byValue = new LinkedHashMap<>();
        settings.forEach((id, values) -> {
            if (values.containsKey(name)) {
                byValue.computeIfAbsent(values.get(name), first -> new ArrayList<>())
                        .add(id.toString());
            }
        });
        return byValue;
    }

    /** One of two brokers has to go on alone, or a single failure would stop retention. */
    private boolean areEnough(List<NodeReport> reports) {
        return brokers.size() <= 2 || ofBrokers(reports).size() >= 2;
    }

    private List<NodeReport> ofBrokers(List<NodeReport> reports) {
        return reports.stream().filter(report -> brokers.contains(report.id())).toList();
    }
}
