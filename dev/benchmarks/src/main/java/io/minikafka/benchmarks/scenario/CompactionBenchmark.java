package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** How long the compaction of a log with many keys takes. Each measurement has a new broker, with the heap of its start script. */
final class CompactionBenchmark implements Benchmark {
    private static final String TIME = "time";
    private static final String IO = "read and written";
    private static final String TIME_GROWTH = "time growth";
    private static final String IO_GROWTH = "I/O growth";
    private static final String TOPIC = "compacted";
    private static final double ALLOWED_GROWTH = 15;
    private static final int SEGMENT_MS = 1000;
    private static final int LONGEST_MINUTES = 60;

    private final int millions;

    private CompactionBenchmark(int millions) {
        this.millions = millions;
    }

    static List<Benchmark> all() {
        return List.of(new CompactionBenchmark(4), new CompactionBenchmark(40));
    }

    @Override
    public String name() {
        return "compaction-" + millions + "m";
    }

    @Override
    public String what() {
        return "the compaction of one partition in which each of " + millions
                + " million keys was written twice, with the"
                + " default heap and buffer; growth is the ratio to a tenth of the keys";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(name(), TIME, "s", Goal.factor(1)),
                Metric.lower(name(), Work.BROKER_CPU, "s", Goal.NONE),
                Metric.lower(name(), IO, "MB", Goal.NONE),
                Metric.lower(name(), TIME_GROWTH, "ratio", Goal.limit(ALLOWED_GROWTH)),
                Metric.lower(name(), IO_GROWTH, "ratio", Goal.limit(ALLOWED_GROWTH)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException {
        Map<String, Double> figures = new HashMap<>(measure(stand, millions * 1_000_000));
        if (stand.ours()) {
            Map<String, Double> tenth = measure(stand, millions * 100_000);
            figures.put(TIME_GROWTH, figures.get(TIME) / tenth.get(TIME));
            figures.put(IO_GROWTH, figures.get(IO) / tenth.get(IO));
        }
        return figures;
    }

    private static Map<String, Double> measure(Stand stand, int keys) throws IOException {
        Path folder = stand.newFolder();
        Path data = folder.resolve("data");
        Map<String, Double> figures;
        try (Server server = stand.system()
                .start(folder, Map.of("log.cleaner.backoff.ms", "50"), List.of())
                .awaitListening()) {
            fill(stand, server, keys);
            flush(data.resolve(TOPIC + "-0"));
            double cpuSeconds = server.figures().cpuSeconds();
            long bytes = bytesMoved(server);
            call(stand, server, "setConfig", Map.of("name", "cleanup.policy", "value", "compact"));
            long startNanos = System.nanoTime();
            while (cleanedUpTo(data) < 2L * keys) {
                if (!server.isAlive() || System.nanoTime() - startNanos > TimeUnit.MINUTES.toNanos(LONGEST_MINUTES)) {
                    throw new IllegalStateException("the compaction has not ended; see the log in " + folder);
                }
                Pause.millis(10);
            }
            figures = Map.of(
                    TIME,
                    (System.nanoTime() - startNanos) / 1e9,
                    Work.BROKER_CPU,
                    server.figures().cpuSeconds() - cpuSeconds,
                    IO,
                    (bytesMoved(server) - bytes) / 1e6);
        }
        Folders.delete(folder);
        return figures;
    }

    /** Leaves each key twice in closed segments. With a dirty ratio of 0, a broker that needs several passes makes all of them. */
    private static void fill(Stand stand, Server server, int keys) {
        call(
                stand,
                server,
                "createTopic",
                Map.of("partitions", 1, "configs", Map.of("min.cleanable.dirty.ratio", "0")));
        call(stand, server, "writeKeys", Map.of("keys", keys));
        call(stand, server, "writeKeys", Map.of("keys", keys));
        call(stand, server, "setConfig", Map.of("name", "segment.ms", "value", SEGMENT_MS));
        Pause.millis(2 * SEGMENT_MS);
        call(stand, server, "writeKeys", Map.of("keys", 1));
    }

    private static void call(Stand stand, Server server, String task, Map<String, ?> parameters) {
        stand.worker().call(task, Work.with(stand, server, TOPIC, parameters));
    }

    /** Keeps the flush that follows the roll out of the measurement. */
    private static void flush(Path partition) throws IOException {
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(partition, "*.log")) {
            for (Path segment : segments) {
                try (FileChannel channel = FileChannel.open(segment)) {
                    channel.force(true);
                }
            }
        }
        Pause.millis(SEGMENT_MS);
    }

    private static long cleanedUpTo(Path data) throws IOException {
        Path checkpoint = data.resolve("cleaner-offset-checkpoint");
        return Files.exists(checkpoint) ? sumOfLines(checkpoint, TOPIC + " 0 ") : 0;
    }

    /** What the process has passed to the system calls that read and write. */
    private static long bytesMoved(Server server) throws IOException {
        Path io = Path.of("/proc", Long.toString(server.pid()), "io");
        return sumOfLines(io, "rchar: ") + sumOfLines(io, "wchar: ");
    }

    private static long sumOfLines(Path file, String prefix) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .sum();
    }
}
