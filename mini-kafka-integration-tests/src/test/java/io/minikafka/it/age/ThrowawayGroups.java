package io.minikafka.it.age;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;

/** Uses a group of each kind once, on one topic. */
record ThrowawayGroups(Calls calls, String topic) {
    /** The last version of JoinGroup in which a member gets its id and joins in one request. */
    private static final short JOIN_VERSION = 3;

    void commit(String groupId, long offset) {
        calls.call(
                calls.coordinatorOf(groupId),
                "offsetCommit",
                "{groupId:'%s',partitions:[{topic:'%s',partition:0,offset:%d}]}".formatted(groupId, topic, offset));
    }

    void consumer(String groupId) {
        String memberId = join(groupId, 45_000);
        calls.call(
                calls.coordinatorOf(groupId),
                "consumerGroupHeartbeat",
                "{groupId:'%s',memberId:'%s',memberEpoch:-1}".formatted(groupId, memberId));
    }

    /** Its member never leaves, so its session expires. */
    void crashedConsumer(String groupId, int sessionMs) {
        join(groupId, sessionMs);
    }

    private String join(String groupId, int sessionMs) {
        return calls.call(
                        calls.coordinatorOf(groupId),
                        "consumerGroupHeartbeat",
                        "{groupId:'%s',memberEpoch:0,clientId:'%s',subscribedTopics:['%s'],rebalanceTimeoutMs:60000,sessionTimeoutMs:%d,owned:[]}"
                                .formatted(groupId, groupId, topic, sessionMs))
                .get("memberId")
                .asText();
    }

    void classic(String groupId) {
        IntSupplier coordinator = calls.coordinatorOf(groupId);
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setProtocolType("connect")
                .setSessionTimeoutMs(45_000)
                .setRebalanceTimeoutMs(1_000);
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("any")
                        .setMetadata(new byte[100]));
        JoinGroupResponseData joined =
                (JoinGroupResponseData) calls.call(coordinator, new JoinGroupRequest(join, JOIN_VERSION))
                        .data();
        SyncGroupRequestData sync = new SyncGroupRequestData()
                .setGroupId(groupId)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId());
        calls.call(coordinator, new SyncGroupRequest(sync, (short) 2));
        calls.call(
                coordinator,
                new LeaveGroupRequest.Builder(
                                groupId,
                                List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId(joined.memberId())))
                        .build());
        commit(groupId, 1);
    }

    /** A member takes a record, and accepts it. */
    void share(String groupId) {
        calls.call("alterConfigs", "{groups:[{name:'" + groupId + "',set:{'share.auto.offset.reset':'earliest'}}]}");
        String heartbeat = "{groupId:'%s',memberId:'%s-worker',memberEpoch:%d,subscribedTopics:['%s']}";
        calls.call(
                calls.coordinatorOf(groupId), "shareGroupHeartbeat", heartbeat.formatted(groupId, groupId, 0, topic));
        work(groupId, "accept");
        calls.call(
                calls.coordinatorOf(groupId), "shareGroupHeartbeat", heartbeat.formatted(groupId, groupId, -1, topic));
    }

    /** Receives one record, and acknowledges it in this way. */
    void work(String groupId, String how) {
        Calls.eventually().untilAsserted(() -> {
            JsonNode records = calls.call(
                            "receive",
                            "{group:'%s',topics:['%s'],maxRecords:1,maxWaitMs:1000,format:'json'}"
                                    .formatted(groupId, topic))
                    .get("records");
            assertThat(records).as("the records of %s", groupId).isNotEmpty();
            calls.call("acknowledge", "{group:'%s',%s:[%s]}".formatted(groupId, how, records.at("/0/receipt")));
        });
    }

    /** The broker creates the topic {@code GROUP-changelog} for it. */
    void streams(String groupId) {
        Subtopology counting = new Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of(topic))
                .setStateChangelogTopics(List.of(new TopicInfo().setName(groupId + "-changelog")));
        StreamsGroupHeartbeatRequestData member = new StreamsGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(groupId + "-thread")
                .setProcessId(groupId + "-process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(counting)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        Calls.eventually().untilAsserted(() -> {
            StreamsGroupHeartbeatResponseData response = heartbeat(member);
            member.setTopology(null).setMemberEpoch(response.memberEpoch());
            assertThat(response.activeTasks()).as("the tasks of %s", groupId).isNotEmpty();
        });
        heartbeat(member.setMemberEpoch(-1));
        commit(groupId, 1);
    }

    private StreamsGroupHeartbeatResponseData heartbeat(StreamsGroupHeartbeatRequestData member) {
        return (StreamsGroupHeartbeatResponseData)
                calls.call(calls.coordinatorOf(member.groupId()), new StreamsGroupHeartbeatRequest(member, (short) 0))
                        .data();
    }
}
