package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Server;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Whether the memory of a broker grows with the data that it uploads and downloads. */
final class BucketMemoryBenchmark implements Benchmark {
    private static final String NAME = "bucket-memory";
    private static final String UPLOAD = "upload";
    private static final String READ = "old reads";
    private static final String SMALL = ", 1 x the data";
    private static final String LARGE = ", 10 x the data";
    private static final String GROWTH = ", growth";
    private static final int MB_PER_RUN_SECOND = 70;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: peak resident memory for upload and old reads, with 1 and 10 times the data";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.lower(NAME, UPLOAD + SMALL, "MB", Goal.NONE),
                Metric.lower(NAME, UPLOAD + LARGE, "MB", Goal.NONE),
                Metric.lower(NAME, UPLOAD + GROWTH, "ratio", Goal.limit(1.2)),
                Metric.lower(NAME, READ + SMALL, "MB", Goal.NONE),
                Metric.lower(NAME, READ + LARGE, "MB", Goal.NONE),
                Metric.lower(NAME, READ + GROWTH, "ratio", Goal.limit(1.2)));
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
    public Map<String, Double> run(Stand stand) throws Exception {
        int megabytes = MB_PER_RUN_SECOND * stand.seconds();
        Map<String, Double> small = peaks(stand, megabytes);
        Map<String, Double> large = peaks(stand, 10 * megabytes);
        Map<String, Double> figures = new HashMap<>();
        for (String work : List.of(UPLOAD, READ)) {
            figures.put(work + SMALL, small.get(work));
            figures.put(work + LARGE, large.get(work));
            figures.put(work + GROWTH, large.get(work) / small.get(work));
        }
        return figures;
    }

    private static Map<String, Double> peaks(Stand stand, int megabytes) throws Exception {
        Path folder = stand.newFolder();
        Server first = stand.keep(stand.system().start(folder, Buckets.tiering(Buckets.directory(folder)), List.of()))
                .awaitListening();
        TieredTopic topic = TieredTopic.filled(stand, first, 6, megabytes);
        topic.offload();
        double upload = first.figures().peakBytes() / 1e6;
        first.close();

        Server second = stand.keep(first.startAgain()).awaitListening(); // at the same address, with a peak of its own
        topic.read();
        double read = second.figures().peakBytes() / 1e6;
        second.kill();
        Folders.delete(folder);
        return Map.of(UPLOAD, upload, READ, read);
    }
}
