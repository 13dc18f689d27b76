package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.TestLogs;
import io.minikafka.common.TopicPartition;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What clients notice of flush policies: which answers wait for the disk, and what happens to a partition whose disk
 * fails.
 */
@Tag("quick")
final class FlushPolicyTest extends BrokerTestBase {
    private static final String COMMIT = "{}"; // the default
    private static final String OS = "{'flush.policy':'os'}";
    private static final String NO_CHECKPOINT = "log.flush.offset.checkpoint.interval.ms=3600000";
    private static final int STORAGE_ERROR = 56;

    private final FaultyDisk disk = new FaultyDisk();
    private RawClient client;

    private void startWithTopic(String configs, String... settings) throws IOException {
        start(disk, settings);
        client = connect();
        createTopic(client, "orders", 2, configs);
    }

    /** A broker that is told to stop must not wait for a disk that a failed test holds. */
    @AfterEach
    void letGo() {
        disk.holdForce(path -> false);
    }

    /** All files that can make the records of a partition durable. */
    private static Predicate<Path> dataOf(String partition) {
        return segmentOf(partition).or(path -> path.toString().endsWith(".journal"));
    }

    private static Predicate<Path> segmentOf(String partition) {
        return path -> path.endsWith(Path.of(partition, "00000000000000000000.log"));
    }

    private long sendProduce(int acks, String topic, int partition, String value) throws IOException {
        return client.send("produce", "{acks:" + acks + ",partitions:[" + element(topic, partition, value) + "]}");
    }

    private static String element(String topic, int partition, String value) {
        return "{topic:'" + topic + "',partition:" + partition + ",records:[{value:'" + value + "'}]}";
    }

    private JsonNode produce(String topic, int partition, String value) throws IOException {
        return answered(sendProduce(1, topic, partition, value));
    }

    private JsonNode answered(long produce) throws IOException {
        return client.await(produce).result().at("/partitions/0");
    }

    private static void assertStorageError(JsonNode error, String... words) {
        assertThat(error.path("code").asInt()).as(error.toString()).isEqualTo(STORAGE_ERROR);
        assertThat(error.path("message").asText()).contains(words);
    }

    private JsonNode metadataOf(int partition) throws IOException {
        return client.call("metadata", "{topics:['orders']}").result().at("/topics/0/partitions/" + partition);
    }

    @Test
    void withCommitTheAnswerWaitsForTheDiskAndHoldsUpNothing() throws IOException {
        startWithTopic(COMMIT);
        createTopic(client, "cached", 1, OS);
        disk.holdForce(dataOf("orders-0"));

        long first = sendProduce(1, "orders", 0, "a");
        long second = sendProduce(-1, "orders", 0, "b");
        assertThat(answered(sendProduce(0, "orders", 0, "c")).get("baseOffset").asInt())
                .isEqualTo(-1);
        assertThat(produce("cached", 0, "x").get("baseOffset").asInt()).isZero();
        assertThat(client.isAnswered(first)).isFalse();
        assertThat(client.isAnswered(second)).isFalse();
        disk.holdForce(path -> false);

        assertThat(answered(first).get("baseOffset").asInt()).isZero();
        assertThat(answered(second).get("baseOffset").asInt()).isEqualTo(1);
        // Nobody waits for the third, which may be left to a sync of its own.
        await().untilAsserted(() ->
                assertThat(values(fetchJson(client, "orders", 0, 0))).containsExactly("a", "b", "c"));
    }

    @Test
    void aFloodIsPacedOnlyIfItsProducerDoesNotWaitForEachSync() throws IOException {
        startWithTopic(COMMIT);
        List<PartitionLog> logs = Stream.of(0, 1)
                .map(number -> broker().state()
                        .registry()
                        .replica(new TopicPartition("orders", number))
                        .orElseThrow()
                        .log())
                .toList();
        logs.forEach(TestLogs::presumeFlood);

        answered(sendProduce(0, "orders", 0, "a"));
        produce("orders", 1, "b");

        assertThat(logs.get(0).appends.pause(GlobalEventExecutor.INSTANCE)).isEmpty();
        assertThat(logs.get(1).appends.pause(GlobalEventExecutor.INSTANCE))
                .as("the step that is still due")
                .isPresent();
    }

