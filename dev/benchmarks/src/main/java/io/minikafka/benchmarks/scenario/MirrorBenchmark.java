package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MirrorMaker;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A mirror beside MirrorMaker 2. Each copies a topic of its own from the same Apache Kafka into a Mini Kafka of its own. */
final class MirrorBenchmark implements Benchmark {
    private static final String COPIED = "copied";
    private static final String CPU = "CPU to copy";
    private static final String LAG = "p99 at 10,000 records/s";
    private static final int MILLIONS = 2;
    private static final int PARTITIONS = 6;

    /** The process that fetches from the source. */
    private final Map<Stand, Server> copiers = new HashMap<>();

    private Server source;

    @Override
    public String name() {
        return "mirror";
    }

    @Override
    public String what() {
        return "from Apache Kafka into Mini Kafka: a backlog of " + MILLIONS
                + " million records of 100 bytes in 6 partitions, written while the warm copying process stood still;"
                + " CPU is that of the receiving broker and of MirrorMaker, without the source's; then the time from"
                + " sending a record to the source, with linger.ms 5, until a consumer receives its copy";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(name(), COPIED, "records/s", Goal.factor(3)),
                Metric.lower(name(), CPU, "s/M", Goal.factor(5)),
                Metric.lower(name(), LAG, "ms", Goal.limit(50)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of(new MirrorMaker());
    }

    @Override
    public long filledBytes() {
        return 2L << 30;
    }

    @Override
    public void prepare(Stand stand) throws IOException, InterruptedException {
        if (stand.ours()) { // the first stand
            Kafka kafka = new Kafka();
            Path folder = Files.createDirectory(stand.folder().resolve("source"));
            kafka.prepare(folder);
            source = stand.keep(kafka.start(folder, Map.of(), Stand.HEAP)).awaitListening();
        }
        stand.worker().call("createTopic", parameters(stand));
        copiers.put(
                stand,
                stand.ours()
                        ? createMirror(stand)
                        : stand.keep(
                                MirrorMaker.copy(topic(stand), source, stand.server(), stand.folder(), Stand.HEAP)));
    }

    private Server createMirror(Stand stand) throws IOException, InterruptedException {
        Path log = stand.logFile("create");
        ProcessBuilder create =
                new ProcessBuilder(Home.folder().resolve("mini-kafka").toString(), "mirror", "create");
        create.command().addAll(List.of("bench", "--from", source.address(), "--topics", topic(stand)));
        create.command().addAll(List.of("--bootstrap-server", stand.server().address()));
        if (create.redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IllegalStateException("the mirror could not be created; see " + log);
        }
        return stand.server();
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Object> parameters = parameters(stand);
        parameters.put("copier", copiers.get(stand).pid());
        double cpuBefore = cpuSeconds(stand);
        Map<String, Double> backlog = stand.worker().call("catchUp", parameters);
        double cpu = cpuSeconds(stand) - cpuBefore;
        return Map.of(
                COPIED, backlog.get("records") / backlog.get("seconds"),
                CPU, cpu / MILLIONS,
                LAG, stand.worker().call("copyLag", parameters).get("p99") / 1e3);
    }

    private Map<String, Object> parameters(Stand stand) {
        return new HashMap<>(Map.of(
                "address",
                source.address(),
                "target",
                stand.server().address(),
                "topic",
                topic(stand),
                "partitions",
                PARTITIONS,
                "records",
                MILLIONS * 1_000_000,
                "values",
                "100",
                "rate",
                10_000,
                "seconds",
                stand.seconds()));
    }

    private static String topic(Stand stand) {
        return "for-" + stand.system().id();
    }

    private double cpuSeconds(Stand stand) {
        return Stream.of(stand.server(), copiers.get(stand))
                .distinct()
                .mapToDouble(process -> process.figures().cpuSeconds())
                .sum();
    }
}
