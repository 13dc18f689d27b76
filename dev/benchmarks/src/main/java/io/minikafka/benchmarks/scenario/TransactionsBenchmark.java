package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.ProcessFigures;
import java.util.List;
import java.util.Map;

/** The latency of commits, and what a few transactions cost the broker. */
final class TransactionsBenchmark implements WritingBenchmark {
    private static final String NAME = "transactions-10x10";
    private static final String P50 = "commit, p50";
    private static final String P99 = "commit, p99";
    private static final String CPU = "broker CPU";
    private static final int PER_SECOND = 10;
    private static final int LONGER = 4; // than the runs of other benchmarks, for over 100 commits
    private static final int WARM_UPS = 10;
    private static final int WARM_UP_PER_SECOND = 1000;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "10 transactions a second in runs of " + LONGER
                + " times the usual length, each with 10 records of 100 bytes, from KafkaProducer to"
                + " 1 partition: time from the call of commitTransaction to its return; CPU of the broker in per cent of"
                + " one core; the warm-up has " + WARM_UPS + " usual runs with up to 1,000 transactions a second";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, P50, "µs", Goal.limit(1000)),
                Metric.lower(NAME, P99, "µs", Goal.limit(5000)),
                Metric.lower(NAME, CPU, "%", Goal.limit(1)));
    }

    /**
     * At ten transactions a second, Java's compilers would still be at work when the run ends. They begin again when a
     * broker gets its second topic and producer, so the warm-up has several of them. With as many transactions as
     * possible, the broker would compact the log of their states.
     */
    @Override
    public void prepare(Stand stand) {
        for (int i = 0; i < WARM_UPS; i++) {
            run(stand, WARM_UP_PER_SECOND, stand.seconds());
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        return run(stand, PER_SECOND, LONGER * stand.seconds());
    }

    private static Map<String, Double> run(Stand stand, int perSecond, int seconds) {
        String topic = Work.createTopic(stand, 1, Map.of());
        Map<String, Object> parameters = Work.with(stand, topic, Map.of("perSecond", perSecond));
        parameters.put("seconds", seconds);
        ProcessFigures before = stand.server().figures();
        Map<String, Double> answer = stand.worker().call("transactions", parameters);
        double cpu = stand.server().figures().cpuSeconds() - before.cpuSeconds();
        Work.deleteTopic(stand, topic);
        return Map.of(P50, answer.get("p50"), P99, answer.get("p99"), CPU, 100 * cpu / answer.get("seconds"));
    }
}