    @Test
    void smallWritesDoNotWaitForLargeOnesToOtherPartitions() throws IOException {
        startWithTopic(COMMIT, "num.flush.threads=1");
        disk.holdForce(segmentOf("orders-0"));

        long large = sendProduce(1, "orders", 0, "a".repeat(300_000));

        assertThat(produce("orders", 1, "y").get("baseOffset").asInt()).isZero();
        assertThat(client.isAnswered(large)).isFalse();
        disk.holdForce(path -> false);
        assertThat(answered(large).get("baseOffset").asInt()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "flush.messages, log.flush.policy=os",
        "flush.messages, log.flush.policy=interval",
        "index.interval.bytes, log.flush.interval.messages=3"
    })
    void theWriteThatReachesFlushMessagesWaitsForTheDisk(String config, String setting) throws IOException {
        startWithTopic("{}", "log.flush.policy=os", setting, NO_CHECKPOINT);
        client.call("alterConfigs", "{topics:[{name:'orders',set:{'" + config + "':'3'}}]}")
                .result();
        disk.holdForce(dataOf("orders-0"));
        produce("orders", 0, "a");
        produce("orders", 0, "b");

        long third = sendProduce(1, "orders", 0, "c");

        assertThat(values(fetchJson(client, "orders", 0, 0))).containsExactly("a", "b");
        assertThat(client.isAnswered(third)).isFalse();
        disk.holdForce(path -> false);
        assertThat(answered(third).get("baseOffset").asInt()).isEqualTo(2);
        assertThat(latestOffset(client, "orders", 0)).isEqualTo(3);
    }

    @Test
    void aWaitingFetchGetsAWriteBelowFlushMessagesAtOnce() throws IOException {
        startWithTopic("{'flush.policy':'os','flush.messages':'3'}", NO_CHECKPOINT);
        long waiting = client.send(
                "fetch", "{maxWaitMs:600000,format:'json',partitions:[{topic:'orders',partition:0,offset:0}]}");
        client.call("apiVersions", "{}"); // the fetch waits by now

        produce("orders", 0, "a");

        assertThat(values(answered(waiting))).containsExactly("a");
    }

    @Test
    void nobodyReadsWhatIsNotOnTheDisk() throws IOException {
        startWithTopic(COMMIT);
        produce("orders", 0, "a");
        disk.holdForce(dataOf("orders-0"));
        long write = sendProduce(1, "orders", 0, "b");

        JsonNode fetched = fetchJson(client, "orders", 0, 0);
        assertThat(values(fetched)).containsExactly("a");
        assertThat(fetched.get("highWatermark").asInt()).isEqualTo(1);
        assertThat(values(fetchJson(client, "orders", 0, 1))).isEmpty();
        assertThat(latestOffset(client, "orders", 0)).isEqualTo(1);
        long waiting = client.send(
                "fetch", "{maxWaitMs:30000,format:'json',partitions:[{topic:'orders',partition:0,offset:1}]}");
        client.call("apiVersions", "{}"); // the fetch waits by now
        disk.holdForce(path -> false);

        assertThat(values(answered(waiting))).containsExactly("b");
        assertThat(answered(write).get("baseOffset").asInt()).isEqualTo(1);
    }

    @Test
    void oneAnswerIsAboutAllPartitionsOfItsRequest() throws IOException {
        startWithTopic(COMMIT);
        createTopic(client, "cached", 1, OS);
        disk.failForce(dataOf("orders-1"));

        JsonNode written = client.call(
                        "produce",
                        "{partitions:[" + element("orders", 0, "a") + "," + element("orders", 1, "b") + ","
                                + element("cached", 0, "c") + "]}")
                .result()
                .get("partitions");

        assertThat(written.get(0).get("baseOffset").asInt()).isZero();
        assertStorageError(written.get(1).get("error"), "orders-1 is out of service since", "below offset 0 are on");
        assertThat(written.get(2).get("baseOffset").asInt()).isZero();
        disk.failForce(path -> false);
    }

    @Test
    void aTopicThatIsDeletedMeanwhileIsAnError() throws IOException {
        startWithTopic(COMMIT);
        disk.holdForce(dataOf("orders-0"));
        long write = sendProduce(1, "orders", 0, "a");

        client.call("deleteTopics", "{topics:['orders']}");

        JsonNode error = answered(write).get("error");
        assertThat(error.get("code").asInt()).isEqualTo(6);
        assertThat(error.get("message").asText()).isEqualTo("the log of orders-0 is closed");
    }

    @Test
    void aBrokerThatStopsAnswersWhatWaits() throws IOException {
        startWithTopic(COMMIT);
        disk.holdForce(dataOf("orders-0"));
        long write = sendProduce(1, "orders", 0, "a");
        client.call("apiVersions", "{}"); // the write waits by now
        Thread stopping = new Thread(broker()::close);
        stopping.start();
        await().until(() -> !isListening());

        disk.holdForce(path -> false);

        assertThat(answered(write).get("baseOffset").asInt()).isZero();
        await().until(() -> !stopping.isAlive());
        assertThat(folder.resolve("data/clean-shutdown")).exists();
        start(disk);
    }

