package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.Server;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A topic with tiered storage in either broker. It is read only once, so no cache of the broker has its records. */
record TieredTopic(Stand stand, Server broker, String name, int partitions, int megabytes) {
    private static final int VALUE_BYTES = 1000;
    private static final Duration OFFLOAD_LIMIT = Duration.ofMinutes(3);

    /** Creates the topic, and writes so many MB of values. */
    static TieredTopic filled(Stand stand, Server broker, int partitions, int megabytes) {
        TieredTopic topic = new TieredTopic(stand, broker, stand.newTopic(), partitions, megabytes);
        topic.call("createTopic", Map.of("partitions", partitions, "configs", Map.of("remote.storage.enable", "true")));
        topic.call("fill", Map.of("records", megabytes * (1_000_000 / VALUE_BYTES), "values", VALUE_BYTES));
        return topic;
    }

    /** Lets Mini Kafka upload all records, and returns MB/s. */
    double upload() throws Exception {
        return transferringAll("upload", () -> megabytes / Buckets.save(broker));
    }

    /** Shortens the local retention, and returns when the broker's log has none of the records. */
    void offload() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
            AlterConfigOp shorten =
                    new AlterConfigOp(new ConfigEntry("local.retention.ms", "1"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), List.of(shorten)))
                    .all()
                    .get();
            long deadline = System.nanoTime() + OFFLOAD_LIMIT.toNanos();
            long end = sum(admin, OffsetSpec.latest());
            while (sum(admin, OffsetSpec.earliestLocal()) < end) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            name + " has local records after " + OFFLOAD_LIMIT.toSeconds() + " s");
                }
                Pause.millis(250);
                if (stand.ours()) {
                    Buckets.save(broker);
                }
            }
        }
    }

    /** Reads all records, and returns MB/s. */
    double read() throws Exception {
        Callable<Double> read = () -> megabytes
                / call("consumeOnce", Map.of("partitions", partitions)).get("seconds");
        return stand.ours() ? transferringAll("download", read) : read.call();
    }

    void delete() {
        call("deleteTopic", Map.of());
    }

    /** Fails if the broker transfers less than the topic during the measurement, because the rate would be too high. */
    private double transferringAll(String direction, Callable<Double> measurement) throws Exception {
        String series = "transferred_bytes_total{direction=\"" + direction + "\"}";
        double before = Buckets.metric(broker, series);
        double rate = measurement.call();
        double transferred = (Buckets.metric(broker, series) - before) / 1e6;
        if (transferred < megabytes) {
            throw new IllegalStateException(
                    "the " + direction + " had only " + transferred + " of " + megabytes + " MB");
        }
        return rate;
    }

    private long sum(Admin admin, OffsetSpec spec) throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            request.put(new TopicPartition(name, partition), spec);
        }
        return admin.listOffsets(request).all().get().values().stream()
                .mapToLong(result -> result.offset())
                .sum();
    }

    private Map<String, Double> call(String task, Map<String, ?> parameters) {
        return stand.worker().call(task, Work.with(stand, broker, name, parameters));
    }
}
