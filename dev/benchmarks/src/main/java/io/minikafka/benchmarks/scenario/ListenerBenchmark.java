package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import java.util.List;
import java.util.Map;

/** What concurrent handlers gain on one partition. Kafka's clients have no listener. */
final class ListenerBenchmark implements Benchmark {
    private static final String NAME = "listener";
    private static final String POLL_LOOP = "plain poll loop";
    private static final String LISTENER = "listener with 100 handlers";
    private static final String GAIN = "listener compared with the loop";
    private static final Map<String, Integer> LOAD = Map.of("handlerMs", 10, "keys", 1000, "handlers", 100);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: a handler that waits 10 ms, 1 partition, 1,000 keys; a listener with 100 handlers against a plain poll loop";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, POLL_LOOP, "records/s", Goal.NONE),
                Metric.higher(NAME, LISTENER, "records/s", Goal.NONE),
                Metric.higher(NAME, GAIN, "times", Goal.limit(50)));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        String topic = Work.createTopic(stand, 1, Map.of());
        Map<String, Double> rates = Work.call(stand, "listen", topic, LOAD);
        Work.deleteTopic(stand, topic);
        double pollLoop = rates.get("pollLoop");
        double listener = rates.get("listener");
        return Map.of(POLL_LOOP, pollLoop, LISTENER, listener, GAIN, listener / pollLoop);
    }
}
