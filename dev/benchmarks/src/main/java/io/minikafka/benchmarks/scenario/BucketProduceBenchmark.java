package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How much the uploads to a directory bucket slow down a producer. */
final class BucketProduceBenchmark implements Benchmark {
    private static final String NAME = "bucket-produce";
    private static final String WITHOUT = "without a bucket";
    private static final String WITH = "with a bucket";
    private static final String RATIO = "with / without";
    private static final String REST = "saving the rest";

    private Server withBucket;
    private boolean isBucketFirst;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "Mini Kafka only: as produce-100, with a directory bucket and without";
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.higher(NAME, WITHOUT, "records/s", Goal.NONE),
                Metric.higher(NAME, WITH, "records/s", Goal.NONE),
                Metric.higher(NAME, RATIO, "ratio", Goal.limit(0.85)),
                // Without this limit, an upload that falls behind would improve the ratio.
                Metric.lower(NAME, REST, "s", Goal.limit(1)));
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public long filledBytes() {
        return 12L << 30;
    }

    @Override
    public void prepare(Stand stand) throws IOException {
        Path folder = stand.newFolder();
        Map<String, String> settings = new HashMap<>(Buckets.directory(folder));
        settings.put("bucket.interval.ms", "500"); // with the default, most runs would end before an upload
        withBucket =
                stand.keep(stand.system().start(folder, settings, Stand.HEAP)).awaitListening();
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        String topic = stand.newTopic();
        isBucketFirst = !isBucketFirst;
        double earlier = isBucketFirst ? 0 : withoutBucket(stand, topic);
        Map<String, Double> produced = produce(stand, withBucket, topic);
        double rest = Buckets.save(withBucket);
        stand.worker().call("deleteTopic", Work.with(stand, withBucket, topic, Map.of()));
        double without = isBucketFirst ? withoutBucket(stand, topic) : earlier;
        double with = produced.get("records") / produced.get("seconds");
        return Map.of(WITHOUT, without, WITH, with, RATIO, with / without, REST, rest);
    }

    private static double withoutBucket(Stand stand, String topic) {
        Map<String, Double> produced = produce(stand, stand.server(), topic);
        Work.deleteTopic(stand, topic);
        return produced.get("records") / produced.get("seconds");
    }

    private static Map<String, Double> produce(Stand stand, Server broker, String topic) {
        Map<String, Object> parameters = Work.with(
                stand,
                broker,
                topic,
                Map.of("partitions", 6, "settings", Map.of("acks", "1"), "values", "100", "producers", 1));
        stand.worker().call("createTopic", parameters);
        return stand.worker().call("produce", parameters);
    }
}
