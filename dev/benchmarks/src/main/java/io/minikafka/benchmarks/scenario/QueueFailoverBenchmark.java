package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** How much longer a worker pauses than a producer, when the leader of their partition is killed. */
final class QueueFailoverBenchmark implements Benchmark {
    private static final String NAME = "queue-failover";
    private static final String PAUSE = "pause of work beyond that of writes";
    private static final int SETTLE_MS = 3000;
    private static final int WORK_SECONDS = 7;

    private QueueStand queues;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only, three brokers: a worker takes a record every 5 ms while the leader is killed";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(Metric.lower(NAME, PAUSE, "s", Goal.limit(1)));
    }

    @Override
    public boolean warmsUp() {
        return false; // each run leaves a new process behind
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        if (stand.ours()) {
            queues = new QueueStand(stand, true, Map.of());
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        if (!stand.ours()) {
            return Map.of();
        }
        String queue = queues.createQueue(1, Map.of());
        int leader = queues.call("leader", queue, Map.of()).get("broker").intValue() - 1;
        queues.send("queuePause", queue, Map.of("seconds", WORK_SECONDS));
        Pause.millis(SETTLE_MS);
        queues.kill(leader);
        Map<String, Double> pauses = stand.worker().answer();
        queues.startAgain(leader);
        Pause.millis(SETTLE_MS); // the broker copies what it has missed
        return Map.of(PAUSE, Math.max(0, pauses.get("work") - pauses.get("writes")));
    }
}
