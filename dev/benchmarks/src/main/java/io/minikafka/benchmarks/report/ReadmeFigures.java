package io.minikafka.benchmarks.report;

import static io.minikafka.benchmarks.result.Measurement.EXECUTABLE;
import static io.minikafka.benchmarks.result.Measurement.OURS;

import io.minikafka.benchmarks.result.Results;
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

    private record Figure(Headline headline, String system, String said) {}

    private static final List<Figure> FIGURES = List.of(
            new Figure(Headline.WRITTEN, OURS, "Records of 100 bytes written per second by Kafka's producer"),
            new Figure(Headline.SYNCED, OURS, "The same, each synced to disk before it is acknowledged"),
            new Figure(Headline.REPLICATED, OURS, "The same, to three brokers with three replicas instead of syncs"),
            new Figure(Headline.QUEUE, OURS, "Queue records processed per second by Kafka's share consumer"),
            new Figure(Headline.LATENCY, OURS, "Median end-to-end latency, with each system's own clients"),
            new Figure(Headline.START, OURS, "Time from startup to the first acknowledged record"),
            new Figure(Headline.START, EXECUTABLE, "The same, with the native executable"),
            new Figure(Headline.MEMORY, OURS, "Memory of an idle broker"));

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
            figure.headline
                    .in(results)
                    .filter(row -> row.measurement().systems().contains(figure.system))
                    .ifPresent(row -> rows.add(List.of(label(figure, row), row.cell(figure.system), row.cell(kafka))));
        }
        return Page.table(List.of("Load", OURS, kafka), rows);
    }

    private static String label(Figure figure, Row row) {
        return row.unit().equals("records/s") ? figure.said : figure.said + ", " + row.unit();
    }
}
