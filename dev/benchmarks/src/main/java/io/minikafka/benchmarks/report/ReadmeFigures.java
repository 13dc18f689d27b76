package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Measurement;
import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.result.Spread;
import io.minikafka.benchmarks.system.Kafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes some results into README.md, between two comments. */
final class ReadmeFigures {
    private static final String BEGIN = "<!-- figures of docs/reference/benchmarks.md: begin -->\n";
    private static final String END = "<!-- figures of docs/reference/benchmarks.md: end -->";

    private record Figure(String benchmark, String metric, String said, String unit) {}

    private static final List<Figure> FIGURES = List.of(
            new Figure(
                    "kafka-tools",
                    "produced",
                    "100-byte records written per second, a new `kafka-producer-perf-test`",
                    ""),
            new Figure(
                    "kafka-synced",
                    "records/s",
                    "Records synced to disk per second, 300 partitions, a warm Kafka producer",
                    ""),
            new Figure("queue", "records/s", "Queue records processed per second, Kafka's share consumer", ""),
            new Figure("latency-e2e", "p50", "Median end-to-end latency, each system's native clients", " µs"),
            new Figure("start", "cold", "Time from startup to the first acknowledged record", " s"),
            new Figure("memory", "idle", "Memory of an idle broker", " MB"));

    private ReadmeFigures() {}

    static void write(Path readme, Results results) throws IOException {
        String text = Files.readString(readme);
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IllegalStateException(
                    readme + " does not have the two comments that mark the place of the results");
        }
        Files.writeString(readme, text.substring(0, begin + BEGIN.length()) + table(results) + text.substring(end));
    }

    private static String table(Results results) {
        String kafka = new Kafka().name();
        List<List<String>> rows = new ArrayList<>();
        for (Figure figure : FIGURES) {
            Results.Entry entry = results.entries().get(figure.benchmark);
            if (entry == null) {
                continue;
            }
            for (Measurement measured : entry.measurements()) {
                if (measured.metric().name().equals(figure.metric)) {
                    rows.add(List.of(
                            figure.said,
                            median(measured.ours(), figure),
                            median(measured.peers().getOrDefault(kafka, List.of()), figure)));
                }
            }
        }
        return Page.table(List.of("One broker", Report.OURS, kafka), rows);
    }

    private static String median(List<Double> values, Figure figure) {
        return values.isEmpty() ? "" : Numbers.of(Spread.of(values).median()) + figure.unit;
    }
}
