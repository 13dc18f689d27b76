package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Pause;
import java.util.List;
import java.util.Map;

/** The latency of the load of {@link SyncedBenchmark} at a moderate rate, and what the fsync adds to it. */
final class SyncedLatencyBenchmark implements Benchmark {
    private static final String SYNCED_TOPIC = "synced";
    private static final String PLAIN_TOPIC = "plain";
    private static final String PLAIN = "p50 without fsync";
    private static final String RATIO = "p50 with fsync / without";
    private static final Map<String, ?> LOAD = Map.of("rate", 5000, "values", "100");

    /** Mini Kafka's next checkpoint must not slow down the other system's run. */
    private static final long CHECKPOINT_MS = 6000;

    /** For each topic. The usual warm-up would end while the JIT compilers still occupy a core. */
    private static final int WARM_UP_RUNS = 5;

    @Override
    public String name() {
        return "kafka-synced-latency";
    }

    @Override
    public String what() {
        return "as kafka-synced, at 5,000 records a second: from when each was due to its acknowledgement";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(name(), "p50", "µs", Goal.factor(10)),
                Metric.lower(name(), "p99", "µs", Goal.factor(10)),
                Metric.lower(name(), PLAIN, "µs", Goal.NONE),
                Metric.lower(name(), RATIO, "times", Goal.limit(3)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public void prepare(Stand stand) {
        int partitions = SyncedBenchmark.PARTITIONS;
        Map<String, String> unsynced = stand.ours() ? Map.of("flush.policy", "os") : Map.of();
        Work.call(stand, "createTopic", PLAIN_TOPIC, Map.of("partitions", partitions, "configs", unsynced));
        Work.call(
                stand,
                "createTopic",
                SYNCED_TOPIC,
                Map.of("partitions", partitions, "configs", SyncedBenchmark.SYNCED));
        for (String topic : List.of(PLAIN_TOPIC, SYNCED_TOPIC)) {
            Map<String, Object> parameters = Work.with(stand, topic, LOAD);
            parameters.put("seconds", WARM_UP_RUNS * stand.seconds());
            stand.worker().call("keyedAtRate", parameters);
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Double> synced = Work.call(stand, "keyedAtRate", SYNCED_TOPIC, LOAD);
        double plain = Work.call(stand, "keyedAtRate", PLAIN_TOPIC, LOAD).get("p50");
        if (stand.ours()) {
            Pause.millis(CHECKPOINT_MS);
        }
        return Map.of(
                "p50", synced.get("p50"), "p99", synced.get("p99"), PLAIN, plain, RATIO, synced.get("p50") / plain);
    }
}
