package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.micro.PermissionBenchmark;
import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.Server;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/** The processor time of a broker whose records are read over TLS, and the time that the check of a permission takes. */
final class SecurityBenchmark implements Benchmark {
    private static final String NAME = "security";
    private static final String PLAIN = "broker CPU without TLS";
    private static final String JAVA = "broker CPU with Java's TLS";
    private static final String TCNATIVE = "broker CPU with netty-tcnative";
    private static final String PERMISSION = "permission check";
    private static final String TOPIC = "encrypted";
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 500_000;
    private static final double GB = 1e9;

    /** A broker that runs until the benchmark ends. */
    private record Running(String metric, Server server, Map<String, String> clients) {}

    private final Map<Boolean, List<Running>> brokers = Map.of(true, new ArrayList<>(), false, new ArrayList<>());

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "the broker's CPU time for a GB of records of 1,024 bytes that a KafkaConsumer reads without TLS and with TLS"
                + " 1.3; and the check whether a user may read a topic, among 1,000 ACLs";
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, PLAIN, "s/GB", Goal.NONE),
                Metric.lower(NAME, JAVA, "s/GB", Goal.limit(0.9)),
                Metric.lower(NAME, TCNATIVE, "s/GB", Goal.limit(0.65)),
                Metric.lower(NAME, PERMISSION, "ns", Goal.limit(50)));
    }

    @Override
    public void prepare(Stand stand) throws Exception {
        TlsSettings tls = TlsSettings.of(stand);

        start(stand, PLAIN, Map.of(), Stand.HEAP, Map.of());
        start(stand, JAVA, tls.broker(), Stand.HEAP, tls.clients());
        if (stand.ours()) {
            start(stand, TCNATIVE, tls.broker(), withTcnative(), tls.clients());
        }
    }

    /** {@code ./mini-kafka} starts Java with {@code -jar}, which only lets this option add libraries. */
    private static List<String> withTcnative() {
        String libraries = Arrays.stream(Home.classPath().split(File.pathSeparator))
                .filter(path -> path.contains("tcnative"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> options = new ArrayList<>(Stand.HEAP);
        options.add("-Xbootclasspath/a:" + libraries);
        return options;
    }

    /** Fills a broker without TLS, and starts it again with these settings. */
    private void start(
            Stand stand, String metric, Map<String, String> settings, List<String> jvm, Map<String, String> clients)
            throws IOException {
        Path folder = stand.newFolder();
        try (Server server = stand.system().start(folder, Map.of(), Stand.HEAP).awaitListening()) {
            call(stand, "createTopic", server, Map.of("partitions", PARTITIONS));
            call(stand, "fill", server, Map.of("records", RECORDS, "values", "1024"));
        }
        Server server = stand.keep(stand.system().start(folder, settings, jvm).awaitListening());
        brokers.get(stand.ours()).add(new Running(metric, server, clients));
    }

    private static double readBytes(Stand stand, Running broker) {
        Map<String, ?> parameters = Map.of(
                "partitions", PARTITIONS, "records", RECORDS, "settings", broker.clients, "seconds", stand.seconds());
        return call(stand, "consume", broker.server, parameters).get("bytes");
    }

    private static Map<String, Double> call(Stand stand, String task, Server server, Map<String, ?> parameters) {
        Map<String, Object> all = new HashMap<>(parameters);
        all.put("address", server.address());
        all.put("topic", TOPIC);
        return stand.worker().call(task, all);
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        Map<String, Double> figures = new HashMap<>();
        for (Running broker : brokers.get(stand.ours())) {
            double before = broker.server.figures().cpuSeconds();
            double bytes = readBytes(stand, broker);
            figures.put(broker.metric, (broker.server.figures().cpuSeconds() - before) / bytes * GB);
        }
        if (stand.ours()) {
            figures.put(PERMISSION, permissionNanos());
        }
        return figures;
    }

    private static double permissionNanos() throws RunnerException {
        return new Runner(new OptionsBuilder()
                        .include(PermissionBenchmark.class.getName() + ".topic")
                        .warmupIterations(1)
                        .measurementIterations(1)
                        .verbosity(VerboseMode.SILENT)
                        .build())
                .runSingle()
                .getPrimaryResult()
                .getScore();
    }
}
