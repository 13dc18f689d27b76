package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.Operator.awaitInSync;
import static io.minikafka.it.cluster.Operator.eventually;
import static io.minikafka.it.cluster.Operator.get;
import static io.minikafka.it.cluster.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.ProcessCluster;
import io.minikafka.it.AcknowledgedRecords;
import io.minikafka.it.FailingDisk;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.ShareGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three broker processes with the default settings. One of them has a real file system over a disk that fails. */
@Tag("disk")
@Timeout(400)
final class FailingDiskClusterTest {
    @TempDir
    private Path folder;

    private ProcessCluster cluster;
    private FailingDisk disk;
    private int victim;
    private List<Integer> healthy;
    private KafkaClients clients;
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void choosePorts() {
        cluster = Operator.newCluster(folder);
    }

    @AfterEach
    void stopAndUnmount() throws IOException {
        try (FailingDisk mounted = disk) {
            if (mounted != null) {
                mounted.set(FailingDisk.Mode.NORMAL); // a process cannot end while it waits for its disk
            }
            if (producer != null) {
                producer.close(Duration.ZERO);
            }
            cluster.close();
        }
    }

    /** Broker 1 founds the cluster, and is its controller. */
    private void startWithFailingDiskOn(int broker) throws IOException {
        victim = broker;
        healthy = Stream.of(1, 2, 3).filter(id -> id != victim).toList();
        disk = FailingDisk.mountAt(folder.resolve("broker-" + victim));
        cluster.start(1, 2, 3);
        clients = new KafkaClients(cluster.addresses(healthy));
        producer = clients.producer();
    }

    /** The victim leads partition 0, and follows partition 1. */
    private AcknowledgedRecords create(String topic, int partitions, String flushPolicy) throws Exception {
        Map<Integer, List<Integer>> replicas =
                new HashMap<>(Map.of(0, List.of(victim, healthy.get(0), healthy.get(1))));
        if (partitions == 2) {
            replicas.put(1, List.of(healthy.get(0), victim, healthy.get(1)));
        }
        try (Admin admin = clients.admin()) {
            admin.createTopics(List.of(new NewTopic(topic, replicas).configs(Map.of("flush.policy", flushPolicy))))
                    .all()
                    .get();
        }
        AcknowledgedRecords records = new AcknowledgedRecords(topic, partitions);
        records.write(producer, 100);
        awaitInSync(cluster);
        return records;
    }

    private List<TopicPartitionInfo> partitions(String topic) throws Exception {
        try (Admin admin = clients.admin("request.timeout.ms=2000")) { // it may ask the broker that hangs
            return admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .get()
                    .get(topic)
                    .partitions();
        }
    }

    private Path segment(int broker, String topic) {
        return folder.resolve("broker-" + broker + "/" + topic + "-0/00000000000000000000.log");
    }

    @ParameterizedTest(name = "the disk of broker {0}, with flush.policy={1}")
    @CsvSource({"1, os", "2, commit"})
    void theOthersTakeOverWhileADiskHangs(int broker, String flushPolicy) throws Exception {
        startWithFailingDiskOn(broker);
        AcknowledgedRecords records = create("orders", 2, flushPolicy);

        disk.set(FailingDisk.Mode.STALLED);
        long stalledNanos = System.nanoTime();
        eventually().untilAsserted(() -> {
            records.write(producer, 10);
            assertThat(partitions("orders"))
                    .allSatisfy(partition -> assertThat(partition.isr())
                            .extracting(Node::id)
                            .containsExactlyInAnyOrderElementsOf(healthy));
        });
        records.write(producer, 10);
        System.out.println(
                "Healthy brokers acknowledge writes after " + Duration.ofNanos(System.nanoTime() - stalledNanos));

        eventually()
                .untilAsserted(() -> assertThat(
                                run(cluster, healthy.get(0), "doctor", "").out())
                        .contains("the disk of broker " + victim + " hangs"));
        eventually()
                .untilAsserted(() -> assertThat(
                                get(cluster, healthy.get(0), "/metrics") + get(cluster, healthy.get(1), "/metrics"))
                        .contains("minikafka_disk_hanging{broker=\"" + victim + "\"} 1"));

        disk.set(FailingDisk.Mode.NORMAL);

        awaitInSync(cluster);
        records.write(producer, 10);
        records.assertAllAreRead(clients);
    }

    @Test
    void readersAndWorkersGetPastABadSectorOfTheActiveSegment() throws Exception {
        startWithFailingDiskOn(2);
        AcknowledgedRecords orders = create("orders", 1, "os");
        create("jobs", 1, "os");
        ShareGroup workers = ShareGroup.of(clients, "jobs");

        disk.breakSectorOf(segment(victim, "orders"), AcknowledgedRecords.key(35));

        orders.assertAllAreRead(clients);
        awaitRepair("orders");

        disk.breakSectorOf(segment(victim, "jobs"), AcknowledgedRecords.key(35));

        Set<String> received = new HashSet<>();
        try (KafkaShareConsumer<String, String> worker = workers.worker()) {
            eventually().pollInSameThread().untilAsserted(() -> {
                worker.poll(Duration.ofMillis(200)).forEach(job -> received.add(job.key()));
                assertThat(received)
                        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 100)
                                .mapToObj(AcknowledgedRecords::key)
                                .toList());
            });
        }
        awaitRepair("jobs");
    }

    @Test
    void aPowerCutOfTheLeaderLosesNoAcknowledgedRecord() throws Exception {
        startWithFailingDiskOn(2);
        AcknowledgedRecords records = create("orders", 2, "os");

        records.write(producer, 200);
        disk.cutPower();
        cluster.kill(victim);
        records.write(producer, 50);
        disk.reboot();
        cluster.start(victim);
        awaitInSync(cluster);

        awaitRepair("orders");
        records.assertAllAreRead(clients);
    }

    private void awaitRepair(String topic) {
        eventually()
                .untilAsserted(() -> assertThat(disk.readFromDisk(segment(victim, topic)))
                        .isEqualTo(Files.readAllBytes(segment(healthy.get(0), topic))));
    }
}
