package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.util.List;
import java.util.Map;

/** What transactions cost an application that reads, writes and commits every 100 ms, as Kafka Streams does. */
final class CopyBenchmark implements WritingBenchmark {
    private static final String NAME = "copy-commit-100ms";
    private static final String PLAIN = "without transactions";
    private static final String RATIO = "with to without";
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 10_000_000;
    private static final int COMMIT_MS = 100;

    private String source;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "records of 100 bytes, copied by KafkaConsumer and KafkaProducer from 6 partitions to 6 others; every "
                + COMMIT_MS + " ms, a transaction commits the copies and the offsets; and, every other second,"
                + " the same copy without transactions";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, Work.RATE, "records/s", Goal.factor(1)),
                Metric.higher(NAME, PLAIN, "records/s", Goal.NONE),
                Metric.higher(NAME, RATIO, "ratio", Goal.limit(0.95)));
    }

    @Override
    public long filledBytes() {
        return 6L << 30;
    }

    @Override
    public void prepare(Stand stand) {
        source = Work.createTopic(stand, PARTITIONS, Map.of());
        Work.call(stand, "fill", source, Map.of("records", RECORDS, "values", "100"));
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        String target = Work.createTopic(stand, PARTITIONS, Map.of());
        String transactionalTarget = Work.createTopic(stand, PARTITIONS, Map.of());
        Map<String, Double> rates = Work.call(
                stand,
                "copy",
                source,
                Map.of(
                        "target", target,
                        "transactionalTarget", transactionalTarget,
                        "commitMillis", COMMIT_MS,
                        "partitions", PARTITIONS,
                        "records", RECORDS));
        Work.deleteTopic(stand, target);
        Work.deleteTopic(stand, transactionalTarget);
        double plain = rates.get("plain");
        double transactional = rates.get("transactional");
        return Map.of(Work.RATE, transactional, PLAIN, plain, RATIO, transactional / plain);
    }
}
