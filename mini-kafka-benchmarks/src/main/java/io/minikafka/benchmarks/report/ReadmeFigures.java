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
import java.util.stream.Collectors;

/** Writes some results into README.md, between two comments. */
final class ReadmeFigures {
    private static final String BEGIN = "<!-- figures of docs/reference/benchmarks.md: begin -->\n";
    private static final String END = "<!-- figures of docs/reference/benchmarks.md: end -->";

    private static final String KAFKA = "Kafka's";
    private static final String OWN = "each one's own";

    private record Figure(String benchmark, String metric, String client, String said) {}

    private static final List<Figure> FIGURES = List.of(
            new Figure(
                    "kafka-tools",
                    "produced",
                    KAFKA,
                    "records of 100 bytes a second, `kafka-producer-perf-test`, `acks=all`"),
            new Figure("kafka-tools", "broker CPU to produce", KAFKA, "the broker's CPU seconds for a million of them"),
            new Figure("kafka-tools", "broker CPU to consume", KAFKA, "the same for `kafka-consumer-perf-test`"),
            new Figure(
                    "kafka-tools-cluster",
                    "produced",
                    KAFKA,
                    "records a second into three brokers with three replicas"),
            new Figure("kafka-tools-cluster", "memory of all brokers", KAFKA, "MB of memory of the three"),
            new Figure("queue", "records/s", KAFKA, "records a second that 8 workers take from a queue"),
            new Figure("produce-100", "records/s", OWN, "records that one producer writes a second, `acks=1`"),
            new Figure("consume-100", "records/s", OWN, "records consumed a second"),
            new Figure("latency-e2e", "p50", OWN, "µs from send to receipt, one record at a time, median"),
            new Figure("send-to-receipt", "p50 after 10 s", OWN, "the same at 2,000 records a second"),
            new Figure("send-to-receipt", "p50 in the first 2 s", OWN, "the same in the first 2 s of new processes"),
            new Figure("start", "cold", OWN, "seconds from the start to the first acknowledged record"),
            new Figure("memory", "idle", "none", "MB of memory when idle"),
            new Figure(
                    "test-kit", "first start", "none", "seconds to start a broker inside a test (`@EmbeddedKafka`)"));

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
        List<String> rows =
                new ArrayList<>(List.of("| | client | Mini Kafka | Apache Kafka, or as named |", "|---|---|---|---|"));
        for (Figure figure : FIGURES) {
            Results.Entry entry = results.entries().get(figure.benchmark);
            if (entry == null) {
                continue;
            }
            for (Measurement measured : entry.measurements()) {
                if (measured.metric().name().equals(figure.metric)) {
                    rows.add("| " + figure.said + " | " + figure.client + " | "
                            + Numbers.of(Spread.of(measured.ours()).median()) + " | "
                            + peers(measured) + " |");
                }
            }
        }
        return String.join("\n", rows) + "\n";
    }

    private static String peers(Measurement measured) {
        return measured.peers().entrySet().stream()
                .map(peer -> (peer.getKey().equals(new Kafka().name()) ? "" : peer.getKey() + " ")
                        + Numbers.of(Spread.of(peer.getValue()).median()))
                .collect(Collectors.joining(", "));
    }
}
