package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.util.List;
import java.util.Map;

/** How soon a {@code KafkaConsumer} whose fetch has been waiting gets its record. A missed wake-up shows as a delay of seconds. */
record WakeUpBenchmark(String name, String what, int minBytes, int smallSize, int size) implements WritingBenchmark {
    private static final String TOPIC = "waiting";
    private static final String LONGEST = "longest";
    private static final int PAUSE_MS = 250;

    /** With the default of 3 s, each run then includes one of Mini Kafka's periodic syncs. */
    private static final int RUN_FACTOR = 2;

    private static final int WARM_UP_FACTOR = 3;

    static List<Benchmark> all() {
        return List.of(
                new WakeUpBenchmark(
                        "kafka-sparse", "the delay of 4 records a second at a KafkaConsumer that waits", 1, 0, 100),
                new WakeUpBenchmark(
                        "kafka-min-bytes",
                        "the delay of the record that gives a KafkaConsumer its fetch.min.bytes of 2,000",
                        2000,
                        10,
                        3000));
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(name, "p50", "µs", Goal.factor(1)),
                Metric.lower(name, LONGEST, "µs", Goal.limit(100_000)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    /** So few records would never warm up the JIT compilers, so {@link #prepare} does that without the pauses. */
    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public void prepare(Stand stand) {
        Work.call(stand, "createTopic", TOPIC, Map.of("partitions", 1, "configs", Map.of()));
        delays(stand, 0, WARM_UP_FACTOR);
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Double> delays = delays(stand, PAUSE_MS, RUN_FACTOR);
        return Map.of("p50", delays.get("p50"), LONGEST, delays.get("p99.9")); // of far fewer than 1,000 delays
    }

    private Map<String, Double> delays(Stand stand, int pauseMs, int factor) {
        Map<String, String> settings =
                Map.of("fetch.min.bytes", Integer.toString(minBytes), "fetch.max.wait.ms", "2000");
        Map<String, Object> parameters = Work.with(
                stand, TOPIC, Map.of("settings", settings, "smallSize", smallSize, "size", size, "pauseMs", pauseMs));
        parameters.put("seconds", factor * stand.seconds());
        return stand.worker().call("wakeUps", parameters);
    }
}
