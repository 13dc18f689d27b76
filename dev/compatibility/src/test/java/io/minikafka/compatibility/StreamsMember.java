package io.minikafka.compatibility;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.apache.kafka.streams.processor.TaskId;

/** A member of a streams group that sends each heartbeat on demand, and reports the tasks that it was last given. */
final class StreamsMember {
    private final WireQuestions wire;
    private final StreamsGroupHeartbeatRequestData join;
    private StreamsGroupHeartbeatResponseData last = new StreamsGroupHeartbeatResponseData();
    private List<TaskIds> active = List.of();
    private List<TaskIds> standby = List.of();

    StreamsMember(WireQuestions wire, String group, String id, Subtopology... topology) {
        this.wire = wire;
        this.join = new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setProcessId("process-" + id)
                .setRebalanceTimeoutMs(60_000)
                .setClientTags(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(topology)));
    }

    static Subtopology reading(String id, String... topics) {
        return new Subtopology().setSubtopologyId(id).setSourceTopics(List.of(topics));
    }

    static List<TopicInfo> internal(String topic, int partitions) {
        return List.of(new TopicInfo().setName(topic).setPartitions(partitions));
    }

    /** Joins, or stays in the group. */
    Errors heartbeat() throws IOException {
        return heartbeat(request -> {});
    }

    Errors heartbeat(Consumer<StreamsGroupHeartbeatRequestData> change) throws IOException {
        StreamsGroupHeartbeatRequestData request = epoch() == 0
                ? join.duplicate()
                : new StreamsGroupHeartbeatRequestData()
                        .setGroupId(group())
                        .setMemberId(id())
                        .setMemberEpoch(epoch());
        change.accept(request.setActiveTasks(active)
                .setStandbyTasks(standby)
                .setWarmupTasks(List.of())
                .setEndpointInformationEpoch(-1));
        var response =
                (StreamsGroupHeartbeatResponseData) wire.send(new StreamsGroupHeartbeatRequest.Builder(request).build())
                        .data();
        if (response.errorCode() == 0) {
            last = response;
        }
        if (response.activeTasks() != null) {
            active = reported(response.activeTasks());
            standby = reported(response.standbyTasks());
        }
        return Errors.forCode(response.errorCode());
    }

    Errors leave() throws IOException {
        return heartbeat(request -> request.setMemberEpoch(-1));
    }

    private static List<TaskIds> reported(List<StreamsGroupHeartbeatResponseData.TaskIds> given) {
        return given.stream()
                .map(tasks ->
                        new TaskIds().setSubtopologyId(tasks.subtopologyId()).setPartitions(tasks.partitions()))
                .toList();
    }

    String group() {
        return join.groupId();
    }

    String id() {
        return join.memberId();
    }

    int epoch() {
        return last.memberEpoch();
    }

    /** The last response without an error. */
    StreamsGroupHeartbeatResponseData last() {
        return last;
    }

    List<Status> status() {
        return last.status().stream()
                .map(status -> Status.fromCode(status.statusCode()))
                .toList();
    }

    List<TaskId> active() {
        return ids(active);
    }

    List<TaskId> standby() {
        return ids(standby);
    }

    private static List<TaskId> ids(List<TaskIds> lists) {
        return lists.stream()
                .flatMap(tasks -> tasks.partitions().stream()
                        .map(partition -> new TaskId(Integer.parseInt(tasks.subtopologyId()), partition)))
                .sorted()
                .toList();
    }
}
