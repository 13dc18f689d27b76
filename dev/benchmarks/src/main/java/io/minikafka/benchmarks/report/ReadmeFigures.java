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

    private static final String SYNCED_KAFKA = Kafka.synced().name();

    private record Figure(Headline headline, String system, List<String> peers, String said) {
        Figure(Headline headline, String said) {
            this(headline, OURS, List.of(KAFKA, SYNCED_KAFKA), said);
        }
    }

    private static final List<Figure> FIGURES = List.of(
            new Figure(Headline.PRODUCED, "Writing, each with its own clients"),
            new Figure(Headline.CONSUMED, "Reading, each with its own clients"),
            new Figure(Headline.WRITTEN, "Writing keyed records with Kafka's clients"),
            new Figure(Headline.SIXTEEN, "16 of Kafka's producers that wait for each record"),
            new Figure(Headline.ONE, "One of them, on the local disk"),
            new Figure(Headline.ONE_IN_CLOUD, "One of them, on a slow cloud volume"),
            new Figure(Headline.STREAM_IN_CLOUD, "Writing to one partition on that volume"),
            new Figure(Headline.DRAINED, "Draining a queue with Kafka's clients"),
            new Figure(Headline.REPLAY, "p99 latency during a replay from that volume"),
            new Figure(Headline.START, "Startup to the first acknowledged record"),
            new Figure(
                    Headline.START, EXECUTABLE, List.of(KAFKA, SYNCED_KAFKA), "The same, with the native executable"),
            new Figure(Headline.MEMORY, "Idle memory"),
            new Figure(
                    Headline.RECEIPT,
                    OURS,
                    List.of(new Redis().name(), Redis.synced().name()),
                    "Median latency 10 s after startup"));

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
                    .filter(row -> row.measurement().systems().contains(figure.system))
                    .ifPresent(row -> rows.add(cells(figure, row)));
        }
        String table =
                Page.table(List.of("Load", OURS + ", synced by default", KAFKA + ", not synced", SYNCED_KAFKA), rows);
        return table.contains("†") ? table + "\n† marks a figure that had not settled after the warm-up.\n" : table;
    }

    private static List<String> cells(Figure figure, Row row) {
        List<String> cells = new ArrayList<>(List.of(figure.said + ", " + row.unit(), row.median(figure.system)));
        for (String peer : figure.peers) {
            String name = peer.startsWith(KAFKA) ? "" : new Redis().name() + ": ";
            cells.add(row.measurement().of(peer).isEmpty() ? "" : name + row.median(peer));
        }
        return cells;
    }
}
