package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The start of a broker inside a test's process: the test kit beside {@code EmbeddedKafkaBroker} of Spring Kafka. */
final class TestKitBenchmark implements Benchmark {
    private static final String NAME = "test-kit";
    private static final int STARTS = 21;
    private static final int STARTS_OF_KAFKA = 4; // each takes a second

    /** The test kit, and Kafka's clients with what they need. */
    private static final Pattern OUR_LIBRARIES =
            Pattern.compile("(mini-kafka-test|kafka-clients|slf4j-api|lz4-java|snappy-java|zstd-jni)-[0-9][^/\\\\]*$");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "a broker inside a test's process, and a first record through Kafka's clients; Apache Kafka as Spring's"
                + " `@EmbeddedKafka` starts it; later starts are in the same process, and threads are those that a broker adds to it; Java has its default heap";
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, "first start", "s", Goal.NONE),
                Metric.lower(NAME, "CPU for the first start", "s", Goal.factor(10)),
                Metric.lower(NAME, "first start and a record", "s", Goal.NONE),
                Metric.lower(NAME, "later start", "ms", Goal.limit(50)),
                Metric.lower(NAME, "later start and a record", "ms", Goal.NONE),
                Metric.lower(NAME, "reset of ten topics between tests", "ms", Goal.limit(5)),
                Metric.lower(NAME, "threads", "threads", Goal.NONE));
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        Path output = stand.logFile("figures");
        int starts = stand.ours() ? STARTS : STARTS_OF_KAFKA;
        int exit = new ProcessBuilder(
                        Home.java(),
                        "-cp",
                        classPath(stand.ours()),
                        TestProcess.class.getName(),
                        stand.system().id(),
                        Integer.toString(starts))
                .redirectOutput(output.toFile())
                .redirectError(stand.logFile("test").toFile())
                .start()
                .waitFor();
        if (exit != 0) {
            throw new IllegalStateException("the test's process failed; see " + stand.logFile("test"));
        }
        Map<String, Double> figures = new HashMap<>();
        for (String line : Files.readAllLines(output, StandardCharsets.UTF_8)) {
            int equals = line.indexOf('=');
            if (metrics().stream().anyMatch(metric -> line.startsWith(metric.name() + "="))) {
                figures.put(line.substring(0, equals), Double.valueOf(line.substring(equals + 1)));
            }
        }
        return figures;
    }

    /** Each side has the libraries that a test with it has. Java looks for each class in one jar after the other. */
    private static String classPath(boolean ours) {
        Path module = Home.folder().resolve("dev/benchmarks");
        String libraries = ours
                ? Arrays.stream(Home.classPath().split(File.pathSeparator))
                        .filter(jar -> OUR_LIBRARIES.matcher(jar).find())
                        .collect(Collectors.joining(File.pathSeparator))
                : module.resolve("embedded-kafka/target/lib") + "/*";
        return libraries + File.pathSeparator + module.resolve("target/mini-kafka-benchmarks.jar");
    }
}
