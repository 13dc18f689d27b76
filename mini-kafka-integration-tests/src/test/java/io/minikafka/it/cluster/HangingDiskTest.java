package io.minikafka.it.cluster;

import static io.minikafka.broker.disk.HangingDisk.Operation.SYNC;
import static io.minikafka.broker.disk.HangingDisk.Operation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.disk.HangingDisk;
import io.minikafka.broker.log.CapturedLog;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each of three brokers leads one partition. The producer never gives up a request by itself, so the broker whose disk hangs has to answer or
 * disconnect it.
 */
@Timeout(180)
final class HangingDiskTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    @TempDir
    Path folder;

    private final Map<Integer, HangingDisk> disks =
            Map.of(1, new HangingDisk(), 2, new HangingDisk(), 3, new HangingDisk());
    private final Queue<PartitionImage> decided = new ConcurrentLinkedQueue<>();
    private TestCluster cluster;
    private KafkaProducer<String, String> producer;
    private int rounds;
    private boolean hasOneLoop; // which also accepts the connections

    @AfterEach
    void stop() {
        disks.values().forEach(HangingDisk::recover);
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private void prepare(String flushPolicy, String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("disk.timeout.ms", "2000", "log.flush.policy", flushPolicy));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        hasOneLoop = "1".equals(all.get("num.network.threads"));
        cluster = new TestCluster(folder, 3, all);
        disks.forEach(cluster::withDisk);
    }

    private void start() throws Exception {
        cluster.start(1, 2, 3);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(
                            "orders", Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)))))
                    .all()
                    .get();
        }
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "request.timeout.ms",
                        600_000,
                        "delivery.timeout.ms",
                        700_000),
                new StringSerializer(),
                new StringSerializer());
        awaitAcknowledged(sendToEachPartition());
        cluster.awaitSettled();
        cluster.quorum()
                .onDecision((before, after) -> after.existing("orders").replicas().stream()
                        .filter(partition ->
                                !before.existing("orders").replicas().contains(partition))
                        .forEach(decided::add));
    }

    private List<Future<RecordMetadata>> sendToEachPartition() {
        String value = Integer.toString(rounds++);
        return IntStream.range(0, 3)
                .mapToObj(partition -> producer.send(new ProducerRecord<>("orders", partition, "key", value)))
                .toList();
    }

    private static void awaitAcknowledged(List<Future<RecordMetadata>> sent) {
        sent.forEach(record -> assertThat(record).succeedsWithin(LIMIT));
    }

    private List<PartitionImage> partitions() {
        return cluster.quorum().image().existing("orders").replicas();
    }

    private int controller() {
        return cluster.quorum().controller().orElseThrow();
    }

    private static List<Integer> others(int broker) {
        return BROKERS.stream().filter(id -> id != broker).toList();
    }

    private static String metrics(Broker broker) {
        return broker.metrics().scrape().join();
    }

    private static String hanging(int broker) {
        return "minikafka_disk_hanging{broker=\"" + broker + "\"} 1";
    }

    private void assertEachRecordIsReadOnce() {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            for (int partition = 0; partition < 3; partition++) {
                consumer.assign(List.of(new TopicPartition("orders", partition)));
                List<Integer> values = new ArrayList<>();
                await().atMost(LIMIT).pollInSameThread().until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(read -> values.add(Integer.valueOf(read.value())));
                    return values.size() >= rounds;
                });
                assertThat(values).isEqualTo(IntStream.range(0, rounds).boxed().toList());
            }
        }
    }

    private void assertTakeOverAndReturn(int stalled, HangingDisk.Operation operation) {
        disks.get(stalled).hang(operation);

        awaitAcknowledged(sendToEachPartition());
        await().atMost(LIMIT)
                .until(() -> cluster.quorum().image().brokers().get(stalled).state() == BrokerImage.State.FENCED);
        assertThat(controller()).isNotEqualTo(stalled);
        Broker healthy = cluster.broker(controller());
        await().atMost(LIMIT).until(() -> metrics(healthy).contains(hanging(stalled)));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(DamagedTopic.command(TestBroker.addressOf(healthy), "doctor")
                                .out())
                        .containsPattern("FAIL +disk +the disk of broker " + stalled + " hangs: .*broker-" + stalled
                                + ".* has been running for \\d+ s; other in-sync replicas lead")
                        .containsPattern("FAIL +cluster +broker " + stalled + " .* is running, but has stepped aside"
                                + " because its disk hangs: .*has been running for")
                        .doesNotContain("start it again"));
        if (operation != SYNC) { // the broker serves no connection
            String stalledFirst = TestBroker.addressOf(cluster.broker(stalled)) + "," + TestBroker.addressOf(healthy);
            assertThat(DamagedTopic.command(stalledFirst, "doctor").out())
                    .contains("the disk of broker " + stalled + " hangs");
        }

        if (!hasOneLoop) {
            assertMonitored(cluster.broker(stalled), stalled);
        }

        disks.get(stalled).recover();
        cluster.awaitSettled();
        awaitAcknowledged(sendToEachPartition());
        assertEachRecordIsReadOnce();
        assertThat(decided).allSatisfy(partition -> assertThat(partition.isr()).containsAll(others(stalled)));
        await().atMost(LIMIT).until(() -> !metrics(healthy).contains(hanging(stalled)));
    }

    /** Sessions and the lag time end long before the disk counts as hanging, and one event loop serves all connections. */
    @Test
    void aControllerWhoseWritesHangStepsAsideAndBlamesNobody() throws Exception {
        prepare("os", "disk.timeout.ms", "5000", "replica.lag.time.max.ms", "2000", "num.network.threads", "1");
        start();

        assertTakeOverAndReturn(controller(), WRITE);
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource({"WRITE, os, false", "READ, os, false", "SYNC, commit, false", "SYNC, commit, true"})
    void theOthersTakeOverUntilTheDiskHasRecovered(HangingDisk.Operation operation, String policy, boolean controls)
            throws Exception {
        prepare(policy, "replica.lag.time.max.ms", "600000");
        start();

        assertTakeOverAndReturn(controls ? controller() : others(controller()).get(0), operation);
    }

    @Tag("process")
    @Test
    void aFollowerWhoseFsyncsHangLeavesTheIsrAfterTheLagTimeAndIsNamed() throws Exception {
        prepare("commit", "disk.timeout.ms", "600000", "replica.lag.time.max.ms", "1000");
        start();

        disks.get(2).hang(SYNC);

        awaitAcknowledged(List.of(sendToEachPartition().get(0)));
        assertThat(partitions().get(0).isr()).containsExactly(1, 3);
        String stall =
                "orders-0 has made no progress for \\d+ s: the replica on broker 2, which runs, stays at offset 1";
        try (CapturedLog log = new CapturedLog()) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(log.warnings().toString()).containsPattern(stall));
        }
        assertThat(doctor(1)).containsPattern("WARN +replication +" + stall);
        disks.get(2).recover();
        cluster.awaitSettled();
    }

    @Tag("process")
    @Test
    void aBrokerWithSlowFsyncsIsInNoIsrUnlessItIsNeeded() throws Exception {
        prepare("commit");
        start();

        disks.get(2).slowDown(Duration.ofMillis(200));
        writeUntil(partition -> Set.copyOf(partition.isr()).equals(Set.of(1, 3)));

        assertThat(decided).allMatch(partition -> partition.isr().size() >= 2);
        assertThat(metrics(cluster.broker(1))).contains("minikafka_disk_slow{broker=\"2\"} 1");
        assertThat(doctor(3)).containsPattern("WARN +disk +the disk of broker 2 is slow: an fsync takes \\d+ ms");

        cluster.stop(3);
        writeUntil(partition -> Set.copyOf(partition.isr()).equals(Set.of(1, 2)));

        disks.get(2).recover();
        cluster.start(3);
        await().atMost(LIMIT).until(() -> !metrics(cluster.broker(1)).contains("slow{broker=\"2\"} 1"));
        cluster.awaitSettled();
        assertEachRecordIsReadOnce();
    }

    private void writeUntil(Predicate<PartitionImage> ofAll) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    sent.addAll(sendToEachPartition()); // without waiting, so that no leader is ever idle
                    return partitions().stream().allMatch(ofAll);
                });
        awaitAcknowledged(sent);
    }

    private String doctor(int broker) {
        return DamagedTopic.command(TestBroker.addressOf(cluster.broker(broker)), "doctor")
                .out();
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource({"SYNC, commit", "WRITE, os"})
    void nothingChangesIfAllDisksHang(HangingDisk.Operation operation, String policy) throws Exception {
        prepare(policy, "replica.lag.time.max.ms", "2000");
        start();
        List<PartitionImage> before = partitions();
        int controller = controller();

        disks.values().forEach(disk -> disk.hang(operation));
        List<Future<RecordMetadata>> sent = sendToEachPartition();
        await().atMost(LIMIT)
                .until(() -> BROKERS.stream()
                        .allMatch(id -> metrics(cluster.broker(id)).contains(hanging(id))));
        await().atMost(LIMIT).during(Duration.ofSeconds(4)).until(decided::isEmpty);
        disks.values().forEach(HangingDisk::recover);

        awaitAcknowledged(sent);
        await().atMost(LIMIT).during(Duration.ofSeconds(5)).until(decided::isEmpty);
        assertThat(partitions()).isEqualTo(before);
        assertThat(controller()).isEqualTo(controller);
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "os"})
    void aSingleBrokerReportsItsDiskAndStaysReady(String flushPolicy) throws IOException {
        HangingDisk disk = disks.get(1);
        BrokerConfig config = BrokerConfig.of(Map.of(
                "broker.id", "1",
                "port", "0",
                "data.dir", folder.toString(),
                "disk.timeout.ms", "1000",
                "log.flush.policy", flushPolicy,
                "log.flush.offset.checkpoint.interval.ms", "100"));
        try (Broker broker = Broker.start(config, disk, BrokerClock.system())) {
            String address = TestBroker.addressOf(broker);
            producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", address), new StringSerializer(), new StringSerializer());
            awaitAcknowledged(List.of(producer.send(new ProducerRecord<>("orders", "first"))));
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            disk.hang(SYNC);
            try {
                sent.add(producer.send(new ProducerRecord<>("orders", "second")));
                await().atMost(LIMIT).until(() -> metrics(broker).contains(hanging(config.brokerId())));

                sent.add(producer.send(new ProducerRecord<>("orders", "third")));
                if (flushPolicy.equals("os")) {
                    awaitAcknowledged(sent);
                } else {
                    assertThat(sent).noneMatch(Future::isDone);
                }
                assertThat(DamagedTopic.command(address, "doctor").out())
                        .contains("hangs: an fsync of " + folder, "the broker is ready");
            } finally {
                disk.recover();
            }
            awaitAcknowledged(sent);
            await().atMost(LIMIT).until(() -> !metrics(broker).contains(hanging(config.brokerId())));
        }
    }

    @Test
    void probesAndMetricsAnswerWhileAllEventLoopsWaitForTheDisk() throws IOException {
        HangingDisk disk = disks.get(1);
        String produce = "{partitions:[{topic:'orders',partition:%d,records:[{value:'a'}]}]}";
        try (Broker broker = TestBroker.start(
                        disk, BrokerClock.system(), folder, "disk.timeout.ms=1000", "num.network.threads=2");
                RawClient first = new RawClient(broker.address());
                RawClient second = new RawClient(broker.address())) {
            BrokerTestBase.createTopic(first, "orders", 2);
            second.call("metadata", "{}").result();
            disk.hang(WRITE, SYNC);
            try {
                first.send("produce", produce.formatted(0));
                second.send("produce", produce.formatted(1));
                await().atMost(LIMIT)
                        .during(Duration.ofMillis(200))
                        .until(() -> metrics(broker).contains(hanging(1)));

                assertMonitored(broker, 1);
                try (RawHttp http = new RawHttp(broker.address())) {
                    assertThat(http.get("/health/ready").body()).contains("the disk hangs");
                }
                assertThat(CliTestBase.run(
                                        "doctor", "--timeout", "5s", "--bootstrap-server", TestBroker.addressOf(broker))
                                .out())
                        .contains("the disk hangs");
            } finally {
                disk.recover();
            }
        }
    }

    private static void assertMonitored(Broker broker, int id) {
        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.get("/health/live").status()).isEqualTo(200);
            assertThat(http.get("/health/ready").status()).isIn(200, 503);
            assertThat(http.get("/metrics").body()).contains(hanging(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
