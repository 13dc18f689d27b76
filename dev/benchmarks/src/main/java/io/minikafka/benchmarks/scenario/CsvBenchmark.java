package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Home;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** How fast {@code produce} loads one file as CSV and as plain lines. */
final class CsvBenchmark implements Benchmark {
    private static final String NAME = "load-csv";
    private static final String LINES = "plain lines";
    private static final String ROWS = "CSV";
    private static final String SHARE = "CSV, of the rate of plain lines";
    private static final long BYTES_PER_SECOND = 100_000_000;
    private static final List<String> CITIES = List.of("Dresden", "\"Paris, 11e\"", "São Paulo", "Leeds", "Osaka");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "produce --file with and without --csv, with the default heap: 8 columns, and 100 MB for each second of --seconds";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, LINES, "MB/s", Goal.NONE),
                Metric.higher(NAME, ROWS, "MB/s", Goal.NONE),
                Metric.higher(NAME, SHARE, "%", Goal.limit(50)));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        try (Writer out = Files.newBufferedWriter(file(stand))) {
            out.write("id,at,country,city,zip,items,total,note\n");
            for (long n = 0, chars = 0; chars < stand.seconds() * BYTES_PER_SECOND; n++) {
                String row = "order-" + n + ",2026-01-31T12:00:00Z,DE," + CITIES.get((int) (n % CITIES.size())) + ",0"
                        + (1000 + n % 9000) + "," + n % 12 + "," + n % 500 + "." + (10 + n % 90)
                        + ",leave the parcel with the neighbour\n";
                out.write(row);
                chars += row.length();
            }
        }
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException, InterruptedException {
        double rows = megabytesPerSecond(stand, List.of("--csv")); // first, so that a cold broker cannot favour it
        double lines = megabytesPerSecond(stand, List.of());
        return Map.of(LINES, lines, ROWS, rows, SHARE, 100 * rows / lines);
    }

    private static double megabytesPerSecond(Stand stand, List<String> options)
            throws IOException, InterruptedException {
        String topic = Work.createTopic(stand, 1, Map.of());
        Path log = stand.logFile("produce");
        ProcessBuilder command = new ProcessBuilder(
                        Home.folder().resolve("mini-kafka").toString(), "produce", topic)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.command()
                .addAll(List.of(
                        "--file",
                        file(stand).toString(),
                        "--bootstrap-server",
                        stand.server().address()));
        command.command().addAll(options);
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.environment().remove("MINI_KAFKA_OPTS");
        long startNanos = System.nanoTime();
        int status = command.start().waitFor();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        if (status != 0) {
            throw new IllegalStateException("produce ended with " + status + "; see " + log);
        }
        Work.deleteTopic(stand, topic);
        return Files.size(file(stand)) / 1e6 / seconds;
    }

    private static Path file(Stand stand) {
        return stand.folder().resolve("orders.csv");
    }
}
