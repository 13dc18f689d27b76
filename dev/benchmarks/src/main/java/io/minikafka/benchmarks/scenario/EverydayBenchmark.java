package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A common load with Apache Kafka's clients and {@code acks=all}. All runs use one topic, as an application does. */
record EverydayBenchmark(String name, String what, Load load, Goal cpuGoal) implements WritingBenchmark {
    private static final String TOPIC = "everyday";
    private static final String LATENCY = "p50";
    private static final Goal A_THIRD = Goal.factor(3);
    private static final Goal LESS_CPU = Goal.factor(1.5);
    private static final Goal AS_KAFKA = Goal.factor(1);
    private static final Map<String, String> AT_ONCE = Map.of("linger.ms", "0");

    /** Mini Kafka syncs the logs that have changed at this interval. */
    private static final int CHECKPOINT_SECONDS = 5;

    /** A task of the worker, and its topic. With more than one replica, it runs on three brokers. */
    record Load(String task, Map<String, ?> parameters, int partitions, int replicas) {
        Load(String task, Map<String, ?> parameters, int partitions) {
            this(task, parameters, partitions, 1);
        }
    }

    static List<Benchmark> all() {
        return List.of(
                keyed(200),
                new EverydayBenchmark(
                        "kafka-keyed-cluster",
                        "as kafka-keyed-200, on three brokers with 3 replicas",
                        new Load("keyed", Map.of("values", "100"), 200, 3),
                        LESS_CPU),
                keyed(1000),
                new EverydayBenchmark(
                        "kafka-single",
                        "16 KafkaProducers each write one record of 100 bytes at a time to 6 partitions",
                        new Load("oneAtATime", Map.of("clients", 16, "values", "100", "settings", AT_ONCE), 6),
                        A_THIRD),
                new EverydayBenchmark(
                        "kafka-tail",
                        "8 KafkaConsumers wait at the end of one partition, which gets 2,000 records of 100 bytes a second",
                        new Load("tail", Map.of("clients", 8, "rate", 2000, "settings", AT_ONCE), 1),
                        A_THIRD),
                new EverydayBenchmark(
                        "kafka-commits",
                        "8 KafkaConsumers call commitSync in a loop; each commit counts as a record",
                        new Load("commits", Map.of("clients", 8), 1),
                        A_THIRD),
                compressed("lz4"),
                compressed("snappy"),
                compressed("gzip"));
    }

    private static Benchmark keyed(int partitions) {
        return new EverydayBenchmark(
                "kafka-keyed-" + partitions,
                "a KafkaProducer with its default settings writes keyed records of 100 bytes to " + partitions
                        + " partitions",
                new Load("keyed", Map.of("values", "100"), partitions),
                LESS_CPU);
    }

    private static Benchmark compressed(String codec) {
        return new EverydayBenchmark(
                "kafka-" + codec,
                "a KafkaProducer writes JSON of 1 KB to 6 partitions with compression.type=" + codec,
                new Load("keyed", Map.of("values", "events-1000", "settings", Map.of("compression.type", codec)), 6),
                LESS_CPU);
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                hasFixedRate()
                        ? Metric.lower(name, LATENCY, "µs", AS_KAFKA)
                        : Metric.higher(name, Work.RATE, "records/s", AS_KAFKA),
                Metric.lower(name, Work.BROKER_CPU, "s/M", cpuGoal));
    }

    private boolean writesMuch() {
        return load.task.equals("keyed");
    }

    private boolean hasFixedRate() {
        return load.parameters.containsKey("rate");
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public long filledBytes() {
        return writesMuch() ? 4L << 30 : 0;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        if (load.replicas > 1) {
            stand.startCluster();
        }
        Work.call(stand, "createTopic", TOPIC, Map.of("partitions", load.partitions));
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        return run(stand, stand.ours() ? CHECKPOINT_SECONDS + 2 : 0);
    }

    @Override
    public Map<String, Double> warmUpRun(Stand stand) throws IOException, InterruptedException {
        return run(stand, 0);
    }

    private Map<String, Double> run(Stand stand, int secondsForCheckpoint) throws IOException, InterruptedException {
        double cpuBefore = stand.brokerCpuSeconds();
        Map<String, Double> answer = writesMuch()
                ? runAndSync(stand, secondsForCheckpoint)
                : Work.call(stand, load.task, TOPIC, load.parameters);
        double cpu = (stand.brokerCpuSeconds() - cpuBefore) / answer.get("records") * 1e6;
        return hasFixedRate()
                ? Map.of(LATENCY, answer.get(LATENCY), Work.BROKER_CPU, cpu)
                : Map.of(Work.RATE, answer.get("records") / answer.get("seconds"), Work.BROKER_CPU, cpu);
    }

    /** Returns when the records are on disk, so that writing them does not slow down the other system's run. */
    private Map<String, Double> runAndSync(Stand stand, int secondsForCheckpoint)
            throws IOException, InterruptedException {
        Map<String, Object> parameters = Work.with(stand, TOPIC, load.parameters);
        parameters.put("seconds", Math.max(stand.seconds(), CHECKPOINT_SECONDS + 1));
        Map<String, Double> answer = stand.worker().call(load.task, parameters);
        Pause.millis(secondsForCheckpoint * 1000L);
        Folders.syncAll();
        return answer;
    }
}
