package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Server;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The smallest heap with which a broker works. */
final class SmallestHeapBenchmark implements Benchmark {
    private static final String NAME = "smallest-heap";
    private static final String HEAP = "heap";
    private static final int[] HEAPS_MB = {8, 10, 12, 16, 20, 24, 32, 48, 64, 96, 128, 192, 256};
    private static final int RECORDS = 200_000;

    private final Map<Stand, Double> smallest = new HashMap<>();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "the smallest heap with which the broker starts, writes 200,000 records and returns them to a consumer";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(Metric.lower(NAME, HEAP, "MB", Goal.limit(24)));
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    /** Searches once only, because the result is always the same. */
    @Override
    public void prepare(Stand stand) throws Exception {
        for (int heap : HEAPS_MB) {
            if (livesWith(stand, heap)) {
                smallest.put(stand, (double) heap);
                return;
            }
        }
        throw new IllegalStateException(stand.system().name() + " works with none of the heaps");
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        return Map.of(HEAP, smallest.get(stand));
    }

    private static boolean livesWith(Stand stand, int heap) throws Exception {
        Path folder = stand.newFolder();
        List<String> options = List.of("-Xms" + heap + "m", "-Xmx" + heap + "m", "-XX:+ExitOnOutOfMemoryError");
        try (Server server = stand.system().start(folder, Map.of(), options)) {
            server.awaitListening();
            MemoryBenchmark.load(stand, server, RECORDS);
            return server.isAlive();
        } catch (IllegalStateException e) {
            return false;
        } finally {
            Folders.delete(folder);
        }
    }
}
