package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.Kafka;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.MirrorMaker;
import io.minikafka.benchmarks.system.Nats;
import io.minikafka.benchmarks.system.RabbitMq;
import io.minikafka.benchmarks.system.Redis;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** All benchmarks, and the set of those that are on the page. */
public final class Benchmarks {
    private static final int CONSUMED_SMALL = 10_000_000;
    private static final int CONSUMED_1K = 2_000_000;
    private static final Goal HALF = Goal.factor(2);

    /** The loads of the page. */
    private static final List<String> SET = List.of(
            "local-disk",
            "cloud-disk",
            "local-others",
            "produce-all",
            "consume-100",
            "queue-drain",
            "slow-disk-replay",
            "start",
            "memory",
            "test-kit",
            "send-to-receipt");

    private Benchmarks() {}

    /** What {@code ./mini-kafka bench} measures without a name. */
    public static List<Benchmark> set() {
        return all().stream()
                .filter(benchmark -> SET.contains(benchmark.name()))
                .sorted(Comparator.comparingInt(benchmark -> SET.indexOf(benchmark.name())))
                .toList();
    }

    /** Mini Kafka, and the peers of all benchmarks. */
    public static List<BrokerSystem> systems() {
        return List.of(
                new MiniKafka(),
                MiniKafka.unsynced(),
                MiniKafka.executable(),
                new Kafka(),
                Kafka.synced(),
                new Redis(),
                Redis.synced(),
                new Nats(),
                new RabbitMq(),
                new MirrorMaker());
    }

    public static List<Benchmark> all() {
        List<Benchmark> all = new ArrayList<>(SyncCostBenchmark.all());
        all.addAll(DefaultsBenchmark.all());
        all.add(new CompressedSizeBenchmark());
        all.addAll(KafkaToolsBenchmark.all());
        all.addAll(EverydayBenchmark.all());
        all.addAll(WakeUpBenchmark.all());
        all.addAll(SyncedBenchmark.all());
        all.addAll(withKafkaClients());
        all.add(new ReceiptBenchmark());
        all.addAll(producing());
        all.addAll(CeilingBenchmark.all());
        all.add(new ConsumeBenchmark("consume-100", 100, CONSUMED_SMALL, HALF, false));
        all.add(new ConsumeBenchmark("consume-1k", 1024, CONSUMED_1K, Goal.NONE, false));
        all.addAll(latencies());
        all.add(new PartitionsBenchmark());
        all.add(new FanOutBenchmark());
        all.add(new StartBenchmark());
        all.add(new MemoryBenchmark());
        all.add(new NativeColdBenchmark());
        all.add(new NativeWarmBenchmark());
        all.add(new SmallestHeapBenchmark());
        all.add(new GroupBenchmark());
        all.add(new LargeGroupBenchmark());
        all.add(new StreamsStartBenchmark());
        all.add(new GrowthBenchmark());
        all.addAll(CompactionBenchmark.all());
        all.add(new ClusterBenchmark());
        all.add(new TestKitBenchmark());
        all.add(new SecurityBenchmark());
        all.add(new SchemasBenchmark());
        all.add(new CsvBenchmark());
        all.add(new KcatBenchmark());
        all.add(new ListenerBenchmark());
        all.add(new ExactlyOnceBenchmark());
        all.add(new QueueRulesBenchmark());
        all.add(new QueueFailoverBenchmark());
        all.addAll(QueueBenchmark.all());
        all.add(new MirrorBenchmark());
        all.add(new BucketStartBenchmark());
        all.add(new BucketProduceBenchmark());
        all.add(new BucketReadBenchmark());
        all.add(new BucketS3Benchmark());
        all.add(new BucketMemoryBenchmark());
        all.add(new BucketHoldBenchmark());
        all.add(new SystemCallsBenchmark());
        all.addAll(SlowDiskBenchmark.all());
        all.add(new ScaleBenchmark());
        all.add(new ScaleClusterBenchmark()); // late, because the disk is busy long after its folders are deleted
        all.add(new MachineLimits());
        return all;
    }

    private static List<Benchmark> producing() {
        return List.of(
                acks1(
                                "produce-100",
                                "100-byte records, 6 partitions, acks=1, each producer's default batching; Mini Kafka's"
                                        + " producer is idempotent by default, Kafka's is not with acks=1",
                                2.5)
                        .brokerCpu(HALF),
                acks1("produce-100-64k", "the same with batch.size 64 KiB", 2).with("batch.size", "65536"),
                acks1("produce-1k", "1,024-byte records, otherwise as produce-100", 2)
                        .values("1024"),
                new ProduceBenchmark(
                        "produce-all", "as produce-100, but idempotent and with acks=all", Goal.factor(2.5)),
                new ProduceBenchmark(
                                "produce-single",
                                "one record of 100 bytes in each request (batch.size=0), 1 partition, 5 in flight,"
                                        + " idempotent, acks=all",
                                Goal.factor(5))
                        .with("batch.size", "0")
                        .with("linger.ms", "0")
                        .partitions(1),
                acks1("produce-lz4", "JSON lines of 260 bytes, compression.type=lz4, otherwise as produce-100", 1.5)
                        .values("json")
                        .with("compression.type", "lz4"),
                acks1("produce-zstd", "the same with zstd", 1.5).values("json").with("compression.type", "zstd"),
                new ProduceBenchmark("produce-16", "as produce-all, with 16 producers", Goal.factor(5)).producers(16));
    }

    /** For users who keep Kafka's clients: these benchmarks compare the brokers only. */
    private static List<Benchmark> withKafkaClients() {
        return List.of(
                acks1("kafka-produce-100", "as produce-100, with KafkaProducer for both brokers", 1)
                        .brokerCpu(HALF)
                        .withKafkaClients(),
                new ProduceBenchmark(
                                "kafka-900k",
                                "a KafkaProducer writes records of 900 KB to 6 partitions with acks=all",
                                Goal.factor(1))
                        .values("900000")
                        .brokerCpu(Goal.factor(1.4))
                        .withKafkaClients(),
                CeilingBenchmark.ofKafkasProtocol(),
                new ConsumeBenchmark("kafka-consume-100", 100, CONSUMED_SMALL, Goal.factor(1), true),
                new ConsumeBenchmark("kafka-consume-cluster", 100, CONSUMED_SMALL, Goal.factor(1.5), true).inCluster(),
                new IdlePartitionsBenchmark(),
                new TransactionsBenchmark(),
                new TransactionsCeilingBenchmark(),
                new CopyBenchmark());
    }

    private static ProduceBenchmark acks1(String name, String what, double factor) {
        return new ProduceBenchmark(name, what, Goal.factor(factor)).with("acks", "1");
    }

    private static List<Benchmark> latencies() {
        Map<String, String> atOnce = Map.of("acks", "1", "linger.ms", "0");
        return List.of(
                new LatencyBenchmark(
                        "latency-e2e",
                        "time from send until a consumer receives the record; one record of 100 bytes at a time,"
                                + " acks=1, linger.ms 0",
                        "roundTrips",
                        Map.of("size", 100, "settings", atOnce),
                        Map.of("p50", HALF, "p99", HALF, "p99.9", HALF)),
                new LatencyBenchmark(
                        "latency-10k",
                        "10,000 records of 100 bytes a second for 60 s, acks=1, linger.ms 0: from when each was due to "
                                + "its acknowledgement",
                        "rate",
                        Map.of("rate", 10_000, "values", "100", "settings", atOnce, "seconds", 60),
                        Map.of("p50", Goal.NONE, "p99", HALF, "p99.9", HALF)));
    }
}