    private boolean isListening() {
        try (RawClient probe = new RawClient(broker().address())) {
            return probe.socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void aPartitionWhoseDiskFailsIsOutOfServiceAndTheOthersGoOn() throws IOException {
        startWithTopic(COMMIT);
        produce("orders", 0, "a");
        assertThat(metadataOf(0).get("offlineReplicas")).isEmpty();
        long waiting = client.send(
                "fetch", "{maxWaitMs:30000,format:'json',partitions:[{topic:'orders',partition:0,offset:1}]}");
        disk.failForce(dataOf("orders-0"));

        String[] why = {
            "orders-0 is out of service since 2",
            "fsync of " + folder.resolve("data/orders-0/00000000000000000000.log") + " failed: Input/output error",
            "its records below offset 1 are on the disk",
            "check the disk, then restart the broker"
        };
        assertStorageError(produce("orders", 0, "b").get("error"), why);
        disk.failForce(path -> false); // which is nothing to rely on
        assertStorageError(answered(waiting).get("error"), why);
        assertStorageError(produce("orders", 0, "c").get("error"), why);
        assertStorageError(fetchJson(client, "orders", 0, 0).get("error"), why);
        assertStorageError(
                client.call("listOffsets", "{partitions:[{topic:'orders',partition:0,timestamp:'latest'}]}")
                        .result()
                        .at("/partitions/0/error"),
                why);
        assertThat(metadataOf(0).get("offlineReplicas").toString()).isEqualTo("[1]");
        assertThat(metadataOf(1).get("offlineReplicas").toString()).isEqualTo("[]");
        assertThat(produce("orders", 1, "y").get("baseOffset").asInt()).isZero();

        stop();
        assertThat(folder.resolve("data/clean-shutdown")).doesNotExist();
        start(disk);
        client = connect();
        assertThat(values(fetchJson(client, "orders", 0, 0))).startsWith("a");
        assertThat(produce("orders", 0, "d").has("error")).isFalse();
        assertThat(metadataOf(0).get("offlineReplicas")).isEmpty();
    }

    @Test
    void withoutCommitTheCheckpointFindsOut() throws IOException {
        startWithTopic(OS, "log.flush.offset.checkpoint.interval.ms=20");
        disk.failForce(dataOf("orders-0"));
        assertThat(produce("orders", 0, "a").get("baseOffset").asInt()).isZero();

        await().until(() -> metadataOf(0).get("offlineReplicas").size() == 1);

        assertStorageError(produce("orders", 0, "b").get("error"), "orders-0 is out of service");
        assertStorageError(fetchJson(client, "orders", 0, 0).get("error"), "orders-0 is out of service");
        disk.failForce(path -> false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'flush.policy':'interval','flush.ms':'30'} | log.flush.policy=os",
                "{'flush.policy':'interval'} | log.flush.policy=os",
                "{'flush.ms':'0'} | log.flush.policy=os",
                "{'flush.policy':'os'} | log.flush.interval.ms=30"
            })
    void withIntervalItIsTheDiskAfterThatTime(String configs, String setting) throws IOException {
        startWithTopic(configs, setting, NO_CHECKPOINT);
        disk.failForce(dataOf("orders-0"));
        assertThat(produce("orders", 0, "a").get("baseOffset").asInt()).isZero();

        await().until(() -> metadataOf(0).get("offlineReplicas").size() == 1);

        disk.failForce(path -> false);
    }

    @Test
    void commitsWaitForTheDisk() throws IOException {
        startWithTopic(COMMIT);
        disk.holdForce(dataOf("__consumer_offsets-0"));
        long commit =
                client.send("offsetCommit", "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:7}]}");
        try (RawClient reader = connect();
                RawClient other = connect()) {
            await().until(() ->
                    other.call("listGroups", "{}").result().toString().contains("billing"));
            long fetch = reader.send("offsetFetch", "{groupId:'billing',partitions:[{topic:'orders',partition:0}]}");
            other.call("listGroups", "{}"); // after both
            assertThat(client.hasUnread()).isFalse();
            assertThat(reader.hasUnread()).isFalse();

            disk.holdForce(path -> false);

            assertThat(client.await(commit).result().at("/partitions/0").has("error"))
                    .isFalse();
            assertThat(reader.await(fetch).result().at("/partitions/0/offset").asInt())
                    .isEqualTo(7);
        }
    }

    @Test
    void groupsSayThatTheirDiskHasFailed() throws IOException {
        startWithTopic(COMMIT);
        disk.failForce(dataOf("__consumer_offsets-0"));
        String commit = "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:7}]}";
        String why = "__consumer_offsets-0 is out of service since";

        for (int i = 0; i < 2; i++) {
            assertStorageError(client.call("offsetCommit", commit).envelope().get("error"), why);
        }
        assertStorageError(
                client.call(
                                "consumerGroupHeartbeat",
                                "{groupId:'billing',memberId:'m',memberEpoch:0,"
                                        + "sessionTimeoutMs:60000,subscribedTopics:['orders'],owned:[]}")
                        .envelope()
                        .get("error"),
                why);
        disk.failForce(path -> false);

        assertThat(produce("orders", 0, "a").has("error")).isFalse();
        stop();
        start(disk);
        client = connect();
        assertThat(client.call("offsetCommit", commit)
                        .result()
                        .at("/partitions/0")
                        .has("error"))
                .isFalse();
    }
}
