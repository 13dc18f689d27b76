package io.minikafka.it.cluster;

import static io.minikafka.it.cluster.Operator.awaitInSync;
import static io.minikafka.it.cluster.Operator.eventually;
import static io.minikafka.it.cluster.Operator.ok;
import static io.minikafka.it.cluster.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Broker processes of the last release are upgraded one at a time. {@code .ci/run process} builds that release. */
@Tag("process")
@Timeout(900)
@EnabledIfSystemProperty(named = RollingUpgradeTest.RELEASE, matches = ".+")
@Tag("black-box")
final class RollingUpgradeTest {
    /** The directory with the jars of the last release. */
    static final String RELEASE = "minikafka.lastRelease";

    private static final int PARTITIONS = 3;

    private final List<String> old = List.of(
            "-jar",
            Path.of(System.getProperty(RELEASE), "mini-kafka-broker.jar").toString());
    private final List<String> current = BrokerProcess.classPathAndMain();
    private final List<String> written = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void clientsWorkInEachMixOfReleasesAndABrokerCanReturnToTheOldOne() throws Exception {
        try (ProcessCluster cluster = Operator.newCluster(folder)) {
            cluster.start(old, 1, 2, 3);
            ok(cluster, 1, "topics create orders -r 3 -p " + PARTITIONS);
            writeAndRead(cluster);
            eventually().untilAsserted(() -> ok(cluster, 1, "cluster can-stop 1"));
            assertThat(ok(cluster, 1, "cluster remove 3 --dry-run")).startsWith("would move 0 replicas");

            restart(cluster, 1, current);
            eventually().untilAsserted(() -> ok(cluster, 3, "cluster can-stop 2"));
            restart(cluster, 2, current);
            restart(cluster, 2, old);
            restart(cluster, 3, current);
            restart(cluster, 2, current);

            assertThat(ok(cluster, 2, "consume orders").lines()).containsExactlyInAnyOrderElementsOf(written);
            eventually().untilAsserted(() -> ok(cluster, 2, "cluster can-stop 1"));
        }
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .contains("orders-0")
                    .noneMatch(name -> name.endsWith("-stray"));
        }
    }

    /** The old broker drops {@code loseData} when it forwards the request, and reads a partition with a factor of its own. */
    @Test
    void aDeadBrokerWithTheLastReplicaIsRemovedThroughAnOldBroker() throws Exception {
        try (ProcessCluster cluster = Operator.newCluster(folder)) {
            cluster.start(current, 1, 2, 3);
            cluster.start(old, 4);
            ok(cluster, 1, "topics create orders -r 2 -p 2");
            ok(cluster, 1, "cluster move orders-0 --to 3");
            eventually()
                    .untilAsserted(() -> assertThat(
                                    run(cluster, 1, "cluster can-stop 3", "").out())
                            .contains("unavoidable: orders-0")
                            .doesNotContain("no controller"));
            cluster.stop(3);
            eventually()
                    .untilAsserted(() -> assertThat(run(cluster, 4, "cluster remove 3 --dry-run", "")
                                    .err())
                            .contains("is dead and has the only complete replica of orders-0"));

            assertThat(ok(cluster, 4, "cluster remove 3 --lose-data -y")).contains("does not belong");
        }
    }

    /** While the broker is down, each write needs both others, whichever releases they have. */
    private void restart(ProcessCluster cluster, int id, List<String> program) throws Exception {
        awaitInSync(cluster);
        cluster.stop(id);
        writeAndRead(cluster);
        cluster.start(program, id);
        awaitInSync(cluster);
    }

    /** Writes a transaction to all partitions. A group must read exactly that, after its committed offsets. */
    private void writeAndRead(ProcessCluster cluster) {
        List<String> values = new ArrayList<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.addresses(cluster.started()), "transactional.id", "till");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                values.add("order " + (written.size() + partition));
                producer.send(new ProducerRecord<>("orders", partition, null, values.get(partition)));
            }
            producer.commitTransaction();
        }
        written.addAll(values);
        assertThat(read(cluster)).containsExactlyInAnyOrderElementsOf(values);
    }

    private static List<String> read(ProcessCluster cluster) {
        List<String> values = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.addresses(cluster.started()),
                "group.id", "billing",
                "group.protocol", "consumer",
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            eventually().pollInSameThread().until(() -> {
                var records = consumer.poll(Duration.ofMillis(500));
                records.forEach(record -> values.add(record.value()));
                // Without offsets, it would skip a partition whose position awaits validation by a new leader.
                consumer.commitSync(records.nextOffsets());
                return values.size() >= PARTITIONS;
            });
        }
        return values;
    }
}
