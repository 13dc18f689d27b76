package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.ProcessFigures;
import io.minikafka.benchmarks.system.Server;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Three brokers that replicate each other, of which one is killed. */
final class ClusterBenchmark implements WritingBenchmark {
    private static final String NAME = "cluster";
    private static final String PAUSE = "pause of writes after kill -9 of the leader";
    private static final String MEMORY = "memory of all brokers";
    private static final int SETTLE_MS = 5000;
    private static final int WRITE_SECONDS = 20; // Kafka notices a dead broker after 9 s

    private final Map<Stand, List<Server>> clusters = new HashMap<>();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "three brokers, 3 replicas, min.insync.replicas=2: records of 100 bytes to 6 partitions, idempotent and with"
                + " acks=all; CPU and memory of the three together; then a record every 5 ms while the leader is killed";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, Work.RATE, "records/s", Goal.NONE),
                Metric.lower(NAME, Work.BROKER_CPU, "s/M", Goal.NONE),
                Metric.lower(NAME, MEMORY, "MB", Goal.NONE),
                Metric.lower(NAME, PAUSE, "s", Goal.limit(1)));
    }

    @Override
    public void prepare(Stand stand) {
        List<Server> brokers = new ArrayList<>(stand.system().startCluster(stand.folder(), Map.of()));
        brokers.forEach(stand::keep);
        brokers.forEach(Server::awaitListening);
        clusters.put(stand, brokers);
    }

    @Override
    public long filledBytes() {
        return 6L << 30;
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        List<Server> brokers = clusters.get(stand);
        String topic = stand.newTopic();
        call(stand, "createTopic", topic, Map.of("partitions", 6, "configs", Map.of()));
        double cpuBefore = sum(brokers, ProcessFigures::cpuSeconds);
        Map<String, Double> written =
                call(stand, "produce", topic, Map.of("settings", Map.of(), "values", "100", "producers", 1));
        double cpu = sum(brokers, ProcessFigures::cpuSeconds) - cpuBefore;
        double bytes = sum(brokers, ProcessFigures::residentBytes);
        call(stand, "deleteTopic", topic, Map.of());
        return Map.of(
                Work.RATE,
                written.get("records") / written.get("seconds"),
                Work.BROKER_CPU,
                cpu / written.get("records") * 1e6,
                MEMORY,
                bytes / 1e6,
                PAUSE,
                pauseAfterKill(stand, brokers));
    }

    private double pauseAfterKill(Stand stand, List<Server> brokers) {
        String topic = stand.newTopic();
        call(stand, "createTopic", topic, Map.of("partitions", 1, "configs", Map.of()));
        int leader = call(stand, "leader", topic, Map.of()).get("broker").intValue() - 1;
        stand.worker().send("pause", with(stand, topic, Map.of("seconds", WRITE_SECONDS)));
        Pause.millis(SETTLE_MS);
        brokers.get(leader).kill();
        double pause = stand.worker().answer().get("seconds");
        brokers.set(leader, stand.keep(brokers.get(leader).startAgain()).awaitListening());
        Pause.millis(SETTLE_MS); // the broker copies what it has missed
        return pause;
    }

    private static double sum(List<Server> brokers, ToDoubleFunction<ProcessFigures> figure) {
        return brokers.stream().map(Server::figures).mapToDouble(figure).sum();
    }

    private Map<String, Double> call(Stand stand, String task, String topic, Map<String, ?> parameters) {
        return stand.worker().call(task, with(stand, topic, parameters));
    }

    private Map<String, Object> with(Stand stand, String topic, Map<String, ?> parameters) {
        Map<String, Object> all = new HashMap<>();
        all.put("address", clusters.get(stand).stream().map(Server::address).collect(Collectors.joining(",")));
        all.put("topic", topic);
        all.put("seconds", stand.seconds());
        all.putAll(parameters);
        return all;
    }
}
