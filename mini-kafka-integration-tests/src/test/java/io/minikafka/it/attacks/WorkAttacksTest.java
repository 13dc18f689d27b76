package io.minikafka.it.attacks;

import static io.minikafka.it.attacks.AttackedBroker.repeated;
import static io.minikafka.it.attacks.AttackedBroker.rpc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.record.Compression;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.attacks.Attackers.Answers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Attacks with short requests that make much work, or take up what all clients need, such as open files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Tag("overload")
final class WorkAttacksTest {
    private AttackedBroker broker;

    @BeforeAll
    void startBroker(@TempDir Path folder) throws IOException {
        broker = AttackedBroker.start(folder);
    }

    @AfterAll
    void stopBroker() {
        broker.close();
    }

    @Test
    void descriptionsOfALargeGroup() throws Exception {
        try (RawClient members = new RawClient(broker.address())) {
            // The members join before the topic exists, so that its partitions are assigned once instead of 600 times.
            int[] epochs = new int[600];
            for (int i = 0; i < epochs.length; i++) {
                epochs[i] = heartbeat(members, i, 0).get("memberEpoch").asInt();
            }
            broker.call("createTopics", "{topics:[{name:'many',partitions:500}]}");
            int owners = 0;
            for (int i = 0; i < epochs.length; i++) {
                owners += heartbeat(members, i, epochs[i]).path("assignment").size();
            }
            assertThat(owners).isEqualTo(500);
        }
        byte[] describe = rpc("describeGroups", "{groups:['large']}");
        broker.assertOthersGoOn(4, repeated(1000, i -> describe), Answers.READ);
        assertThat(broker.call("describeGroups", "{groups:['large']}")
                        .at("/groups/0/members")
                        .size())
                .isEqualTo(600);
    }

    private static JsonNode heartbeat(RawClient client, int member, int epoch) throws IOException {
        String params = "{groupId:'large',memberId:'member-" + member + "',memberEpoch:" + epoch
                + ",sessionTimeoutMs:180000,subscribedTopics:['many']}";
        return client.call("consumerGroupHeartbeat", params).result();
    }

    @Test
    void topicsWithMorePartitionsThanTheHeapHasRoomFor() throws Exception {
        long limit = openFilesLimit();
        String partitions = "10000";
        JsonNode first = broker.call("createTopics", "{topics:[{name:'first',partitions:3000}]}");
        assertThat(first.at("/topics/0").has("error"))
                .as("after it, the heap has no room for the largest topic")
                .isFalse();

        broker.assertOthersGoOn(
                2,
                repeated(
                        4,
                        i -> rpc("createTopics", "{topics:[{name:'wide-" + i + "',partitions:" + partitions + "}]}")),
                Answers.READ);

        JsonNode refused = broker.call("createTopics", "{topics:[{name:'wide',partitions:" + partitions + "}]}");
        assertThat(refused.at("/topics/0/error/message").asText())
                .contains("partitions; allowed: ", "the size of its heap (-Xmx)");
        assertThat(openFiles()).isLessThan(limit / 2);
    }

    @Test
    @EnabledIfSystemProperty(named = "minikafka.quiet", matches = "true", disabledReason = "HttpQuotasTest is quicker")
    void connectionsThatSayNothing() throws Exception {
        int all = (int) Math.min(10_000, openFilesLimit() / 2);
        broker.assertOthersGoOn(all + 100, new byte[0], Answers.READ);
    }

    @Test
    void segmentsOfAKilobyte() throws Exception {
        broker.call("createTopics", "{topics:[{name:'tiny',partitions:1,configs:{'segment.bytes':'1024'}}]}");
        byte[] write = produce("tiny", Bystanders.batch(Compression.NONE, new byte[900], List.of()));

        broker.assertOthersGoOn(2, repeated(20_000, i -> write), Answers.READ);

        assertThat(openFiles()).isLessThan(openFilesLimit() / 2);
    }

    @Test
    void batchesThatTheTopicCompressesAsWellAsItCan() throws Exception {
        broker.call(
                "createTopics",
                "{topics:[{name:'dense',partitions:1,configs:{'compression.type':'zstd','compression.zstd.level':'22'}}]}");
        Random random = new Random(1);
        byte[] text = new byte[1_000_000];
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) ('a' + random.nextInt(5));
        }
        byte[] write = produce("dense", Bystanders.batch(Compression.NONE, text, List.of()));
        broker.assertOthersGoOn(3, repeated(3, i -> write), Answers.READ);
    }

    @Test
    void batchesThatInflateEnormously() throws Exception {
        broker.create("bombs");
        byte[] write = produce("bombs", Bystanders.batch(Compression.ZSTD, new byte[60_000_000], List.of()));
        broker.assertOthersGoOn(4, repeated(500, i -> write), Answers.READ);
    }

    /** If all sockets of a machine hold too much, Linux drops packets of everybody. Each would take about 4 MB. */
    @Test
    @SuppressWarnings("try") // the attackers only have to be there
    void recordsThatAreNotReadTakeLittleMemoryInTheSockets() throws Exception {
        broker.create("unread");
        for (int i = 0; i < 10; i++) {
            broker.produce("unread", Compression.NONE, new byte[900_000], List.of());
        }
        byte[] fetch = rpc("fetch", "{partitions:[{topic:'unread',partition:0,offset:0,maxBytes:50000000}]}");

        try (Attackers ignored = Attackers.start(broker.address(), "127.0.0.3", 200, fetch, Answers.IGNORED)) {
            await().until(() -> unsentBytes().count() >= 200);

            assertThat(unsentBytes().sum()).isLessThan(250 << 20);
        }
    }

    /** Of those sockets of the broker that have some. */
    private LongStream unsentBytes() throws IOException {
        String port = String.format(":%04X", broker.address().getPort());
        List<String> sockets = new ArrayList<>(Files.readAllLines(Path.of("/proc/net/tcp")));
        if (Files.exists(Path.of("/proc/net/tcp6"))) {
            sockets.addAll(Files.readAllLines(Path.of("/proc/net/tcp6")));
        }
        return sockets.stream()
                .map(line -> line.strip().split(" +", -1))
                .filter(fields -> fields[1].endsWith(port))
                .mapToLong(fields -> Long.parseLong(fields[4].substring(0, 8), 16))
                .filter(bytes -> bytes > 0);
    }

    private static byte[] produce(String topic, byte[] batch) throws IOException {
        String json = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"produce\",\"params\":{\"partitions\":[{\"topic\":\""
                + topic + "\",\"partition\":0,\"size\":" + batch.length + "}]}}";
        return RawClient.frame(json.getBytes(StandardCharsets.UTF_8), batch);
    }

    private long openFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc/" + broker.pid() + "/fd"))) {
            return files.count();
        }
    }

    private long openFilesLimit() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + broker.pid() + "/limits")).stream()
                .filter(line -> line.startsWith("Max open files"))
                .mapToLong(line -> Long.parseLong(line.split(" +", 5)[3]))
                .findFirst()
                .orElseThrow();
    }
}
