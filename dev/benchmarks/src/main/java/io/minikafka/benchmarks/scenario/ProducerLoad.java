package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Kafka;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The loads of {@link DefaultsBenchmark}. Each is a task of the worker, with a topic of its own. */
@SuppressWarnings("ImmutableEnumChecker") // Map.of has made the parameters
enum ProducerLoad {
    STREAM("a stream without keys to 6 partitions", "stream", 6, 2, Map.of("values", "100", "keyed", false)),
    KEYED("a keyed stream to 24 partitions", "stream", 24, 2, Map.of("values", "100", "keyed", true)),
    ONE("one thread that waits for each record", "waiting", 6, 10, Map.of("values", "100", "clients", 1)),
    SIXTEEN("16 such threads on one producer", "waiting", 6, 8, Map.of("values", "100", "clients", 16)),
    RECEIPT("p50 from send to receipt at 1,000 records a second", "delay", 1, 5, Map.of("rate", 1000)),
    THOUSAND("1,000 virtual threads that wait", "waiting", 6, 0, Map.of("values", "100", "clients", 1000)),
    LARGE("a stream of records of 10 KB", "stream", 6, 0, Map.of("values", "10000", "keyed", false));

    final String text;
    final int partitions;
    private final String task;
    private final double factor;
    private final Map<String, ?> parameters;

    /** @param factor the goal on the local disk, beside Kafka; 0 without one */
    ProducerLoad(String text, String task, int partitions, double factor, Map<String, ?> parameters) {
        this.text = text;
        this.task = task;
        this.partitions = partitions;
        this.factor = factor;
        this.parameters = parameters;
    }

    boolean isStream() {
        return task.equals("stream");
    }

    Goal goal() {
        return factor == 0 ? Goal.NONE : Goal.factor(factor).against(new Kafka().name());
    }

    Metric metric(String benchmark, Goal goal) {
        return this == RECEIPT
                ? Metric.lower(benchmark, text, "µs", goal)
                : Metric.higher(benchmark, text, Work.RATE, goal);
    }

    /** The fixed settings that may suit the load best. */
    List<Map<String, String>> candidates() {
        if (isStream()) {
            return List.of(fixed(5, 128 << 10), fixed(5, 512 << 10));
        }
        return this == THOUSAND ? List.of(fixed(0, 128 << 10), fixed(1, 128 << 10)) : List.of(fixed(0, 16 << 10));
    }

    private static Map<String, String> fixed(int lingerMs, int batchBytes) {
        return Map.of("linger.ms", "" + lingerMs, "batch.size", "" + batchBytes);
    }

    /** How many times better the first figure is than the second. */
    double ratio(double first, double second) {
        return this == RECEIPT ? second / first : first / second;
    }

    /** @param more the address, the topic, the settings and the other parameters that do not depend on the load */
    double run(Stand stand, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.putAll(parameters);
        Map<String, Double> answer = stand.worker().call(task, all);
        return this == RECEIPT ? answer.get("p50") : answer.get("records") / answer.get("seconds");
    }
}
