package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.SeaweedFs;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How much of the speed of an S3 store the broker uses. */
final class BucketS3Benchmark implements Benchmark {
    private static final String NAME = "bucket-s3";
    private static final String PUT = "plain PUT";
    private static final String GET = "plain GET";
    private static final String UPLOAD = "upload";
    private static final String READ = "old reads";
    private static final String RESTORE = "restore";
    private static final String EMPTY_RESTORE = "restore without records";
    private static final String UPLOAD_RATIO = "upload / plain PUT";
    private static final String READ_RATIO = "old reads / plain GET";
    private static final String RESTORE_RATIO = "restore / plain GET";
    private static final int MB_PER_RUN_SECOND = 200;

    private SeaweedFs store;
    private Server broker;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: upload, old reads and restore with SeaweedFS, beside four plain HTTP streams";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, PUT, "MB/s", Goal.NONE),
                Metric.higher(NAME, GET, "MB/s", Goal.NONE),
                Metric.higher(NAME, UPLOAD, "MB/s", Goal.NONE),
                Metric.higher(NAME, READ, "MB/s", Goal.NONE),
                Metric.higher(NAME, RESTORE, "MB/s", Goal.NONE),
                Metric.lower(NAME, EMPTY_RESTORE, "s", Goal.NONE),
                Metric.higher(NAME, UPLOAD_RATIO, "ratio", Goal.limit(0.7)),
                Metric.higher(NAME, READ_RATIO, "ratio", Goal.limit(0.7)),
                Metric.higher(NAME, RESTORE_RATIO, "ratio", Goal.limit(0.7)));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public Optional<String> missing() {
        return SeaweedFs.missing();
    }

    @Override
    public long filledBytes() {
        return 10L << 30;
    }

    @Override
    public void prepare(Stand stand) throws Exception {
        store = stand.keep(SeaweedFs.start(stand.newFolder()));
        store.createBucket();
        new PlainStreams(store, "first", 1).upload(); // can take longer than a new broker waits
        broker = stand.keep(stand.system().start(stand.newFolder(), Buckets.tiering(store.settings()), Stand.HEAP))
                .awaitListening();
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        int megabytes = MB_PER_RUN_SECOND * stand.seconds();
        Map<String, Double> figures = new HashMap<>();
        Buckets.save(broker);
        figures.put(EMPTY_RESTORE, restoreSeconds(stand));

        TieredTopic topic = TieredTopic.filled(stand, broker, 6, megabytes);
        PlainStreams plain =
                new PlainStreams(store, topic.name(), (int) Math.ceil(megabytes * 1e6 / PlainStreams.OBJECT_BYTES));
        figures.put(PUT, plain.upload());
        figures.put(UPLOAD, topic.upload());
        topic.offload();
        figures.put(GET, plain.download());
        figures.put(READ, topic.read());
        figures.put(RESTORE, megabytes / restoreSeconds(stand));
        topic.delete();

        figures.put(UPLOAD_RATIO, figures.get(UPLOAD) / figures.get(PUT));
        figures.put(READ_RATIO, figures.get(READ) / figures.get(GET));
        figures.put(RESTORE_RATIO, figures.get(RESTORE) / figures.get(GET));
        return figures;
    }

    private double restoreSeconds(Stand stand) throws IOException, InterruptedException {
        Path folder = stand.newFolder();
        long startNanos = System.nanoTime();
        MiniKafka.restoreCopy(folder, store.settings(), Stand.HEAP);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        Folders.delete(folder);
        return seconds;
    }
}
