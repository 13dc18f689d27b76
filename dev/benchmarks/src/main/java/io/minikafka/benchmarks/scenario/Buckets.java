package io.minikafka.benchmarks.scenario;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.benchmarks.system.Http;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The settings, requests and metrics of a Mini Kafka broker that has a bucket. */
final class Buckets {
    private Buckets() {}

    /** The settings for a directory bucket in the folder. */
    static Map<String, String> directory(Path folder) {
        return Map.of("bucket.url", folder.resolve("bucket").toUri().toString());
    }

    /** Adds settings with which only {@link #save} uploads, and local retention acts promptly. */
    static Map<String, String> tiering(Map<String, String> bucket) {
        Map<String, String> all = new HashMap<>(bucket);
        all.put("bucket.interval.ms", "86400000");
        all.put("log.retention.check.interval.ms", "500");
        return all;
    }

    /** Waits until a restore point has all records, and returns the seconds that this took. */
    static double save(Server broker) {
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", broker.address()))) {
            long startNanos = System.nanoTime();
            admin.saveBucket(Duration.ofMinutes(5)).join();
            return (System.nanoTime() - startNanos) / 1e9;
        }
    }

    /** The value of the series {@code minikafka_bucket_SERIES}. */
    static double metric(Server broker, String series) throws IOException {
        String start = "minikafka_bucket_" + series + " ";
        try (InputStream in = Http.open("GET", broker.port(), "/metrics").getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(start))
                    .mapToDouble(line -> Double.parseDouble(line.substring(start.length())))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(start + "is not among the broker's metrics"));
        }
    }
}
