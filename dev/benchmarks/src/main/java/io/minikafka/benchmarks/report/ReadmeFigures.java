package io.minikafka.benchmarks.report;

import static io.minikafka.benchmarks.result.Measurement.EXECUTABLE;
import static io.minikafka.benchmarks.result.Measurement.OURS;

import io.minikafka.benchmarks.result.Results;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.Redis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the medians of some results into README.md, between two comments. */
final class ReadmeFigures {
    private static final String BEGIN = "<!-- figures of docs/reference/benchmarks.md: begin -->\n";
    private static final String END = "<!-- figures of docs/reference/benchmarks.md: end -->";

    private static final String KAFKA = new Kafka().name();

    private record Figure(Headline headline, String system, String peer, String said) {
        Figure(Headline headline, String said) {
            this(headline, OURS, KAFKA, said);
        }
    }

    private static final List<Figure> FIGURES = List.of(
            new Figure(Headline.PRODUCED, "Writing, each with its own clients"),
            new Figure(Headline.CONSUMED, "Reading, each with its own clients"),
            new Figure(Headline.LATENCY, "Median latency, each with its own clients"),
            new Figure(Headline.WRITTEN, "Writing keyed records with Kafka's clients"),
            new Figure(Headline.SYNCED, "The same, synced before the acknowledgement"),
            new Figure(Headline.DRAINED, "Draining a queue with Kafka's clients"),
            new Figure(Headline.REPLAY, "p99 latency during a replay from a slow disk"),
            new Figure(Headline.START, "Startup to the first acknowledged record"),
            new Figure(Headline.START, EXECUTABLE, KAFKA, "The same, with the native executable"),
            new Figure(Headline.MEMORY, "Idle memory"),
            new Figure(Headline.RECEIPT, OURS, new Redis().name(), "Median latency 10 s after startup"));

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

    static String table(Results results) {
        List<List<String>> rows = new ArrayList<>();
        for (Figure figure : FIGURES) {
            figure.headline
                    .in(results)
                    .filter(row -> row.measurement().systems().containsAll(List.of(figure.system, figure.peer)))
                    .ifPresent(row -> rows.add(cells(figure, row)));
        }
        String table = Page.table(List.of("Load", OURS, KAFKA), rows);
        return table.contains("†") ? table + "\n† marks a figure that had not settled after the warm-up.\n" : table;
    }

    private static List<String> cells(Figure figure, Row row) {
        String peer = figure.peer.equals(KAFKA) ? "" : figure.peer + ": ";
        return List.of(figure.said + ", " + row.unit(), row.median(figure.system), peer + row.median(figure.peer));
    }
}
