package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that a client sends before it has the answers to earlier ones. */
final class KafkaPipeliningTest extends KafkaTestBase {
    @Test
    void aHeartbeatIsCheckedEvenIfTheNextRequestWaitsForItsAnswer() throws IOException {
        AbstractRequest versions = new ApiVersionsRequest.Builder().build();
        AbstractRequest heartbeat = new HeartbeatRequest.Builder(new HeartbeatRequestData()
                        .setGroupId("billing")
                        .setMemberId("nobody")
                        .setGenerationId(1))
                .build();

        try (RawKafka client = new RawKafka(broker().address())) {
            List<AbstractResponse> responses = client.call(List.of(versions, heartbeat, versions));

            assertThat(((HeartbeatResponse) responses.get(1)).error()).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        }
    }

    /** The broker reads a large request on another thread. */
    @Test
    void aRequestOfMegabytesIsServedBeforeTheNextOne() throws IOException {
        AbstractRequest large = new MetadataRequest.Builder(Collections.nCopies(50, "n".repeat(30_000)), false).build();
        AbstractRequest versions = new ApiVersionsRequest.Builder().build();

        try (RawKafka client = new RawKafka(broker().address())) {
            List<AbstractResponse> responses = client.call(List.of(versions, large, versions, large, versions));

            assertThat(responses.get(1).errorCounts()).containsOnlyKeys(Errors.INVALID_TOPIC_EXCEPTION);
            assertThat(responses.get(4).errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }

    @Test
    @SuppressWarnings("try") // the stop is under test
    void aBrokerThatStopsSendsAWaitingMemberToTheNextCoordinator(@TempDir Path data) throws Exception {
        try (Broker own = TestBroker.start(data);
                RawKafka first = new RawKafka(own.address());
                RawKafka second = new RawKafka(own.address());
                RawClient operator = new RawClient(own.address())) {
            first.call(join());
            FutureTask<AbstractResponse> joined =
                    new FutureTask<>(() -> second.call(List.of(join(), new ApiVersionsRequest.Builder().build()))
                            .get(0));
            new Thread(joined).start();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> operator.call("describeGroups", "{groups:['billing']}")
                                    .result()
                                    .at("/groups/0/members")
                                    .size()
                            == 2);

            own.close();

            assertThat(joined.get().errorCounts()).containsOnlyKeys(Errors.NOT_COORDINATOR);
        }
    }

    private static AbstractRequest join() {
        JoinGroupRequestProtocol range =
                new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[0]);
        return new JoinGroupRequest.Builder(new JoinGroupRequestData()
                        .setGroupId("billing")
                        .setProtocolType("consumer")
                        .setSessionTimeoutMs(60_000)
                        .setRebalanceTimeoutMs(60_000)
                        .setProtocols(new JoinGroupRequestProtocolCollection(
                                List.of(range).iterator())))
                .build((short) 3); // waits for further members
    }

    /** Kafka serves the requests of a connection one after the other, so a consumer need not wait for its last commits. */
    @Test
    void commitsCountThatAMemberSendsBeforeItLeaves() throws IOException {
        try (RawClient other = new RawClient(broker().address())) {
            other.call("createTopics", "{topics:[{name:'orders',partitions:1}]}")
                    .result();
        }
        try (RawKafka client = new RawKafka(broker().address())) {
            JoinGroupResponseData member = ((JoinGroupResponse) client.call(join())).data();
            SyncGroupRequestAssignment assignment = new SyncGroupRequestAssignment()
                    .setMemberId(member.memberId())
                    .setAssignment(new byte[0]);
            client.call(new SyncGroupRequest.Builder(new SyncGroupRequestData()
                            .setGroupId("billing")
                            .setMemberId(member.memberId())
                            .setGenerationId(member.generationId())
                            .setAssignments(List.of(assignment)))
                    .build((short) 2));
            OffsetCommitRequestTopic offsets = new OffsetCommitRequestTopic()
                    .setName("orders")
                    .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(0)));
            AbstractRequest commit = OffsetCommitRequest.Builder.forTopicNames(new OffsetCommitRequestData()
                            .setGroupId("billing")
                            .setMemberId(member.memberId())
                            .setGenerationIdOrMemberEpoch(member.generationId())
                            .setTopics(List.of(offsets)))
                    .build((short) 8);
            List<AbstractRequest> requests = new ArrayList<>(Collections.nCopies(10, commit));
            requests.add(new LeaveGroupRequest.Builder(
                            "billing", List.of(new MemberIdentity().setMemberId(member.memberId())))
                    .build((short) 3));

            List<AbstractResponse> responses = client.call(requests);

            assertThat(responses)
                    .allSatisfy(response -> assertThat(response.errorCounts()).containsOnlyKeys(Errors.NONE));
        }
    }

    @Test
    void manyAnswersComeInOrderAfterOneThatTakesLong() throws IOException {
        List<AbstractRequest> requests = new ArrayList<>(List.of(join()));
        requests.addAll(Collections.nCopies(100, new ApiVersionsRequest.Builder().build()));

        try (RawKafka client = new RawKafka(broker().address())) {
            List<AbstractResponse> responses = client.call(requests);

            assertThat(((JoinGroupResponse) responses.get(0)).error()).isEqualTo(Errors.NONE);
            assertThat(responses).hasSize(101);
        }
    }
}
