package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.common.error.BrokerException;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import io.minikafka.it.TestBroker;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a power cut, a single broker gives the offsets of lost records to new ones. Their leader epoch tells them apart. */
@Tag("long")
final class QueuePowerCutTest extends BrokerTestBase {
    private static final long SEED = 1;
    private static final int RECORDS = 20;
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    private PowerLossDisk disk;
    private RawClient client;
    private int lives;
    private String flushPolicy = "commit";

    @BeforeEach
    void startOnANewDisk() throws IOException {
        System.out.println("seed " + SEED);
        disk = new PowerLossDisk(SEED, folder.resolve("life"));
        startAgain();
        createTopic(client, "jobs", 1, "{'flush.policy':'os'}");
    }

    @Test
    void noEpochIsUsedTwiceEvenWithoutRecords() throws IOException {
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
        broker().state().retention().deleteFinishedJobsNow().join();

        assertThat(QueueCalls.startOffset(client)).isEqualTo(kept);
        assertThat(QueueCalls.receive(client, "mailers", RECORDS).keySet()).containsExactlyElementsOf(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'latest'", "{offset:20}"})
    void aResetSkipsNoNewRecordAtTheOffsetOfALostOne(String to) throws IOException {
        write("old");
        reset("share:true,groupId:'mailers'", to);

        loseRecords();
        List<String> written = write("new");

        assertThat(QueueCalls.receive(client, "mailers", RECORDS).keySet()).containsExactlyElementsOf(written);
    }

    @Test
    void theFirstStartOfAQueueIsOnTheDiskBeforeAWorkerGetsAResponse() throws IOException {
        syncOnlyJobs();
        client.call("receive", "{group:'mailers',topics:['jobs'],maxWaitMs:0}").result();
        List<String> written = write("new");

        loseAllThatIsNotSynced();

        assertThat(QueueCalls.receive(client, "mailers", RECORDS).keySet()).containsExactlyElementsOf(written);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConfirmedResetIsOnTheDisk(boolean isQueue) throws IOException {
        syncOnlyJobs();
        write("old");
        reset("share:" + isQueue + ",groupId:'mailers'", "{offset:5}");

        loseAllThatIsNotSynced();

        if (isQueue) {
            assertThat(QueueCalls.receive(client, "mailers", 1)).containsOnlyKeys("old5");
        } else {
            assertThat(committed("mailers")).isEqualTo(5);
        }
    }

    @Test
    void aDeadRecordIsFinishedOnlyWhenItsDeadLetterIsOnTheDisk() throws IOException {
        createTopic(client, "dead", 1, "{'flush.policy':'os','errors.deadletterqueue.group.enable':'true'}");
        useQueues();
        client.call("alterConfigs", "{groups:[{name:'mailers',set:{'errors.deadletterqueue.topic.name':'dead'}}]}")
                .result();
        write("old");
        String receipt = QueueCalls.receive(client, "mailers", 1).get("old0");
        client.call("acknowledge", "{group:'mailers',reject:['" + receipt + "']}")
                .result();
        await().pollInSameThread()
                .until(() -> client.call("describeQueues", "{groups:['mailers']}")
                                .result()
                                .findPath("startOffset")
                                .asInt()
                        == 1);

        loseAllThatIsNotSynced();

        assertThat(values(fetchJson(client, "dead", 0, 0))).startsWith("old0");
    }

    @Test
    void anOffsetThatIsCommittedBeyondTheRemainingRecordsGoesBackToTheFirstNewOne() throws IOException {
        write("old");
        for (String group : List.of("ahead:20", "behind:0")) {
            client.call(
                            "offsetCommit",
                            "{groupId:'%s',partitions:[{topic:'jobs',partition:0,offset:%s}]}"
                                    .formatted((Object[]) group.split(":", -1)))
                    .result();
        }

        long kept = loseRecords();
        write("new");

        assertThat(committed("ahead")).isEqualTo(kept);
        assertThat(committed("behind")).isZero();
        stop();
        startAgain();
        assertThat(committed("ahead")).isEqualTo(kept);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOffsetAlsoGoesBackIfTheFirstStartAfterTheLossIsKilled(boolean isPowerCut) throws IOException {
        write("old");
        client.call("offsetCommit", "{groupId:'ahead',partitions:[{topic:'jobs',partition:0,offset:20}]}")
                .result();
        if (!isPowerCut) {
            stop();
        }
        PowerLossDisk lossy = disk.cutToSynced(folder.resolve("lossy"));
        Files.write(segment(lossy), new byte[0]);
        lossy = new PowerLossDisk(SEED, lossy.root());

        boolean wasKilled = true;
        for (int writes = 0; wasKilled; writes++) {
            stop();
            disk = lossy.cutToSynced(folder.resolve("life" + ++lives));
            wasKilled = startAndKillAfter(writes);
            disk = new PowerLossDisk(SEED, disk.root());
            startAgain();

            assertThat(committed("ahead")).as("killed after %s writes", writes).isZero();
        }
    }

    @Test
    void aStartThatCannotStoreTheOffsetIsRefusedUntilThereIsRoom() throws IOException {
        write("old");
        client.call("offsetCommit", "{groupId:'ahead',partitions:[{topic:'jobs',partition:0,offset:20}]}")
                .result();
        disk = disk.cutToSynced(folder.resolve("lossy"));
        stop();
        FaultyDisk full = new FaultyDisk(disk);
        full.leaveRoomFor(0);

        assertThatThrownBy(() -> TestBroker.start(full, BrokerClock.system(), data()))
                .hasMessageContainingAll("start the broker again", "No space left");
        startAgain();

        assertThat(committed("ahead")).isZero();
    }

    /** Returns false if the broker started and stopped with fewer writes. */
    private boolean startAndKillAfter(int writes) throws IOException {
        disk.cutAfter(writes);
        try {
            TestBroker.start(disk, BrokerClock.system(), data(), "offsets.topic.num.partitions=1")
                    .close();
        } catch (BrokerException | IOException e) {
            assertThat(disk.isCut()).as(e.toString()).isTrue();
        }
        return disk.isCut();
    }

    @Test
    void kafkasConsumerGoesOnWithTheFirstNewRecord() throws Exception {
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
        write("old");
        stop();
        Files.write(segment(disk), new byte[0]);
        disk = new PowerLossDisk(SEED, disk.root());

        startAgain();

        assertThat(epoch()).isEqualTo(1);
    }

    private void reset(String group, String to) throws IOException {
        JsonNode moved = client.call(
                        "alterOffsets", "{" + group + ",partitions:[{topic:'jobs',partition:0,to:" + to + "}]}")
                .result();
        assertThat(moved.findValues("error")).isEmpty();
    }

    private long committed(String group) {
        return await().pollInSameThread()
                .until(
                        () -> client.call("offsetFetch", "{groupId:'" + group + "'}")
                                .envelope(),
                        response -> response.has("result"))
                .at("/result/partitions/0/offset")
                .asLong(-1);
    }

    /** From now on records are synced at once, and the state of groups is not. */
    private void syncOnlyJobs() throws IOException {
        client.call("alterConfigs", "{topics:[{name:'jobs',set:{'flush.policy':'commit'}}]}")
                .result();
        stop();
        flushPolicy = "os";
        startAgain();
        committed("any"); // the groups are loaded
    }

    private void loseAllThatIsNotSynced() throws IOException {
        reboot(disk.cutToSynced(folder.resolve("life" + ++lives)));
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

    /** At first, the state of groups is synced at once, and records are not. */
    private void startAgain() throws IOException {
        start(
                disk,
                "data.dir=" + data(),
                "log.flush.policy=" + flushPolicy,
                "log.flush.offset.checkpoint.interval.ms=3600000");
        client = connect();
    }
}
