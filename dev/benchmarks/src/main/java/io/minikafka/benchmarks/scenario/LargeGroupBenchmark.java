package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.util.List;
import java.util.Map;

/** What a large group with {@code group.protocol=consumer} costs the broker. */
final class LargeGroupBenchmark implements Benchmark {
    private static final String NAME = "large-group";
    private static final String JOIN_CPU = "broker CPU while all join";
    private static final String BALANCED = "time until the group is balanced";
    private static final String LEAVE_CPU = "broker CPU while all leave";
    private static final String HEARTBEATS = "waiting for a killed member";
    private static final String TOPIC = "large-group";
    private static final int MEMBERS = 600;
    private static final int PARTITIONS = 500;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "600 simulated members of Kafka's consumer group protocol, which obey the heartbeat interval, join a group with 500"
                + " partitions and leave it; then they join a group whose partitions belong to a killed member";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, JOIN_CPU, "s", Goal.factor(1)),
                Metric.lower(NAME, BALANCED, "s", Goal.NONE),
                Metric.lower(NAME, LEAVE_CPU, "s", Goal.NONE),
                Metric.lower(NAME, HEARTBEATS, "heartbeats/s", Goal.factor(1.0 / 3)));
    }

    @Override
    public void prepare(Stand stand) {
        Work.call(stand, "createTopic", TOPIC, Map.of("partitions", PARTITIONS));
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Double> figures = Work.call(
                stand,
                "largeGroup",
                TOPIC,
                Map.of(
                        "group",
                        stand.newTopic(),
                        "members",
                        MEMBERS,
                        "partitions",
                        PARTITIONS,
                        "pid",
                        stand.server().pid()));
        return Map.of(
                JOIN_CPU, figures.get("joinCpu"),
                BALANCED, figures.get("seconds"),
                LEAVE_CPU, figures.get("leaveCpu"),
                HEARTBEATS, figures.get("heartbeats"));
    }
}
