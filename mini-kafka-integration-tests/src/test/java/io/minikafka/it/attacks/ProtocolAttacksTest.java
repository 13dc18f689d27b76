package io.minikafka.it.attacks;

import static io.minikafka.it.attacks.AttackedBroker.repeated;
import static io.minikafka.it.attacks.AttackedBroker.rpc;
import static io.minikafka.it.attacks.KafkaRequests.kafka;
import static org.awaitility.Awaitility.await;

import io.minikafka.it.attacks.Attackers.Answers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks over Kafka's protocol, and with the like of it over the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(60)
@Tag("overload")
final class ProtocolAttacksTest {
    private static final int GROUPS = 5000;

    /** For those that leave thousands of topics behind. */
    private static final int LAST = Integer.MAX_VALUE;

    private AttackedBroker broker;

    @BeforeAll
    void startBroker(@TempDir Path folder) throws IOException {
        broker = AttackedBroker.start(folder);
    }

    @AfterAll
    void stopBroker() {
        broker.close();
    }

    private static byte[] subscription(String groupId, String regex) {
        return kafka(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                1,
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(groupId)
                        .setMemberId("m")
                        .setMemberEpoch(0)
                        .setRebalanceTimeoutMs(10_000)
                        .setTopicPartitions(List.of())
                        .setSubscribedTopicRegex(regex));
    }

    @Test
    void regularExpressionsThatGrowWhenTheyAreCompiled() throws Exception {
        broker.assertOthersGoOn(
                4, repeated(1000, i -> subscription("regex-" + i, "((((a{99}){99}){99}){99}){99}")), Answers.READ);
    }

    @Test
    @Order(LAST - 1)
    void regularExpressionsThatAreSlowToMatch() throws Exception {
        String topics = IntStream.range(0, 300)
                .mapToObj(i -> "{name:'" + "a".repeat(240) + i + "',partitions:1}")
                .collect(Collectors.joining(","));
        broker.call("createTopics", "{topics:[" + topics + "]}");
        broker.assertOthersGoOn(4, repeated(1000, i -> subscription("slow-" + i, "(.*){30}b" + i)), Answers.READ);
    }

    @Test
    void changesOfATopicThatIsNamedManyTimes() throws Exception {
        int count = 24_000;
        byte[] topic = "\2\13bystanders\1\0".getBytes(StandardCharsets.US_ASCII); // type, name, no configs, no tags
        ByteBuffer request = ByteBuffer.allocate(count * topic.length + 5);
        ByteUtils.writeUnsignedVarint(count + 1, request);
        for (int i = 0; i < count; i++) {
            request.put(topic);
        }
        request.put(new byte[2]); // it is no trial, and has no tags
        byte[] change = kafka(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, "attacker", request.flip());
        broker.assertOthersGoOn(4, repeated(50, i -> change), Answers.READ);
    }

    @Test
    void deletionsOfThousandsOfTopicsThatDoNotExist() throws Exception {
        byte[] delete = kafka(
                ApiKeys.DELETE_TOPICS,
                6,
                new DeleteTopicsRequestData()
                        .setTopics(IntStream.range(0, 24_000)
                                .mapToObj(i -> new DeleteTopicState().setTopicId(new Uuid(1, i)))
                                .toList()));
        broker.assertOthersGoOn(4, repeated(20, i -> delete), Answers.READ);
    }

    @Test
    void listsOfTransactionsOfMillionsOfProducers() throws Exception {
        byte[] list = kafka(
                ApiKeys.LIST_TRANSACTIONS,
                1,
                new ListTransactionsRequestData()
                        .setProducerIdFilters(
                                LongStream.range(0, 2_000_000).boxed().toList()));
        broker.assertOthersGoOn(8, repeated(3, i -> list), Answers.READ);
    }

    @Test
    void clientsWithEnormousNames() throws Exception {
        broker.assertOthersGoOn(
                20,
                repeated(
                        1000,
                        i -> kafka(ApiKeys.API_VERSIONS, 2, "n".repeat(32_000) + i, new ApiVersionsRequestData())),
                Answers.READ);
    }

    @Test
    void metricsOverAndOver() throws Exception {
        byte[] get = "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        broker.assertOthersGoOn(50, repeated(1000, i -> get), Answers.READ);
    }

    private static byte[] newGroups(int count) {
        return repeated(
                count,
                i -> rpc(
                        "offsetCommit",
                        "{groupId:'new-" + i + "',partitions:[{topic:'bystanders',partition:0,offset:0}]}"));
    }

    @Test
    void offsetsOfThousandsOfNewGroups() throws Exception {
        broker.assertOthersGoOn(4, newGroups(20_000), Answers.READ);
    }

