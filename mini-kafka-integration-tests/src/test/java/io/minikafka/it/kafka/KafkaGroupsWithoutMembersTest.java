package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The offsets of consumers that assign partitions to themselves, and what administrators do with them. */
final class KafkaGroupsWithoutMembersTest extends KafkaTestBase {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private Admin admin;

    @BeforeEach
    void createTheTopic() throws ExecutionException, InterruptedException {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }

    @AfterEach
    void closeTheAdmin() {
        admin.close();
    }

    private AbstractResponse call(AbstractRequest.Builder<?> request, int version) throws IOException {
        try (RawKafka client = new RawKafka(broker().address())) {
            return client.call(request.build((short) version));
        }
    }

    private Set<Errors> errors(AbstractRequest.Builder<?> request, int version) throws IOException {
        return call(request, version).errorCounts().keySet();
    }

    private Set<Errors> commit(String group, String member, int epoch, long offset) throws IOException {
        return commit(group, member, epoch, offset, 9);
    }

    private Set<Errors> commit(String group, String member, int epoch, long offset, int version) throws IOException {
        var topic = new OffsetCommitRequestTopic()
                .setName("orders")
                .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)));
        var request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(topic));
        return errors(OffsetCommitRequest.Builder.forTopicNames(request), version);
    }

    private OffsetFetchResponseGroup fetch(String group, String member) throws IOException {
        var asked = new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setMemberId(member)
                .setMemberEpoch(-1)
                .setTopics(null);
        var request =
                OffsetFetchRequest.Builder.forTopicNames(new OffsetFetchRequestData().setGroups(List.of(asked)), false);
        return ((OffsetFetchResponse) call(request, 9)).data().groups().get(0);
    }

    private long committed(String group, String member) throws IOException {
        OffsetFetchResponseGroup fetched = fetch(group, member);
        assertThat(Errors.forCode(fetched.errorCode())).isEqualTo(Errors.NONE);
        return fetched.topics().get(0).partitions().get(0).committedOffset();
    }

    private void heartbeat(int epoch) throws IOException {
        try (RawClient member = new RawClient(broker().address())) {
            member.call(
                            "consumerGroupHeartbeat",
                            "{groupId:'billing',memberId:'real',memberEpoch:" + epoch + ",subscribedTopics:['orders']}")
                    .result();
        }
    }

    @Test
    void aMadeUpMemberIdWithoutAnEpochCountsOnlyWhileTheGroupHasMembers() throws IOException {
        assertThat(commit("billing", "made-up", -1, 1)).as("a new group").containsExactly(Errors.NONE);
        assertThat(commit("billing", "made-up", -1, 2)).as("only offsets").containsExactly(Errors.NONE);
        assertThat(commit("billing", "made-up", 1, 9)).as("with an epoch").containsExactly(Errors.UNKNOWN_MEMBER_ID);
        assertThat(committed("billing", "made-up")).isEqualTo(2);

        heartbeat(0);
        assertThat(commit("billing", "made-up", -1, 9)).containsExactly(Errors.UNKNOWN_MEMBER_ID);
        assertThat(fetch("billing", "made-up").errorCode()).isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());

        heartbeat(-1);
        assertThat(commit("billing", "made-up", -1, 3))
                .as("the last member has left")
                .containsExactly(Errors.NONE);
        assertThat(committed("billing", "made-up")).isEqualTo(3);
    }

    @Test
    void aMemberOfAGroupThatDoesNotExistGetsTheErrorOfItsVersion() throws Exception {
        assertThat(commit("billing", "gone", 1, 7, 8)).containsExactly(Errors.ILLEGAL_GENERATION);
        assertThat(commit("billing", "gone", 1, 7, 9)).containsExactly(Errors.GROUP_ID_NOT_FOUND);
        try (RawClient own = new RawClient(broker().address())) {
            String commit =
                    "{groupId:'billing',memberId:'gone',memberEpoch:1,partitions:[{topic:'orders',partition:0,offset:7}]}";
            assertThat(own.call("offsetCommit", commit)
                            .result()
                            .at("/partitions/0/error/code")
                            .asInt())
                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());
        }
        assertThat(admin.listGroups().all().get()).isEmpty();
    }

    @Test
    void aMemberOfAGroupThatDoesNotExistIsToldSoInATransaction() {
        @SuppressWarnings({"deprecation", "removal"}) // the group of a real member exists
        var sender = new ConsumerGroupMetadata("billing", 1, "gone", Optional.empty());

        try (var producer = transactionalProducer()) {
            assertThatThrownBy(
                            () -> producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(5)), sender))
                    .hasMessageContaining(Errors.GROUP_ID_NOT_FOUND.message());
        }
    }

    @Test
    void aConsumerThatHasLeftItsGroupCommitsWhatItAssignsToItselfAlsoInATransaction() throws IOException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "group.id",
                "billing",
                "group.protocol",
                "consumer",
                "enable.auto.commit",
                "false");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                var producer = transactionalProducer()) {
            consumer.subscribe(List.of("orders"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(20));
            }
            consumer.unsubscribe();
            consumer.assign(List.of(ORDERS));

            consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(4)));
            assertThat(consumer.committed(Set.of(ORDERS)).get(ORDERS).offset()).isEqualTo(4);

            @SuppressWarnings({"deprecation", "removal"}) // no consumer of this client gives such a sender
            var sender = new ConsumerGroupMetadata("billing", -1, "made-up", Optional.empty());
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(5)), sender);
            producer.commitTransaction();
            assertThat(consumer.committed(Set.of(ORDERS)).get(ORDERS).offset()).isEqualTo(5);
        }
    }

    /** Another member may have processed the same records, and left. */
    @Test
    void ourOwnConsumerCommitsNothingInATransactionWhenItsMembershipHasEnded() throws IOException {
        heartbeat(0);
        heartbeat(-1);
        try (RawClient client = new RawClient(broker().address())) {
            JsonNode producer = client.call("initProducerId", "{transactionalId:'payments'}")
                    .result();
            String commit = "{transactionalId:'payments',producerId:" + producer.get("producerId") + ",producerEpoch:"
                    + producer.get("producerEpoch")
                    + ",groupId:'billing',memberId:'real',memberEpoch:-1,partitions:[{topic:'orders',partition:0,offset:1}]}";

            assertThat(client.call("txnOffsetCommit", commit)
                            .result()
                            .at("/partitions/0/error/code")
                            .asInt())
                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());
        }
    }

    private KafkaProducer<String, String> transactionalProducer() {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers(), "transactional.id", "payments");
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    @Test
    void theEmptyGroupIdKeepsOffsetsLikeAnyOther() throws Exception {
        var find = new FindCoordinatorRequest.Builder(new FindCoordinatorRequestData().setKey(""));
        assertThat(errors(find, 3)).containsExactly(Errors.NONE);
        assertThat(commit("", "", -1, 7)).containsExactly(Errors.NONE);

        restartBroker(() -> {});

        assertThat(admin.listConsumerGroupOffsets("")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(ORDERS)
                        .offset())
                .isEqualTo(7);
        assertThat(admin.listGroups().all().get())
                .extracting(GroupListing::groupId)
                .containsExactly("");
        assertThat(admin.describeConsumerGroups(List.of("")).all().get().get("").members())
                .isEmpty();
        admin.deleteConsumerGroups(List.of("")).all().get();
        assertThat(admin.listGroups().all().get()).isEmpty();
    }

    @Test
    void aGroupThatIsNamedTwiceIsDeletedOnce() throws IOException {
        commit("billing", "", -1, 7);
        var request = new DeleteGroupsRequestData().setGroupsNames(List.of("billing", "billing"));

        assertThat(call(new DeleteGroupsRequest.Builder(request), 2).errorCounts())
                .isEqualTo(Map.of(Errors.NONE, 1));
    }

    @Test
    void version3OfDeleteGroupsHasNoMessageForOrdinaryErrors() throws IOException {
        commit("billing", "", -1, 7);
        var request = new DeleteGroupsRequestData().setGroupsNames(List.of("billing", "missing"));

        var response = (DeleteGroupsResponseData)
                call(new DeleteGroupsRequest.Builder(request), 3).data();

        assertThat(response.results().find("billing").errorCode()).isZero();
        assertThat(response.results().find("missing").errorCode()).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());
        assertThat(response.results().find("missing").errorMessage()).isNull();
    }

    @Test
    void version3OfDeleteGroupsExplainsOtherErrors(@TempDir Path data) throws IOException {
        var request = new DeleteGroupsRequestData().setGroupsNames(List.of("billing"));

        try (Broker guarded = TestBroker.start(data, "authorization=acl", "offsets.topic.num.partitions=1");
                RawKafka stranger = new RawKafka(guarded.address())) {
            var response =
                    (DeleteGroupsResponseData) stranger.call(new DeleteGroupsRequest.Builder(request).build((short) 3))
                            .data();

            assertThat(response.results().find("billing").errorMessage())
                    .contains("has no permission to delete group billing");
        }
    }

    @Test
    void membersNeedAGroupWithAName() throws IOException {
        var leaving = List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId("m"));
        var heartbeat =
                new ConsumerGroupHeartbeatRequestData().setMemberId("m").setSubscribedTopicNames(List.of("orders"));
        var share = new ShareGroupHeartbeatRequestData().setMemberId("m").setSubscribedTopicNames(List.of("orders"));

        assertThat(List.of(
                        errors(join("", "consumer"), 3),
                        errors(new SyncGroupRequest.Builder(new SyncGroupRequestData()), 3),
                        errors(new HeartbeatRequest.Builder(new HeartbeatRequestData()), 3),
                        errors(new LeaveGroupRequest.Builder("", leaving), 2)))
                .containsOnly(Set.of(Errors.INVALID_GROUP_ID));
        assertThat(List.of(
                        errors(new ConsumerGroupHeartbeatRequest.Builder(heartbeat), 1),
                        errors(new ShareGroupHeartbeatRequest.Builder(share), 1)))
                .containsOnly(Set.of(Errors.INVALID_REQUEST));
    }

    @Test
    void theEmptyGroupIdIsInvalidInOffsetDeleteUnlessItHasOffsets() throws IOException {
        var delete = new OffsetDeleteRequest.Builder(new OffsetDeleteRequestData().setGroupId(""));
        assertThat(errors(delete, 0)).containsExactly(Errors.INVALID_GROUP_ID);

        commit("", "", -1, 7);

        assertThat(errors(delete, 0)).containsExactly(Errors.NONE);
    }

    @Test
    void aGroupInARebalanceIsDescribedWithoutItsProtocol() throws IOException {
        assertThat(errors(join("billing", "connect"), 3)).containsExactly(Errors.NONE);

        var describe = new DescribeGroupsRequest.Builder(new DescribeGroupsRequestData().setGroups(List.of("billing")));
        var group = ((DescribeGroupsResponse) call(describe, 6)).data().groups().get(0);

        assertThat(group.groupState()).isEqualTo("CompletingRebalance");
        assertThat(group.protocolData()).isEmpty();
        assertThat(group.members().get(0).memberMetadata()).isEmpty();
    }

    @Test
    void unknownTopicIdsComeLastInAnOffsetFetch() throws Exception {
        Uuid orders = admin.describeTopics(List.of("orders"))
                .allTopicNames()
                .get()
                .get("orders")
                .topicId();
        Uuid unknown = Uuid.randomUuid();
        var asked = new OffsetFetchRequestGroup().setGroupId("billing");
        for (Uuid id : List.of(unknown, orders)) {
            asked.topics()
                    .add(new OffsetFetchRequestData.OffsetFetchRequestTopics()
                            .setTopicId(id)
                            .setPartitionIndexes(List.of(0)));
        }
        var request = OffsetFetchRequest.Builder.forTopicIdsOrNames(
                new OffsetFetchRequestData().setGroups(List.of(asked)), false);

        assertThat(((OffsetFetchResponse) call(request, 10))
                        .data()
                        .groups()
                        .get(0)
                        .topics())
                .map(topic -> topic.topicId())
                .containsExactly(orders, unknown);
    }

    private static JoinGroupRequest.Builder join(String group, String protocolType) {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType(protocolType)
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(60_000);
        request.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("any")
                        .setMetadata(new byte[] {1}));
        return new JoinGroupRequest.Builder(request);
    }

    @Test
    void offsetsOfPartitionsThatDoNotExistAreNotReportedAsDeleted() throws Exception {
        commit("billing", "", -1, 7);
        TopicPartition misspelt = new TopicPartition("ordres", 0);
        TopicPartition tooHigh = new TopicPartition("orders", 1);

        var result = admin.deleteConsumerGroupOffsets("billing", Set.of(misspelt, tooHigh, ORDERS));

        assertThatThrownBy(result.partitionResult(misspelt)::get)
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
        assertThatThrownBy(result.partitionResult(tooHigh)::get)
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
        result.partitionResult(ORDERS).get();
        assertThat(fetch("billing", null).topics()).isEmpty();
    }

    @Test
    void offsetsStayWhileTheGroupHasMembersThatAreNoConsumers() throws IOException {
        commit("workers", "", -1, 7);
        var joined = ((JoinGroupResponse) call(join("workers", "connect"), 3)).data();
        var sync = new SyncGroupRequestData()
                .setGroupId("workers")
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId());
        assertThat(errors(new SyncGroupRequest.Builder(sync), 3)).containsExactly(Errors.NONE);

        assertThatThrownBy(admin.deleteConsumerGroupOffsets("workers", Set.of(ORDERS))
                        .all()::get)
                .hasCauseInstanceOf(GroupNotEmptyException.class);

        assertThat(committed("workers", null)).isEqualTo(7);
    }

    @Test
    void anAbortInAPartitionThatDoesNotExistEndsNoTransaction() throws Exception {
        try (var producer = transactionalProducer()) {
            producer.send(new ProducerRecord<>("orders", "paid")).get();
            long producerId = admin.describeTransactions(List.of("payments"))
                    .description("payments")
                    .get()
                    .producerId();
            var marker = new WriteTxnMarkersRequestData.WritableTxnMarker()
                    .setProducerId(producerId)
                    .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic()
                            .setName("ordres")
                            .setPartitionIndexes(List.of(0))));

            assertThat(errors(
                            new WriteTxnMarkersRequest.Builder(
                                    new WriteTxnMarkersRequestData().setMarkers(List.of(marker))),
                            1))
                    .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION);

            producer.commitTransaction();
        }
    }
}
