package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Home;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What concurrent handlers gain on one partition, and how they cope with uneven load beside Confluent's Parallel Consumer. */
final class ListenerBenchmark implements Benchmark {
    private static final String NAME = "listener";
    private static final String POLL_LOOP = "plain poll loop";
    private static final String LISTENER = "listener with 100 handlers";
    private static final String GAIN = "listener compared with the loop";
    private static final String OURS = ": listener";
    private static final String THEIRS = ": Parallel Consumer";
    private static final String COMPARED = ": listener compared with Parallel Consumer";
    private static final String HOT_KEY = "hot key";
    private static final String REPEATS = "hot key, repeated after a close";
    private static final String FAILING = "failing keys";
    private static final String BACKLOG = "backlog";
    private static final String LOOPS = "backlog: listener compared with 12 poll loops";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: a listener whose handler waits 10 ms against a plain poll loop; with a hot key, failing keys and a backlog against Confluent's Parallel Consumer";
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>(List.of(
                Metric.higher(NAME, POLL_LOOP, "records/s", Goal.NONE),
                Metric.higher(NAME, LISTENER, "records/s", Goal.NONE),
                Metric.higher(NAME, GAIN, "times", Goal.limit(50))));
        for (String load : List.of(HOT_KEY, FAILING, BACKLOG)) {
            metrics.add(Metric.higher(NAME, load + OURS, "records/s", Goal.NONE));
            metrics.add(Metric.higher(NAME, load + THEIRS, "records/s", Goal.NONE));
            metrics.add(Metric.higher(NAME, load + COMPARED, "times", Goal.limit(1)));
        }
        metrics.add(Metric.higher(NAME, LOOPS, "times", Goal.limit(0.9)));
        metrics.add(Metric.lower(NAME, REPEATS + OURS, "records", Goal.NONE));
        metrics.add(Metric.lower(NAME, REPEATS + THEIRS, "records", Goal.NONE));
        return metrics;
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public void prepare(Stand stand) {
        Path previousClients = Home.folder().resolve("dev/benchmarks/target/previous-clients/kafka-clients.jar");
        stand.startWorker(previousClients + File.pathSeparator + Home.classPath());
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Double> even = run(stand, "evenKeys", 1, 100);
        Map<String, Double> hot = run(stand, "hotKey", 1, 100);
        Map<String, Double> failing = run(stand, "failingKeys", 4, 8);
        Map<String, Double> backlog = run(stand, "backlog", 12, 12);
        Map<String, Double> results = new HashMap<>(Map.of(
                POLL_LOOP,
                even.get("pollLoop"),
                LISTENER,
                even.get("listener"),
                GAIN,
                even.get("listener") / even.get("pollLoop"),
                LOOPS,
                backlog.get("LISTENER") / backlog.get("POLL_LOOPS"),
                REPEATS + OURS,
                hot.get("LISTENER repeats"),
                REPEATS + THEIRS,
                hot.get("PARALLEL_CONSUMER repeats")));
        Map.of(HOT_KEY, hot, FAILING, failing, BACKLOG, backlog).forEach((load, rates) -> {
            results.put(load + OURS, rates.get("LISTENER"));
            results.put(load + THEIRS, rates.get("PARALLEL_CONSUMER"));
            results.put(load + COMPARED, rates.get("LISTENER") / rates.get("PARALLEL_CONSUMER"));
        });
        return results;
    }

    private static Map<String, Double> run(Stand stand, String load, int partitions, int handlers) {
        String topic = Work.createTopic(stand, partitions, Map.of());
        Map<String, Double> results = Work.call(
                stand,
                "listen",
                topic,
                Map.of("load", load, "partitions", partitions, "handlers", handlers, "handlerMs", 10, "keys", 1000));
        Work.deleteTopic(stand, topic);
        return results;
    }
}