    @Test
    void membersWithMegabytesOfMetadata() throws Exception {
        JoinGroupRequestProtocol protocol =
                new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[1_000_000]);
        broker.assertOthersGoOn(
                4,
                repeated(
                        100,
                        i -> kafka(
                                ApiKeys.JOIN_GROUP,
                                3,
                                new JoinGroupRequestData()
                                        .setGroupId("classic-" + i)
                                        .setSessionTimeoutMs(10_000)
                                        .setRebalanceTimeoutMs(10_000)
                                        .setProtocolType("consumer")
                                        .setProtocols(new JoinGroupRequestProtocolCollection(
                                                List.of(protocol.duplicate()).iterator())))),
                Answers.READ);
    }

    @Test
    @Order(LAST)
    void namesOfTopicsThatAreCreatedByAskingForThem() throws Exception {
        broker.assertOthersGoOn(
                2,
                repeated(
                        100,
                        i -> kafka(
                                ApiKeys.METADATA,
                                8,
                                new MetadataRequestData()
                                        .setAllowAutoTopicCreation(true)
                                        .setTopics(IntStream.range(0, 1000)
                                                .mapToObj(
                                                        t -> new MetadataRequestTopic().setName("auto-" + i + "-" + t))
                                                .toList()))),
                Answers.READ);
    }

    @Test
    void fetchSessionsWithThousandsOfPartitions() throws Exception {
        broker.assertOthersGoOn(
                50,
                repeated(
                        20,
                        i -> kafka(
                                ApiKeys.FETCH,
                                11,
                                fetch(0).setSessionEpoch(0)
                                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                                .setTopic("bystanders")
                                                .setPartitions(IntStream.range(0, 5000)
                                                        .mapToObj(p -> new FetchRequestData.FetchPartition()
                                                                .setPartition(p)
                                                                .setPartitionMaxBytes(1))
                                                        .toList()))))),
                Answers.READ);
    }

    private static FetchRequestData fetch(int maxWaitMs) {
        return new FetchRequestData()
                .setReplicaId(-1)
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setMaxBytes(1_000_000);
    }

    @Test
    void thousandsOfFetchesThatEachWriteWakes() throws Exception {
        byte[] fetch = rpc(
                "fetch",
                "{maxWaitMs:10000,minBytes:2000000000,partitions:[{topic:'bystanders',partition:0,offset:0,maxBytes:1}]}");
        broker.assertOthersGoOn(50, repeated(5000, i -> fetch), Answers.READ);
    }

    @Test
    void requestsWhoseAnswersAreNotRead() throws Exception {
        byte[] metadata = kafka(ApiKeys.METADATA, 8, new MetadataRequestData().setTopics(null));
        broker.assertOthersGoOn(200, repeated(1000, i -> metadata), Answers.IGNORED);
    }

    @Test
    void descriptionsOfAGroupThatIsNamedManyTimes() throws Exception {
        byte[] describe = kafka(
                ApiKeys.DESCRIBE_GROUPS,
                5,
                new DescribeGroupsRequestData()
                        .setGroups(IntStream.range(0, 24_000)
                                .mapToObj(i -> "g" + i % 10)
                                .toList()));
        broker.assertOthersGoOn(4, repeated(50, i -> describe), Answers.READ);
    }

    private void commitWithLongMetadata() throws IOException {
        broker.call(
                "offsetCommit",
                "{groupId:'g',partitions:[{topic:'bystanders',partition:0,offset:0,metadata:'" + "m".repeat(4000)
                        + "'}]}");
    }

    @Test
    @Order(1) // while there is room for so many groups
    void listsOfGroupsInThousandsOfStates() throws Exception {
        Attackers founders = Attackers.start(broker.address(), "127.0.0.1", 1, newGroups(GROUPS), Answers.READ);
        try {
            await().until(() -> broker.call("listGroups", "{}").get("groups").size() >= GROUPS);
        } finally {
            founders.close();
        }
        byte[] list = kafka(
                ApiKeys.LIST_GROUPS,
                4,
                new ListGroupsRequestData()
                        .setStatesFilter(IntStream.range(0, 24_000)
                                .mapToObj(i -> "Empty" + i)
                                .toList()));
        broker.assertOthersGoOn(4, repeated(50, i -> list), Answers.READ);
    }

    @Test
    void offsetsOfOneGroupAndOfThousandsThatDoNotExist() throws Exception {
        commitWithLongMetadata();
        byte[] fetch = kafka(
                ApiKeys.OFFSET_FETCH,
                8,
                new OffsetFetchRequestData()
                        .setGroups(IntStream.range(0, 24_000)
                                .mapToObj(i -> new OffsetFetchRequestGroup()
                                        .setGroupId(i % 2 == 0 ? "g" : "g" + i)
                                        .setTopics(null))
                                .toList()));
        broker.assertOthersGoOn(4, repeated(20, i -> fetch), Answers.READ);
    }

    @Test
    void offsetsOfAPartitionThatIsNamedManyTimes() throws Exception {
        commitWithLongMetadata();
        byte[] fetch = kafka(
                ApiKeys.OFFSET_FETCH,
                5,
                new OffsetFetchRequestData()
                        .setGroupId("g")
                        .setTopics(List.of(new OffsetFetchRequestTopic()
                                .setName("bystanders")
                                .setPartitionIndexes(Collections.nCopies(24_000, 0)))));
        broker.assertOthersGoOn(4, repeated(20, i -> fetch), Answers.READ);
    }

    @Test
    void commitsOfAPartitionThatIsNamedManyTimes() throws Exception {
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic()
                .setName("bystanders")
                .setPartitions(Collections.nCopies(24_000, new OffsetCommitRequestPartition()));
        byte[] commit = kafka(
                ApiKeys.OFFSET_COMMIT,
                9,
                new OffsetCommitRequestData().setGroupId("g").setTopics(List.of(topic)));
        broker.assertOthersGoOn(4, repeated(20, i -> commit), Answers.READ);
    }

    @Test
    void headsOfHttpRequestsThatDoNotEnd() throws Exception {
        byte[] head =
                ("GET / HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(8000)).getBytes(StandardCharsets.US_ASCII);
        broker.assertOthersGoOn(3000, head, Answers.READ);
    }
}
