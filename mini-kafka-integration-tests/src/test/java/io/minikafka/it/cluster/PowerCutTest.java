package io.minikafka.it.cluster;

import static io.minikafka.it.AcknowledgedRecords.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.doubles.ProcessCluster;
import io.minikafka.it.AcknowledgedRecords;
import io.minikafka.it.FailingDisk;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker processes with the default settings, each on a real file system of its own. All of them lose power at once. */
@Tag("disk")
@Timeout(600)
final class PowerCutTest {
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 300;

    @TempDir
    private Path folder;

    private final List<FailingDisk> disks = new ArrayList<>();
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
    private ProcessCluster cluster;
    private KafkaClients clients;

    @AfterEach
    void stopAndUnmount() throws IOException {
        try {
            producers.forEach(producer -> producer.close(Duration.ZERO));
            cluster.close();
        } finally {
            for (FailingDisk disk : disks) {
                disk.close();
            }
        }
    }

    @Test
    @Tag("representative")
    void theFirstReadAfterAPowerCutReturnsAllThatWasAcknowledged() throws Exception {
        assertAcknowledgedRecordsSurvive(1);
    }

    @Test
    void soItDoesInACluster() throws Exception {
        assertAcknowledgedRecordsSurvive(3);
    }

    private void assertAcknowledgedRecordsSurvive(int brokers) throws Exception {
        mountAndStart(brokers);
        AcknowledgedRecords orders = new AcknowledgedRecords(clients.topic("orders", PARTITIONS), PARTITIONS);

        orders.write(producer(), RECORDS);
        cutPowerNow();
        orders.assertAllAreBeforeTheFirstEnd(clients);
        orders.assertAllAreRead(clients);

        writeUntilThePowerFails(orders);
        orders.assertAllAreBeforeTheFirstEnd(clients);
        orders.assertAllAreRead(clients);
    }

    @ParameterizedTest(name = "brokers: {0}")
    @ValueSource(ints = {1, 3})
    void aCommittedTransactionSurvivesWholeAndSoDoesACommittedOffset(int brokers) throws Exception {
        mountAndStart(brokers);
        String topic = clients.topic("transfers", PARTITIONS);
        TopicPartition input = new TopicPartition(topic, 0);
        AcknowledgedRecords transfers = new AcknowledgedRecords(topic, PARTITIONS);
        KafkaProducer<String, String> teller = producer("transactional.id=teller");
        teller.initTransactions();

        try (KafkaConsumer<String, String> copier = clients.consumer("group.id=copiers");
                KafkaConsumer<String, String> reader = clients.consumer("group.id=readers")) {
            ConsumerGroupMetadata copiers = copier.groupMetadata();
            teller.beginTransaction();
            transfers.write(teller, RECORDS);
            teller.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(42)), copiers);
            reader.commitSync(Map.of(input, new OffsetAndMetadata(7)));
            teller.commitTransaction();
            cutPowerNow();

            transfers.assertAllAreRead(clients, "isolation.level=read_committed");
            assertThat(copier.committed(Set.of(input))).containsEntry(input, new OffsetAndMetadata(42));
            assertThat(reader.committed(Set.of(input))).containsEntry(input, new OffsetAndMetadata(7));
        }
    }

    private void mountAndStart(int brokers) throws IOException {
        cluster = new ProcessCluster(folder, FreePorts.choose(brokers));
        for (int id = 1; id <= brokers; id++) {
            disks.add(FailingDisk.mountAt(cluster.data(id)));
        }
        cluster.start(ids());
        clients = new KafkaClients(cluster.addresses());
    }

    private KafkaProducer<String, String> producer(String... settings) {
        KafkaProducer<String, String> producer = clients.producer(settings);
        producers.add(producer);
        return producer;
    }

    private void cutPowerNow() throws IOException {
        disks.forEach(disk -> disk.set(FailingDisk.Mode.POWERLESS));
        reboot();
    }

    /** Each disk fails during its next flush, and keeps some of the blocks that it has got since the one before. */
    private void writeUntilThePowerFails(AcknowledgedRecords records) throws IOException {
        KafkaProducer<String, String> producer = producer();
        records.write(producer, RECORDS);
        List<CompletableFuture<Void>> cuts = disks.stream()
                .map(disk -> CompletableFuture.runAsync(disk::cutPower, task -> new Thread(task).start()))
                .toList();
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    records.send(producer, 12);
                    return cuts.stream().allMatch(CompletableFuture::isDone);
                });
        cuts.forEach(CompletableFuture::join);
        reboot();
    }

    private void reboot() throws IOException {
        cluster.killAll();
        IntStream.of(ids()).forEach(cluster::kill); // waits for their end
        producers.forEach(producer -> producer.close(Duration.ZERO));
        for (FailingDisk disk : disks) {
            disk.reboot();
        }
        cluster.start(ids());
    }

    private int[] ids() {
        return IntStream.rangeClosed(1, disks.size()).toArray();
    }
}
