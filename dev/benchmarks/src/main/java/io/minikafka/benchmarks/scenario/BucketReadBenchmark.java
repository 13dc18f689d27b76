package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.Home;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A consumer reads records that tiered storage has moved to a directory. */
final class BucketReadBenchmark implements Benchmark {
    private static final String NAME = "bucket-read";
    private static final String ONE = "1 partition";
    private static final String MANY = "50 partitions";
    private static final int MB_PER_RUN_SECOND = 200;

    private final Map<Stand, Server> brokers = new HashMap<>();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "a KafkaConsumer reads old records from a directory; Apache Kafka has LocalTieredStorage";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, ONE, "MB/s", Goal.factor(1)), Metric.higher(NAME, MANY, "MB/s", Goal.factor(1)));
    }

    @Override
    public boolean usesKafkaClients() {
        return true;
    }

    @Override
    public long filledBytes() {
        return 10L << 30;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        Path folder = stand.newFolder();
        Map<String, String> settings =
                stand.ours() ? Buckets.tiering(Buckets.directory(folder)) : localTieredStorage(folder);
        brokers.put(
                stand,
                stand.keep(stand.system().start(folder, settings, Stand.HEAP)).awaitListening());
    }

    private static Map<String, String> localTieredStorage(Path folder) {
        Path plugin = Home.folder().resolve("dev/benchmarks/target/tiered-storage");
        Map<String, String> settings = new HashMap<>(Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.storage.manager.class.name",
                        "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                "rsm.config.dir", folder.resolve("bucket").toAbsolutePath().toString(),
                "remote.log.metadata.manager.listener.name", "PLAINTEXT",
                "rlmm.config.remote.log.metadata.topic.replication.factor", "1",
                "rlmm.config.remote.log.metadata.topic.min.isr", "1",
                "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                "remote.log.manager.task.interval.ms", "500",
                "log.retention.check.interval.ms", "500",
                "log.initial.task.delay.ms", "500"));
        settings.put("remote.log.storage.manager.class.path", plugin.toString());
        return settings;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws Exception {
        return Map.of(ONE, read(stand, 1), MANY, read(stand, 50));
    }

    private double read(Stand stand, int partitions) throws Exception {
        TieredTopic topic =
                TieredTopic.filled(stand, brokers.get(stand), partitions, MB_PER_RUN_SECOND * stand.seconds());
        topic.offload();
        double rate = topic.read();
        topic.delete();
        return rate;
    }
}
