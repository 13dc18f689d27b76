package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** What order by key and delays cost. Kafka's share groups have neither. */
final class QueueRulesBenchmark implements Benchmark {
    private static final String NAME = "queue-rules";
    private static final String ORDERED = "rate with order by key";
    private static final String LATE = "p99 of how late delayed records are";
    private static final String LOAD = "first record after a restart";
    private static final int RECORDS = 3_000_000;
    private static final int KEYS = 10_000;
    /** One less than the default limit, at which the leader would not read the record that is due. */
    private static final int DELAYED = 99_999;

    private static final Map<String, String> DELAYS = Map.of("share.delay.enable", "true");

    private QueueStand queues;
    private QueueStand restarted;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: 8 workers with share.ordering=key over 10,000 keys, against the same records without order; 100,000"
                + " delayed records that become due during the run; a new worker after kill -9 with 100,000 waiting records";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, ORDERED, "%", Goal.limit(50)),
                Metric.lower(NAME, LATE, "ms", Goal.limit(50)),
                Metric.lower(NAME, LOAD, "s", Goal.limit(1)));
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        if (stand.ours()) {
            queues = new QueueStand(stand, false, Map.of());
            // A second broker, so that the first one stays warm.
            restarted = new QueueStand(stand, false, Map.of());
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        if (!stand.ours()) {
            return Map.of();
        }
        double unordered = queues.drain(8, 500, RECORDS, KEYS, Map.of()).get(Work.RATE);
        double ordered = queues.drain(8, 500, RECORDS, KEYS, Map.of("share.ordering", "key"))
                .get(Work.RATE);
        return Map.of(ORDERED, 100 * ordered / unordered, LATE, lateMillis(), LOAD, loadSeconds());
    }

    private double lateMillis() {
        String queue = queues.createQueue(1, DELAYS);
        double micros = queues.call(
                        "delays", queue, Map.of("records", DELAYED, "afterSeconds", 3, "awaited", DELAYED + 1))
                .get("p99");
        queues.call("deleteQueue", queue, Map.of());
        return micros / 1e3;
    }

    private double loadSeconds() {
        String queue = restarted.createQueue(1, DELAYS);
        restarted.call("delays", queue, Map.of("records", DELAYED, "afterSeconds", 3600, "awaited", 1));
        restarted.kill(0);
        restarted.startAgain(0);
        restarted.call("fillQueue", queue, Map.of("records", 1, "keys", 0));
        double seconds = restarted.call("firstJob", queue, Map.of()).get("seconds");
        restarted.call("deleteQueue", queue, Map.of());
        return seconds;
    }
}
