package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.ProcessFigures;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the native executable saves where Java has no time to warm up: in a command, and in a new cluster. */
final class NativeColdBenchmark implements Benchmark {
    private static final String NAME = "native-cold";
    private static final String COMMAND = "`topics list`";
    private static final String START = "CPU to start three brokers";
    private static final String FAILOVER = "CPU of a failover with 1,000 partitions";
    private static final int COMMANDS = 5;
    private static final int PARTITIONS = 1000;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "the launcher beside the native executable: the time of `topics list`, and the brokers' CPU time to start a cluster"
                + " of three, and to write to 1,000 partitions again after the controller is killed";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, COMMAND, "s", Goal.NONE),
                Metric.lower(NAME, START, "s", Goal.NONE),
                Metric.lower(NAME, FAILOVER, "s", Goal.NONE));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of(MiniKafka.executable());
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        Map<String, Double> figures = new HashMap<>();
        try (Stand part = stand.part("command")) {
            figures.put(COMMAND, secondsOfCommand(part));
        }
        try (Stand part = stand.part("cluster")) {
            ScaleCluster cluster =
                    new ScaleCluster(part, part.system().startCluster(part.newFolder(), Map.of()), PARTITIONS);
            cluster.awaitInSync();
            figures.put(START, cluster.sum(ProcessFigures::cpuSeconds));

            cluster.createTopics();
            cluster.writeToAll();
            cluster.awaitInSync();
            cluster.kill(cluster.controller());
            double before = cluster.sum(ProcessFigures::cpuSeconds);
            cluster.writeToAll();
            figures.put(FAILOVER, cluster.sum(ProcessFigures::cpuSeconds) - before);
        }
        return figures;
    }

    private static double secondsOfCommand(Stand stand) throws IOException, InterruptedException {
        MiniKafka system = (MiniKafka) stand.system();
        Server broker = stand.server();
        system.run(stand.logFile("command"), "topics", "create", "orders", "-b", broker.address());
        long startNanos = System.nanoTime();
        for (int i = 0; i < COMMANDS; i++) {
            system.run(stand.logFile("command"), "topics", "list", "-b", broker.address());
        }
        return (System.nanoTime() - startNanos) / 1e9 / COMMANDS;
    }
}
