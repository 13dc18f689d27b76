package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.ProcessFigures;
import io.minikafka.benchmarks.system.Program;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The CPU time with which {@code produce} and {@code consume} move a file of lines, beside that of kcat with the same broker. */
final class KcatBenchmark implements Benchmark {
    private static final String NAME = "files-kcat";
    private static final String PRODUCE = "produce --file";
    private static final String CONSUME = "consume";
    private static final String JSON = "consume --json";
    private static final String OF_KCAT = ", kcat";
    private static final String RATIO = ", of kcat's time";
    private static final Program KCAT = new Program("kcat");
    private static final int LINE_BYTES = 100;
    private static final long LINES_PER_SECOND = 1_000_000;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "CPU time of produce and consume beside kcat: JSON lines of 100 bytes, and 100 MB for each second of --seconds";
    }

    @Override
    public List<Metric> metrics() {
        return Stream.of(PRODUCE, CONSUME, JSON)
                .flatMap(job -> Stream.of(
                        Metric.lower(NAME, job, "s", Goal.NONE),
                        Metric.lower(NAME, job + OF_KCAT, "s", Goal.NONE),
                        Metric.lower(NAME, job + RATIO, "%", Goal.limit(200))))
                .toList();
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public Optional<String> missing() {
        return KCAT.missing();
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        String end = "\"}\n";
        try (Writer out = Files.newBufferedWriter(file(stand))) {
            for (long n = 0; n < stand.seconds() * LINES_PER_SECOND; n++) {
                String start = "{\"id\":\"o-" + n + "\",\"country\":\"DE\",\"items\":" + n % 12 + ",\"total\":"
                        + n % 500 + ".95,\"note\":\"";
                out.write(start + "x".repeat(LINE_BYTES - start.length() - end.length()) + end);
            }
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        String broker = stand.server().address();
        String file = file(stand).toString();
        String theirs = Work.createTopic(stand, 1, Map.of());
        double kcatWrites = cpuSeconds(stand, KCAT.command("-b", broker, "-P", "-t", theirs, "-l", file));
        Work.deleteTopic(stand, theirs);
        String topic = Work.createTopic(stand, 1, Map.of());
        Map<String, Double> figures = new HashMap<>();
        add(figures, PRODUCE, cpuSeconds(stand, ours("produce", topic, "-b", broker, "--file", file)), kcatWrites);
        add(
                figures,
                CONSUME,
                cpuSeconds(stand, ours("consume", topic, "-b", broker)),
                cpuSeconds(stand, KCAT.command("-b", broker, "-C", "-t", topic, "-e", "-q")));
        add(
                figures,
                JSON,
                cpuSeconds(stand, ours("consume", topic, "-b", broker, "--json")),
                cpuSeconds(stand, KCAT.command("-b", broker, "-C", "-t", topic, "-e", "-q", "-J")));
        Work.deleteTopic(stand, topic);
        return figures;
    }

    private static void add(Map<String, Double> figures, String job, double ours, double kcat) {
        figures.putAll(Map.of(job, ours, job + OF_KCAT, kcat, job + RATIO, 100 * ours / kcat));
    }

    private static ProcessBuilder ours(String... arguments) {
        ProcessBuilder command =
                new ProcessBuilder(Home.folder().resolve("mini-kafka").toString());
        command.command().addAll(List.of(arguments));
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.environment().remove("MINI_KAFKA_OPTS");
        return command;
    }

    private static double cpuSeconds(Stand stand, ProcessBuilder command) throws IOException, InterruptedException {
        Path log = stand.logFile("command");
        command.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(log.toFile());
        double before = ProcessFigures.cpuSecondsOfEndedChildren();
        int status = command.start().waitFor();
        if (status != 0) {
            throw new IllegalStateException(command.command() + " ended with " + status + "; see " + log);
        }
        return ProcessFigures.cpuSecondsOfEndedChildren() - before;
    }

    private static Path file(Stand stand) {
        return stand.folder().resolve("orders.jsonl");
    }
}
