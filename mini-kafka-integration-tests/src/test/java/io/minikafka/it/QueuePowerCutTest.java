package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a power cut, a single broker gives the offsets of lost records to new ones. Their leader epoch tells them apart. */
@Tag("slow")
final class QueuePowerCutTest extends BrokerTestBase {
    private static final long SEED = 1;
    private static final int RECORDS = 20;
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    private PowerLossDisk disk;
    private RawClient client;
    private int lives;

    @BeforeEach
    void startOnANewDisk() throws IOException {
        System.out.println("seed " + SEED);
        disk = new PowerLossDisk(SEED, folder.resolve("life"));
        startAgain();
        createTopic(client, "jobs", 1, "{'flush.policy':'os'}");
    }

    @Test
    void noEpochIsUsedTwiceEvenWithoutRecords() throws IOException {
        useQueues();

        cutPower();
        assertThat(epoch()).isEqualTo(1);
        cutPower();
        assertThat(epoch()).isEqualTo(2);
        stop();
        startAgain();
        assertThat(epoch()).isEqualTo(2);
    }

    @Test
    void newRecordsAtTheOffsetsOfLostOnesAreDeliveredAndNotDeleted() throws IOException {
        client.call("alterConfigs", "{topics:[{name:'jobs',set:{'retention.consumed.by':'mailers,late'}}]}")
                .result();
        write("old");
        QueueCalls.accept(
                client,
                "mailers",
                QueueCalls.receive(client, "mailers", RECORDS).values().toArray(String[]::new));

        long kept = loseRecords();
        List<String> written = write("new");
        client.call("alterConfigs", "{topics:[{name:'jobs',set:{'retention.consumed.by':'mailers'}}]}")
                .result();
        broker().state().deleteConsumed().get().join();

        assertThat(QueueCalls.startOffset(client)).isEqualTo(kept);
        assertThat(QueueCalls.receive(client, "mailers", RECORDS).keySet()).containsExactlyElementsOf(written);
    }

    @Test
    void kafkasConsumerGoesOnWithTheFirstNewRecord() throws Exception {
        useQueues();
        write("old");
        try (KafkaConsumer<String, String> consumer = consumer()) {
            consumer.commitSync(Map.of(JOBS, new OffsetAndMetadata(RECORDS, Optional.of(0), "")));
        }

        loseRecords();
        List<String> written = write("new");

        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer()) {
            consumer.assign(List.of(JOBS));
            while (read.size() < RECORDS) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
            }
        }
        assertThat(read).isEqualTo(written);
    }

    @Test
    void recordsThatAreLostInAnotherWayAlsoEndTheEpoch() throws IOException {
        useQueues();
        write("old");
        stop();
        Files.write(segment(disk), new byte[0]);
        disk = new PowerLossDisk(SEED, disk.root());

        startAgain();

        assertThat(epoch()).isEqualTo(1);
    }

    @Test
    void aFolderThatOlderVersionsReadStaysAsItIs() throws IOException {
        cutPower();

        assertThat(epoch()).isZero();
        assertThat(data().resolve("meta.json")).content().contains("\"formatVersion\" : 1,");
    }

    private KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker()), "group.id", "readers"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private List<String> write(String prefix) throws IOException {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            values.add(prefix + i);
            produceJson(client, "jobs", 0, prefix + i);
        }
        return values;
    }

    /** Takes one of the outcomes of a power cut in which records are missing. Returns how many are left. */
    private long loseRecords() throws IOException {
        PowerLossDisk after;
        do {
            after = disk.cut(folder.resolve("life" + ++lives));
        } while (Files.exists(segment(after)) && Files.size(segment(after)) > Files.size(segment(disk)) / 2);
        reboot(after);
        return latestOffset(client, "jobs", 0);
    }

    private static Path segment(PowerLossDisk disk) {
        return disk.root().resolve("data/jobs-0/00000000000000000000.log");
    }

    private void useQueues() throws IOException {
        client.call("alterConfigs", "{groups:[{name:'mailers',set:{'share.auto.offset.reset':'earliest'}}]}")
                .result();
    }

    private int epoch() throws IOException {
        JsonNode metadata = client.call("metadata", "{topics:['jobs']}").result();
        return metadata.at("/topics/0/partitions/0/leaderEpoch").asInt();
    }

    private Path data() {
        return disk.root().resolve("data");
    }

    private void cutPower() throws IOException {
        reboot(disk.cut(folder.resolve("life" + ++lives)));
    }

    private void reboot(PowerLossDisk after) throws IOException {
        disk = after;
        stop();
        Files.writeString(data().resolve(".lock"), "process 1, broker 1\nan earlier boot\n");
        startAgain();
    }

    /** The state of groups is synced at once, and records are not. */
    private void startAgain() throws IOException {
        start(disk, "data.dir=" + data(), "log.flush.policy=commit", "log.flush.offset.checkpoint.interval.ms=3600000");
        client = connect();
    }
}
