package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The disk space of a slow compressed stream. A producer that sent each record at once would hardly compress it. */
final class CompressedSizeBenchmark implements Benchmark {
    private static final String NAME = "defaults-zstd";
    private static final String DEFAULT = "segments without settings";
    private static final String FIXED = "segments with Kafka's linger.ms and batch.size";
    private static final String RATIO = "the first, compared with the second";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "the disk space of 5,000 JSON lines a second with zstd, without settings and with Kafka's fixed batching";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, DEFAULT, "MB", Goal.NONE),
                Metric.lower(NAME, FIXED, "MB", Goal.NONE),
                Metric.lower(NAME, RATIO, "times", Goal.limit(1.5)));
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
    public Map<String, Double> run(Stand stand) throws IOException {
        double chosen = megabytes(stand, Map.of());
        double fixed = megabytes(stand, Map.of("linger.ms", "5", "batch.size", "16384"));
        return Map.of(DEFAULT, chosen, FIXED, fixed, RATIO, chosen / fixed);
    }

    private static double megabytes(Stand stand, Map<String, String> batching) throws IOException {
        String topic = Work.createTopic(stand, 1, Map.of());
        Map<String, String> settings = new HashMap<>(batching);
        settings.put("compression.type", "zstd");
        Work.call(stand, "rate", topic, Map.of("rate", 5000, "values", "json", "settings", settings));
        try (Stream<Path> files = Files.walk(stand.folder().resolve("data/" + topic + "-0"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                            .mapToLong(file -> file.toFile().length())
                            .sum()
                    / 1e6;
        }
    }
}
