package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Errors of groups, which have another place in each version. */
final class KafkaGroupErrorsTest extends KafkaTestBase {
    private RawKafka client;

    @BeforeEach
    void connect() throws IOException {
        client = new RawKafka(broker().address());
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    private OffsetFetchResponseData fetchOffsets(int version, OffsetFetchRequestGroup group) throws IOException {
        group.setTopics(List.of(new OffsetFetchRequestTopics().setName("orders").setPartitionIndexes(List.of(0, 1))));
        OffsetFetchRequest request = OffsetFetchRequest.Builder.forTopicNames(
                        new OffsetFetchRequestData().setGroups(List.of(group)), false)
                .build((short) version);
        return ((OffsetFetchResponse) client.call(request)).data();
    }

    /** A client that finds no offsets begins at the start of the topic. */
    @Test
    void whereTheGroupHasNoErrorEachPartitionHasIt() throws IOException {
        OffsetFetchRequestGroup refused = new OffsetFetchRequestGroup().setGroupId("x".repeat(2000));

        assertThat(fetchOffsets(1, refused.duplicate()).topics())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).hasSize(2).allSatisfy(partition -> {
                    assertThat(partition.errorCode()).isEqualTo(Errors.INVALID_GROUP_ID.code());
                    assertThat(partition.committedOffset()).isEqualTo(-1);
                }));
        assertThat(fetchOffsets(2, refused.duplicate()).errorCode()).isEqualTo(Errors.INVALID_GROUP_ID.code());
        assertThat(fetchOffsets(8, refused.duplicate()).groups().get(0).errorCode())
                .isEqualTo(Errors.INVALID_GROUP_ID.code());
    }

    /** Joins a consumer group. Returns the epoch of the member. */
    private int join(String member) throws IOException {
        try (RawClient other = new RawClient(broker().address())) {
            return other.call(
                            "consumerGroupHeartbeat",
                            "{groupId:'billing',memberId:'" + member + "',memberEpoch:0,subscribedTopics:['orders']}")
                    .result()
                    .get("memberEpoch")
                    .asInt();
        }
    }

    private Errors fetchOffsets(String member, int epoch) throws IOException {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup()
                .setGroupId("billing")
                .setMemberId(member)
                .setMemberEpoch(epoch);
        return Errors.forCode(fetchOffsets(9, group).groups().get(0).errorCode());
    }

    @Test
    void aMemberGetsCommittedOffsetsOnlyWithItsCurrentEpoch() throws IOException {
        int epoch = join("one");

        assertThat(fetchOffsets("one", epoch)).isEqualTo(Errors.NONE);
        assertThat(fetchOffsets(null, -1)).isEqualTo(Errors.NONE);
        assertThat(fetchOffsets("one", epoch - 1)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(fetchOffsets("two", epoch)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    private DescribedGroup describe(int version) throws IOException {
        DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(List.of("billing"));
        return ((DescribeGroupsResponse) client.call(new DescribeGroupsRequest.Builder(request).build((short) version)))
                .data()
                .groups()
                .get(0);
    }

    /** With these answers the admin client asks again, as for a consumer group. */
    @Test
    void aConsumerGroupIsNoClassicGroup() throws IOException {
        join("one");

        assertThat(describe(5).errorCode()).isZero();
        assertThat(describe(5).groupState()).isEqualTo("Dead");
        assertThat(describe(6).errorCode()).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());
    }

    @Test
    void aDescriptionSaysWhetherTheGroupIsMissingOrOfAnotherType() throws IOException {
        assertThat(describe(6).errorMessage()).isEqualTo("Group billing not found.");
        join("one");
        assertThat(describe(6).errorMessage()).isEqualTo("Group billing is not a classic group.");
    }

    @Test
    void aMemberWithoutARegularExpressionIsDescribedWithAnEmptyOne() throws IOException {
        join("one");
        var request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of("billing"));

        var response =
                (ConsumerGroupDescribeResponse) client.call(new ConsumerGroupDescribeRequest.Builder(request).build());

        assertThat(response.data().groups().get(0).members().get(0).subscribedTopicRegex())
                .isEmpty();
    }

    private Errors heartbeat(String member, int epoch) throws IOException {
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("billing")
                .setMemberId(member)
                .setInstanceId("instance")
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(List.of("orders"));
        var response = (ConsumerGroupHeartbeatResponse)
                client.call(new ConsumerGroupHeartbeatRequest.Builder(request).build());
        return Errors.forCode(response.data().errorCode());
    }

    @Test
    void aStaticMemberThatWasReplacedIsFenced() throws IOException {
        assertThat(List.of(heartbeat("old", 0), heartbeat("old", -2), heartbeat("new", 0)))
                .containsOnly(Errors.NONE);

        assertThat(List.of(heartbeat("old", 1), heartbeat("old", -1), heartbeat("old", -2)))
                .containsOnly(Errors.FENCED_INSTANCE_ID);

        assertThat(heartbeat("new", -1)).isEqualTo(Errors.NONE);
        assertThat(heartbeat("old", 1)).as("nobody has the instance").isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    private Errors joinWithoutMemberId(int version) throws IOException {
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("billing")
                .setSubscribedTopicNames(List.of("orders"));
        var response = (ConsumerGroupHeartbeatResponse)
                client.call(new ConsumerGroupHeartbeatRequest.Builder(request).build((short) version));
        return Errors.forCode(response.data().errorCode());
    }

    @Test
    void onlyTheFirstVersionOfAHeartbeatJoinsWithoutAMemberId() throws IOException {
        assertThat(joinWithoutMemberId(1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(joinWithoutMemberId(0)).isEqualTo(Errors.NONE);
    }

    @Test
    void theTypeOfAListedGroupIsInLowerCase() throws IOException {
        join("one");

        var listed =
                (ListGroupsResponse) client.call(new ListGroupsRequest.Builder(new ListGroupsRequestData()).build());

        assertThat(listed.data().groups()).map(group -> group.groupType()).containsExactly("consumer");
    }

    /** The authorized operations of the group in the response to ConsumerGroupDescribe and to DescribeGroups. */
    private List<Integer> authorizedOperations(boolean asked) throws IOException {
        var consumer = new ConsumerGroupDescribeRequestData()
                .setGroupIds(List.of("billing"))
                .setIncludeAuthorizedOperations(asked);
        var classic =
                new DescribeGroupsRequestData().setGroups(List.of("billing")).setIncludeAuthorizedOperations(asked);
        var ofConsumer =
                (ConsumerGroupDescribeResponse) client.call(new ConsumerGroupDescribeRequest.Builder(consumer).build());
        var ofClassic =
                (DescribeGroupsResponse) client.call(new DescribeGroupsRequest.Builder(classic).build((short) 5));
        return List.of(
                ofConsumer.data().groups().get(0).authorizedOperations(),
                ofClassic.data().groups().get(0).authorizedOperations());
    }

    @Test
    void aGroupHasAuthorizedOperationsIfTheClientAsksForThem() throws IOException {
        join("one");

        assertThat(authorizedOperations(true))
                .as("READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS")
                .containsOnly(3400);
        assertThat(authorizedOperations(false)).containsOnly(Integer.MIN_VALUE);
    }

    @Test
    void version6OfFindCoordinatorFindsGroupsButNoShareCoordinator() throws IOException {
        assertThat(findCoordinator(CoordinatorType.GROUP, "billing").port())
                .isEqualTo(broker().address().getPort());

        Coordinator share = findCoordinator(CoordinatorType.SHARE, "billing:AAAAAAAAAAAAAAAAAAAAAg:0");
        assertThat(share.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(share.errorMessage()).contains("share coordinator");
        assertThat(share.nodeId()).isEqualTo(-1);
    }

    private Coordinator findCoordinator(CoordinatorType type, String key) throws IOException {
        var data = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
        var found = (FindCoordinatorResponse) client.call(new FindCoordinatorRequest.Builder(data).build((short) 6));
        return found.coordinatorByKey(key).orElseThrow();
    }

    /** The default of these fields is "", but Apache Kafka sets them, and tests of clients compare them. */
    @Test
    void aSuccessHasTheMessageThatItHasInApacheKafka() throws IOException {
        var find = new FindCoordinatorRequest.Builder(new FindCoordinatorRequestData().setKey("billing"));
        var list = new ListPartitionReassignmentsRequest.Builder(new ListPartitionReassignmentsRequestData());
        var alter = new AlterPartitionReassignmentsRequest.Builder(new AlterPartitionReassignmentsRequestData());

        assertThat(((FindCoordinatorResponse) client.call(find.build((short) 2)))
                        .data()
                        .errorMessage())
                .isEqualTo("NONE");
        assertThat(((ListPartitionReassignmentsResponse) client.call(list.build()))
                        .data()
                        .errorMessage())
                .isNull();
        assertThat(((AlterPartitionReassignmentsResponse) client.call(alter.build()))
                        .data()
                        .errorMessage())
                .isNull();
    }
}
