package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.DistantLink;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.Redis;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.benchmarks.system.SlowDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What each system's own producer achieves without any setting, and with the fixed settings that suit each load best. */
final class DefaultsBenchmark implements Benchmark {
    private static final String SHARE = ", as a share of the best settings";

    private enum Place {
        LOCAL("", "one broker on the local disk"),
        CLOUD("-cloud", "one broker on the cloud volume of slow-disk"),
        TLS("-tls", "one broker with TLS"),
        CLUSTER("-cluster", "three brokers with 3 replicas"),
        DISTANT("-distant", "one broker behind a round trip of 20 ms");

        final String suffix;
        final String text;

        Place(String suffix, String text) {
            this.suffix = suffix;
            this.text = text;
        }
    }

    /** @param connection the settings that every client needs */
    private record Target(Server server, Map<String, String> connection, List<SlowDisk> disks) {}

    private final Place place;
    private final List<ProducerLoad> loads;
    private final Map<Stand, Target> targets = new HashMap<>();
    private final Map<Stand, Integer> runs = new HashMap<>();

    private DefaultsBenchmark(Place place, List<ProducerLoad> loads) {
        this.place = place;
        this.loads = loads;
    }

    static List<Benchmark> all() {
        return Stream.of(Place.values())
                .<Benchmark>map(place -> new DefaultsBenchmark(place, List.of(ProducerLoad.values())))
                .toList();
    }

    @Override
    public String name() {
        return "defaults" + place.suffix;
    }

    @Override
    public String what() {
        return "each system's own producer without settings, and with the best of a few values of linger.ms and batch.size; "
                + place.text + "; loads: " + Loads.names(loads);
    }

    @Override
    public Benchmark only(List<String> names) {
        return new DefaultsBenchmark(place, Loads.named(names, loads));
    }

    @Override
    public List<BrokerSystem> peers() {
        return place == Place.LOCAL && loads.contains(ProducerLoad.SIXTEEN)
                ? List.of(new Kafka(), Redis.synced())
                : List.of(new Kafka());
    }

    @Override
    public Optional<String> missing() {
        return place == Place.CLOUD ? SlowDisk.missing() : Optional.empty();
    }

    @Override
    public long filledBytes() {
        return loads.stream().anyMatch(ProducerLoad::isStream) ? 6L << 30 : 0;
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>();
        for (ProducerLoad load : loads) {
            metrics.add(load.metric(name(), place == Place.LOCAL ? load.goal() : Goal.NONE));
            metrics.add(Metric.higher(name(), load.text + SHARE, "times", Goal.limit(0.85)));
        }
        return metrics;
    }

    @Override
    public void prepare(Stand stand) throws Exception {
        targets.put(
                stand,
                switch (place) {
                    case LOCAL -> new Target(stand.server(), Map.of(), List.of());
                    case CLOUD -> {
                        List<SlowDisk> disks = stand.mountSlowDisks(1, 4096 + 2000 * stand.seconds());
                        yield new Target(stand.server(), Map.of(), disks);
                    }
                    case TLS -> {
                        TlsSettings tls = TlsSettings.of(stand);
                        yield new Target(start(stand, tls.broker()), tls.clients(), List.of());
                    }
                    case CLUSTER -> {
                        stand.startCluster();
                        yield new Target(stand.server(), Map.of(), List.of());
                    }
                    case DISTANT -> {
                        DistantLink link = stand.keep(new DistantLink(Duration.ofMillis(20)));
                        Server server = start(
                                stand,
                                stand.ours()
                                        ? Map.of("advertised.port", "" + link.port())
                                        : Map.of("advertised.listeners", "PLAINTEXT://127.0.0.1:" + link.port()));
                        link.connectTo(server.port());
                        yield new Target(server, Map.of(), List.of());
                    }
                });
    }

    private static Server start(Stand stand, Map<String, String> settings) throws IOException {
        return stand.keep(
                stand.system().start(stand.newFolder(), settings, Stand.HEAP).awaitListening());
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        if (stand.system() instanceof Redis) { // its client has a connection for each thread, and no batching
            return Map.of(ProducerLoad.SIXTEEN.text, SyncLoad.SIXTEEN.run(stand));
        }
        int run = runs.merge(stand, 1, Integer::sum);
        Map<String, Double> figures = new LinkedHashMap<>();
        for (ProducerLoad load : loads) {
            List<Map<String, String>> order = new ArrayList<>(load.candidates());
            order.add(Map.of());
            Collections.rotate(order, run); // the first one follows another load, whose deletion may slow it down
            for (Map<String, String> settings : order) {
                figures.merge(
                        settings.isEmpty() ? load.text : load.text + TUNED,
                        measure(stand, load, settings),
                        (best, next) -> load.ratio(next, best) > 1 ? next : best);
            }
            if (stand.ours()) {
                figures.put(load.text + SHARE, load.ratio(figures.get(load.text), figures.get(load.text + TUNED)));
            }
        }
        return Collections.unmodifiableMap(figures);
    }

    /** Returns when the records are deleted, so that writing them does not slow down the next load. */
    private double measure(Stand stand, ProducerLoad load, Map<String, String> settings)
            throws IOException, InterruptedException {
        Target target = targets.get(stand);
        Map<String, Object> parameters = Work.with(
                stand,
                target.server,
                stand.newTopic(),
                Map.of("partitions", load.partitions, "connection", target.connection, "settings", settings));
        stand.worker().call("createTopic", parameters);
        target.disks.forEach(SlowDisk::slowDown);
        double figure = load.run(stand, parameters);
        target.disks.forEach(SlowDisk::speedUp);
        stand.worker().call("deleteTopic", parameters);
        if (load.isStream()) {
            Folders.syncAll();
        }
        return figure;
    }
}
