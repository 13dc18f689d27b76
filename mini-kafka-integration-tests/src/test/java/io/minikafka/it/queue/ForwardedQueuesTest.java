package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.admin.GroupType;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.OffsetSpec;
import io.minikafka.broker.TestCluster;
import io.minikafka.common.QueueCount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers that know one broker of a cluster, and the admin client. A queue has the name of its topic. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ForwardedQueuesTest {
    @TempDir
    private static Path folder;

    private static TestCluster cluster;
    private static MiniKafkaAdmin admin;

    @BeforeAll
    static void startCluster() {
        cluster = TestCluster.start(folder, 3);
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    @AfterAll
    static void stopCluster() {
        admin.close();
        cluster.close();
    }

    private static JsonNode rpc(int broker, String method, String params) throws IOException {
        try (RawHttp http = new RawHttp(cluster.broker(broker).address())) {
            JsonNode reply = http.rpc(method, params);
            assertThat(reply.toString()).doesNotContain("\"error\"");
            return reply.get("result");
        }
    }

    private static RawHttp.Response post(int broker, String path, String body) throws IOException {
        try (RawHttp http = new RawHttp(cluster.broker(broker).address())) {
            return http.post("/queues/" + path, "application/json", body.replace('\'', '"'));
        }
    }

    /** Broker n leads partition n - 1. */
    private static void createQueue(String name) throws Exception {
        createQueue(name, "{brokers:[1]},{brokers:[2]},{brokers:[3]}");
    }

    private static void createQueue(String name, String replicas) throws Exception {
        rpc(1, "createTopics", "{topics:[{name:'" + name + "',replicationFactor:1,replicas:[" + replicas + "]}]}");
        admin.alterGroupConfigs(
                        name,
                        ConfigChanges.NONE
                                .set("share.auto.offset.reset", "earliest")
                                .set("share.record.lock.duration.ms", "600000"),
                        Execution.APPLY)
                .get();
        for (int broker = 1; broker <= 3; broker++) {
            int asked = broker;
            await().untilAsserted(() -> assertThat(
                            rpc(asked, "describeConfigs", "{topics:['" + name + "'],groups:['" + name + "']}")
                                    .get("groups")
                                    .findValuesAsText("value"))
                    .contains("earliest"));
        }
    }

    private static void produce(String topic, int partition) throws IOException {
        rpc(
                1,
                "produce",
                "{partitions:[{topic:'" + topic + "',partition:" + partition + ",records:[{value:'p" + partition
                        + "'}]}]}");
    }

    private static JsonNode receive(int broker, String name) throws IOException {
        RawHttp.Response response = post(broker, name + "/receive", "{'topics':['" + name + "'],'maxWaitMs':25000}");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        assertThat(response.json().get("records")).as(response.body()).hasSize(1);
        return response.json().at("/records/0");
    }

    private static void awaitCounts(String name, long lag, long held) {
        await().untilAsserted(() -> {
            var queue = admin.describeShareGroups(List.of(name)).value(name).get();
            assertThat(List.of(queue.totalLag(), queue.count(QueueCount.HELD))).containsExactly(lag, held);
        });
    }

    @Test
    void anyBrokerHandsOutTheRecordsOfAllLeadersAndSplitsTheReceipts() throws Exception {
        createQueue("all");
        List<String> values = new ArrayList<>();
        List<String> receipts = new ArrayList<>();
        for (int partition = 0; partition < 3; partition++) {
            produce("all", partition);
        }

        for (int i = 0; i < 3; i++) {
            JsonNode record = receive(2, "all");
            values.add(record.get("value").asText());
            receipts.add(record.get("receipt").asText());
        }
        awaitCounts("all", 3, 3);
        String lists = "{'release':['" + receipts.get(2) + "'],'accept':['" + receipts.get(0) + "','" + receipts.get(1)
                + "']}";
        RawHttp.Response stored = post(3, "all/acknowledge", lists);

        assertThat(values).containsExactlyInAnyOrder("p0", "p1", "p2");
        assertThat(stored.status()).as(stored.body()).isEqualTo(200);
        assertThat(stored.json().findValuesAsText("receipt")).isEqualTo(receipts);
        assertThat(stored.json().get("lockMs").asInt()).isEqualTo(600_000);
        assertThat(receive(1, "all").get("deliveryCount").asInt()).isEqualTo(2);
        RawHttp.Response again = post(1, "all/acknowledge", lists);
        assertThat(again.status()).isEqualTo(409);
        assertThat(again.json().get("receipts"))
                .extracting(each -> each.at("/error/code").asInt())
                .containsExactly(0, 0, 121);
        awaitCounts("all", 1, 1);
        assertThat(post(1, "all/receive", "{'topics':['all'],'maxWaitMs':150}")
                        .json()
                        .get("records"))
                .isEmpty();
        assertThat(post(1, "all/receive", "{'topics':['all','none']}").status()).isEqualTo(404);
        assertThat(post(1, "all/acknowledge", "{'accept':['R']}").status()).isEqualTo(400);
    }

    @Test
    void aForwardedReceiveWaitsForARecordOfAnyLeader() throws Exception {
        createQueue("late");
        try (RawClient client = new RawClient(cluster.broker(1).address())) {
            for (int partition = 0; partition < 3; partition++) {
                long waiting = client.send("receive", "{group:'late',topics:['late'],maxWaitMs:600000}");
                client.call("apiVersions", "{}").result();

                produce("late", partition);

                assertThat(client.await(waiting).result().at("/records/0/value").asText())
                        .isEqualTo("p" + partition);
            }
        }
    }

    @Test
    void aClientThatHasGoneLeavesNoRecordLockedAtAnotherBroker() throws Exception {
        createQueue("gone");
        try (RawClient client = new RawClient(cluster.broker(1).address())) {
            client.send("receive", "{group:'gone',topics:['gone'],maxWaitMs:600000}");
            client.call("apiVersions", "{client:{name:'impatient'}}").result();
        }
        await().until(() -> !rpc(1, "describeBroker", "{}").toString().contains("impatient"));

        for (int partition = 0; partition < 3; partition++) {
            produce("gone", partition);
        }

        assertThat(List.of(receive(1, "gone"), receive(1, "gone"), receive(1, "gone")))
                .extracting(record -> record.get("value").asText())
                .containsExactlyInAnyOrder("p0", "p1", "p2");
    }

    @Test
    @Order(Order.DEFAULT + 1) // coordinators move for some time after it
    void aLeaderThatHasStoppedDoesNotConcernTheRecordsOfTheOthers() throws Exception {
        createQueue("half");
        produce("half", 2);
        String lost = receive(1, "half").get("receipt").asText();
        produce("half", 1);

        cluster.stop(3);
        try {
            String both = "{'accept':['" + lost + "','"
                    + receive(1, "half").get("receipt").asText() + "']}";
            await().untilAsserted(() -> {
                RawHttp.Response response = post(1, "half/acknowledge", both);
                assertThat(response.status()).as(response.body()).isEqualTo(503);
                assertThat(response.json().get("receipts"))
                        .extracting(each -> each.has("error"))
                        .containsExactly(true, false);
            });
        } finally {
            cluster.start(3);
        }

        assertThat(receive(1, "half").get("value").asText()).isEqualTo("p2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aWaitingReceiveAsksALeaderThatComesBack(int otherLeader) throws Exception {
        String name = "back" + otherLeader;
        createQueue(name, "{brokers:[" + otherLeader + "]},{brokers:[3]}");
        produce(name, 1);
        try (RawClient client = new RawClient(cluster.broker(1).address())) {
            long waiting;
            cluster.stop(3);
            try {
                await().until(() -> client.call("metadata", "{topics:['" + name + "']}")
                                .result()
                                .at("/topics/0/partitions/1/leader")
                                .asInt(3)
                        != 3);
                waiting = client.send("receive", "{group:'%1$s',topics:['%1$s'],maxWaitMs:25000}".formatted(name));
                client.call("apiVersions", "{}").result();
            } finally {
                cluster.startUnsettled(3);
            }

            assertThat(client.await(waiting).result().at("/records/0/value").asText())
                    .isEqualTo("p1");
        }
    }

    @Test
    void whatAConnectionHoldsIsNeverForwarded() throws Exception {
        createQueue("own");
        produce("own", 0);
        produce("own", 2);
        rpc(1, "createTopics", "{topics:[{name:'far',replicationFactor:1,replicas:[{brokers:[1]}]}]}");
        String held = "group:'own',untilDisconnect:true,maxRecords:9,maxWaitMs:100,forward:true";

        try (RawClient client = new RawClient(cluster.broker(3).address())) {
            JsonNode records = await().until(
                            () -> client.call("receive", "{topics:['own']," + held + "}")
                                    .result()
                                    .get("records"),
                            found -> !found.isEmpty());

            assertThat(records.findValuesAsText("value")).containsExactly("p2");
            await().until(() ->
                    client.call("receive", "{topics:['far']," + held + "}").code() == 6);
            assertThat(client.call("receive", "{topics:['own'],forwardTo:1," + held + "}")
                            .message())
                    .contains("params.forwardTo");
        }
        assertThat(List.of(receive(1, "own"), receive(1, "own")))
                .extracting(record -> record.get("value").asText() + " " + record.get("deliveryCount"))
                .containsExactlyInAnyOrder("p0 1", "p2 2");
    }

    @Test
    void theAdminClientCreatesMovesAndDeletesAShareGroup() throws Exception {
        createQueue("managed");
        produce("managed", 1);
        produce("managed", 1);
        TopicPartition second = new TopicPartition("managed", 1);

        admin.alterShareGroupOffsets("managed", Map.of(second, OffsetSpec.offset(1)), Execution.APPLY)
                .all()
                .get();

        assertThat(admin.listGroups().get())
                .filteredOn(group -> group.groupId().equals("managed"))
                .singleElement()
                .matches(group -> group.type() == GroupType.SHARE);
        assertThat(admin.describeGroupConfigs("managed").get())
                .filteredOn(entry -> entry.source() == ConfigEntry.Source.GROUP)
                .extracting(ConfigEntry::value)
                .containsExactlyInAnyOrder("earliest", "600000");
        assertThat(admin.describeShareGroups(List.of("managed"))
                        .value("managed")
                        .get()
                        .partitions())
                .filteredOn(partition -> partition.partition().equals(second))
                .singleElement()
                .matches(partition ->
                        partition.startOffset() == 1 && partition.endOffset() == 2 && partition.lag() == 1);
        assertThat(receive(3, "managed").get("offset").asInt()).isEqualTo(1);
        assertThat(errorOf(admin.alterGroupConfigs(
                        "managed", ConfigChanges.NONE.set("share.ordering", "maybe"), Execution.APPLY)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);

        admin.deleteShareGroupOffsets("managed", List.of("managed")).all().get();
        admin.deleteGroup("managed").get();
        assertThat(errorOf(admin.describeShareGroups(List.of("managed")).value("managed")))
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    private static ErrorCode errorOf(CompletableFuture<?> call) {
        return call.handle((result, failure) -> BrokerException.of(failure).code())
                .join();
    }
}
