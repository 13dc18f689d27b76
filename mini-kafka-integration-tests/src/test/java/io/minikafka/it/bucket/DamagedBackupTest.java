package io.minikafka.it.bucket;

import static io.minikafka.it.bucket.BackedUpBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.it.bucket.BackedUpBroker.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code restore} names what a bucket has lost, fences nobody when it fails, and restores all the rest on request. */
@Timeout(120)
final class DamagedBackupTest {
    private static final String ACCEPT = "--accept-incomplete";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "truncated", "changed"})
    void aLostSegmentCostsOnlyItsOffsets(String damage) throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            writeSegments(broker, "a", "b", "c", "d");
            broker.produce("orders", "intact");
            broker.stop();
            Path lost = broker.objects("segments").get(1);
            switch (damage) {
                case "deleted" -> Files.delete(lost);
                case "truncated" -> Files.write(lost, new byte[0]);
                default -> flipBit(lost);
            }
            List<Path> objects = broker.objects("");

            assertThat(broker.restore("new", "--take-over", "--dry-run").status())
                    .isEqualTo(damage.equals("changed") ? 0 : 1);
            Ran refused = broker.restore("new", "--take-over");
            assertThat(refused.status()).isOne();
            assertThat(refused.err())
                    .contains(
                            "logs-0 has lost offsets 1 to 1", lost.getFileName().toString(), ACCEPT);
            assertThat(broker.objects("")).as("nobody is fenced").isEqualTo(objects);

            assertThat(broker.restored("new", "--take-over", ACCEPT))
                    .containsOnlyOnce("logs-0 has lost offsets 1 to 1");
            assertThat(broker.start("new").read("logs")).containsExactly("0:a", "2:c", "3:d");
            assertThat(broker.read("orders")).containsExactly("0:intact");
            if (damage.equals("deleted")) {
                assertBackupIsWholeAgain(broker, "logs");
            }
        }
    }

    @Test
    void aLostLastTailLetsNoOffsetBeUsedTwice() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            for (int offset = 1; offset <= 2; offset++) {
                broker.produce("orders", "a", "b");
                broker.call(
                        "offsetCommit",
                        "{groupId:'billing',partitions:[{topic:'orders',partition:0,offset:" + offset + "}]}");
                broker.save();
            }
            broker.stop();
            Files.delete(last(broker.objects("tails")));

            assertThat(broker.restored("new", "--take-over", ACCEPT))
                    .contains("orders-0 has lost offsets 2 to 3", "may have earlier offsets");

            broker.start("new").produce("orders", "next");
            assertThat(broker.read("orders")).containsExactly("0:a", "1:b", "4:next");
            eventually(() -> assertThat(broker.call("offsetFetch", "{groupId:'billing'}")
                            .findValue("offset")
                            .asInt())
                    .isOne());
            assertBackupIsWholeAgain(broker, "orders");
        }
    }

    /** Two transactions are open, and only one offset is lost, so the second marker takes the place of the next batch. */
    @Test
    void aLostAbortMarkerExposesNoRecord() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.createTopic("orders", "");
            String first = begin(broker, "first", "aborted");
            String second = begin(broker, "second", "aborted");
            broker.save();
            end(broker, first, false, 3);
            broker.save();
            Path marker = last(broker.objects("tails"));
            end(broker, second, false, 4);
            end(broker, begin(broker, "first", "committed"), true, 6);
            broker.stop();
            Files.delete(marker);

            assertThat(broker.restored("new", "--copy", ACCEPT))
                    .contains("orders-0 has lost offsets 2 to 3", "transaction from offset 0 of orders-0 is aborted");

            assertThat(broker.startWithoutBucket("new").read("orders")).containsExactly("4:committed");
        }
    }

    @Test
    void aLostRestorePointCostsOnlyTheTailsOfItsRound() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            writeSegments(broker, "a", "b");
            broker.produce("orders", "before");
            Instant saved = Instant.ofEpochMilli(broker.save());
            writeSegment(broker, "c");
            broker.produce("orders", "lost");
            broker.save();
            Path lost = last(broker.objects("restore-points"));
            writeSegment(broker, "d");
            broker.produce("orders", "after");
            broker.stop();
            Files.delete(lost);

            String refusal = broker.restore("new", "--take-over").err();
            assertThat(refusal)
                    .contains(lost.getFileName() + " is missing", "orders-0 has lost offsets 1 to 1", "--at ");
            // If the round of the start came late, it has saved the same state, and its time is the one to name.
            String time = refusal.split("--at ", 2)[1].split(" ", 2)[0];
            assertThat(Instant.parse(time)).isBeforeOrEqualTo(saved);
            broker.restored("earlier", "--copy", "--at", time);
            assertThat(broker.startWithoutBucket("earlier").read("orders")).containsExactly("0:before");
            assertThat(broker.read("logs")).containsExactly("0:a", "1:b");
            broker.stop();
            broker.restored("new", "--take-over", "--dry-run", "--at", time);
            assertThat(broker.restored("new", "--take-over", ACCEPT))
                    .contains("Nothing expires")
                    .doesNotContain("logs-0");

            assertThat(broker.start("new").read("logs")).containsExactly("0:a", "1:b", "2:c", "3:d");
            assertThat(broker.read("orders")).containsExactly("0:before", "2:after");
            assertBackupIsWholeAgain(broker, "orders");
        }
    }

    @Test
    void aLostFullRestorePointIsMadeUpForByTheChainBeforeIt() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("first")) {
            writeSegments(broker, "a", "b");
            broker.produce("quiet", "in an earlier tail");
            broker.stop();
            broker.restored("second", "--take-over");
            int full = broker.objects("restore-points").size();
            broker.start("second").save();
            writeSegment(broker, "c");
            broker.stop();
            Files.delete(broker.objects("restore-points").get(full));

            assertThat(broker.restored("third", "--take-over", ACCEPT)).doesNotContain("has lost offsets");

            assertThat(broker.start("third").read("logs")).containsExactly("0:a", "1:b", "2:c");
        }
    }

    @Test
    void anEmptyNewestRestorePointDoesNotBlockATakeOver() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder).start("lost")) {
            broker.produce("orders", "saved");
            broker.save();
            broker.produce("orders", "lost");
            broker.stop();
            Files.write(last(broker.objects("restore-points")), new byte[0]);

            assertThat(broker.restored("new", "--take-over", ACCEPT)).contains("are not restored");

            assertThat(broker.start("new").read("orders")).containsExactly("0:saved");
            assertBackupIsWholeAgain(broker, "orders");
        }
    }

    @Test
    void aTieredTopicKeepsTheOldRecordsThatOnlyALostRestorePointNames() throws Exception {
        try (TieredTopic topic = TieredTopic.start(folder)) {
            BackedUpBroker broker = topic.broker();
            topic.writeOld("a");
            topic.writeOld("b");
            topic.writeOld("c");
            broker.stop();
            int round =
                    Integer.parseInt(topic.object(1).getFileName().toString().split("-", 3)[1]);
            Files.delete(broker.objects("restore-points").get(round - 1));

            assertThat(broker.restored("new", "--take-over", ACCEPT)).doesNotContain("has lost offsets");

            broker.start("new");
            topic.awaitRecords("0:a", "1:b", "2:c");
            assertBackupIsWholeAgain(broker, TieredTopic.NAME);
        }
    }

    @Test
    void aClusterStartsFromABrokenChainAndEachBrokerHasTheSavedSettings() throws IOException {
        try (BackedUpBroker broker = new BackedUpBroker(folder, "log.retention.bytes=123456789").start("lost");
                ClusterNodes nodes = new ClusterNodes(folder, 2)) {
            broker.createTopic("unused", "");
            for (String value : List.of("a", "b", "c")) {
                broker.produce("orders", value);
                broker.save();
            }
            broker.stop();
            List<Path> points = broker.objects("restore-points");
            Files.delete(points.get(points.size() - 2));
            nodes.setAll("bucket.url", broker.bucket.toUri().toString());

            nodes.restore(1, "--take-over", ACCEPT);
            nodes.start(1, 2);

            nodes.save(1);
            assertThat(nodes.partition(1, "unused").get("leader").asInt()).isPositive();
            assertThat(nodes.insist(2, "describeConfigs", "{topics:['orders']}").toString())
                    .contains("123456789");
        }
    }

    private static void assertBackupIsWholeAgain(BackedUpBroker broker, String topic) throws IOException {
        List<String> records = broker.read(topic);
        broker.save();
        broker.restored("again", "--copy");
        assertThat(broker.startWithoutBucket("again").read(topic)).isEqualTo(records);
    }

    /** Returns the fields that identify the producer. */
    private static String begin(BackedUpBroker broker, String id, String value) throws IOException {
        JsonNode producer = broker.call("initProducerId", "{transactionalId:'" + id + "'}");
        String sender = "transactionalId:'" + id + "',producerId:" + producer.get("producerId") + ",producerEpoch:"
                + producer.get("producerEpoch");
        broker.call(
                "produce",
                "{" + sender + ",partitions:[{topic:'orders',partition:0,baseSequence:0,records:[{value:'" + value
                        + "'}]}]}");
        return sender;
    }

    private static void end(BackedUpBroker broker, String sender, boolean isCommitted, long endOffset)
            throws IOException {
        broker.call("endTxn", "{" + sender + ",committed:" + isCommitted + "}");
        eventually(() -> assertThat(broker.offset("orders", "latest")).isEqualTo(endOffset));
    }

    static void writeSegments(BackedUpBroker broker, String... values) throws IOException {
        broker.createTopic("logs", "'segment.bytes':'1024'");
        for (String value : values) {
            writeSegment(broker, value);
        }
    }

    private static void writeSegment(BackedUpBroker broker, String value) throws IOException {
        broker.produceRecord("logs", "{key:'" + "k".repeat(600) + "',value:'" + value + "'}");
    }

    static void flipBit(Path object) throws IOException {
        byte[] content = Files.readAllBytes(object);
        content[content.length / 2] ^= 1;
        Files.write(object, content);
    }

    private static Path last(List<Path> objects) {
        return objects.get(objects.size() - 1);
    }
}
