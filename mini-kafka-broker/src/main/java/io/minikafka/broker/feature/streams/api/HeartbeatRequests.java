package io.minikafka.broker.feature.streams.api;

import io.minikafka.broker.feature.streams.StreamsHeartbeat;
import io.minikafka.broker.feature.streams.StreamsProcess;
import io.minikafka.broker.feature.streams.core.Endpoint;
import io.minikafka.broker.feature.streams.core.ManagedTopic;
import io.minikafka.broker.feature.streams.core.Subtopology;
import io.minikafka.broker.feature.streams.core.Task;
import io.minikafka.broker.feature.streams.core.TaskRoles;
import io.minikafka.broker.feature.streams.core.Topology;
import io.minikafka.broker.feature.streams.core.TopologyPlan;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.kafka.api.ConsumerGroupApi;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks and translates StreamsGroupHeartbeat requests. Task offsets are ignored, because they only serve warm-up tasks. */
final class HeartbeatRequests {
    private static final int MAX_TAGS = 100;

    private HeartbeatRequests() {}

    static StreamsHeartbeat read(StreamsGroupHeartbeatRequest request, String clientId, String host) {
        ConsumerGroupApi.requireGroupId(request.groupId);
        require(!request.memberId.isBlank(), "MemberId is blank; allowed: an id that the client has chosen");
        int leastEpoch = request.instanceId == null ? MemberHeartbeat.LEAVE : MemberHeartbeat.LEAVE_FOR_RESTART;
        require(
                request.memberEpoch >= leastEpoch,
                "MemberEpoch is " + request.memberEpoch + "; allowed: -1 or more, and -2 with an InstanceId");
        Optional<TaskRoles> tasks = tasks(request);
        if (request.memberEpoch == MemberHeartbeat.JOIN) {
            require(request.topology != null, "Topology is null; allowed: only after the member has joined");
            require(
                    request.rebalanceTimeoutMs >= 0,
                    "RebalanceTimeoutMs is " + request.rebalanceTimeoutMs
                            + "; allowed for a member that joins: 0 or more");
            require(
                    tasks.equals(Optional.of(TaskRoles.NONE)),
                    "the task lists are null or have tasks; allowed for a member that joins: empty lists");
        } else {
            require(request.topology == null, "Topology is set; allowed: only for a member that joins");
        }
        return new StreamsHeartbeat(
                new MemberIdentity(request.memberId, Optional.ofNullable(request.instanceId), clientId, host),
                request.memberEpoch,
                Optional.of(request.rebalanceTimeoutMs).filter(timeoutMs -> timeoutMs >= 0),
                Optional.ofNullable(request.topology).map(HeartbeatRequests::topology),
                process(request),
                tasks,
                request.shutdownApplication);
    }

    private static Optional<TaskRoles> tasks(StreamsGroupHeartbeatRequest request) {
        if (request.activeTasks == null && request.standbyTasks == null && request.warmupTasks == null) {
            return Optional.empty();
        }
        require(
                request.activeTasks != null && request.standbyTasks != null && request.warmupTasks != null,
                "only some task lists are null; allowed: all three, or none");
        require(request.warmupTasks.isEmpty(), "WarmupTasks has tasks; allowed: none, because the broker assigns none");
        return Optional.of(new TaskRoles(tasks(request.activeTasks), tasks(request.standbyTasks)));
    }

    private static Set<Task> tasks(List<TaskIds> lists) {
        long count = lists.stream().mapToLong(list -> list.partitions.length).sum();
        require(
                count <= TopologyPlan.MAX_TASKS,
                "a task list has " + count + " tasks; allowed: at most " + TopologyPlan.MAX_TASKS);
        return lists.stream()
                .flatMap(list ->
                        Arrays.stream(list.partitions).mapToObj(partition -> new Task(list.subtopologyId, partition)))
                .collect(Collectors.toSet());
    }

    private static StreamsProcess.Update process(StreamsGroupHeartbeatRequest request) {
        Optional<List<KeyValue>> tags = Optional.ofNullable(request.clientTags);
        tags.ifPresent(all -> require(
                all.size() <= MAX_TAGS, "ClientTags has " + all.size() + " tags; allowed: at most " + MAX_TAGS));
        for (KeyValue tag : tags.orElse(List.of())) {
            RequestChecks.id("the key of a client tag", tag.key);
            RequestChecks.id("the value of a client tag", tag.value);
        }
        return new StreamsProcess.Update(
                Optional.ofNullable(request.processId).map(id -> name("ProcessId", id)),
                Optional.ofNullable(request.userEndpoint)
                        .map(endpoint -> new Endpoint(name("the host of UserEndpoint", endpoint.host), endpoint.port)),
                Optional.ofNullable(request.rackId).map(rack -> name("RackId", rack)),
                tags.map(HeartbeatRequests::map));
    }

    private static String name(String field, String value) {
        RequestChecks.id(field, value);
        require(!value.isBlank(), field + " is blank; allowed: a name");
        return value;
    }

    private static Map<String, String> map(List<KeyValue> pairs) {
        Map<String, String> map = new TreeMap<>();
        pairs.forEach(pair -> require(
                map.put(pair.key, pair.value) == null, "a client tag or a topic config is given twice; allowed: once"));
        return map;
    }

    /** An index takes two bytes in the request, but stands for a whole name. So the indexes are counted first. */
    private static Topology topology(StreamsGroupHeartbeatRequest.Topology topology) {
        Topology.requireAtMost(
                topology.subtopologies.stream()
                        .flatMap(part -> part.copartitionGroups.stream())
                        .mapToLong(group -> (long) group.sourceTopics.length + group.repartitionSourceTopics.length)
                        .sum(),
                Topology.MAX_TOPICS,
                "topics in copartition groups");
        return new Topology(
                topology.epoch,
                topology.subtopologies.stream()
                        .map(HeartbeatRequests::subtopology)
                        .toList());
    }

    private static Subtopology subtopology(StreamsGroupHeartbeatRequest.Subtopology part) {
        String id = Topology.checkId(part.subtopologyId);
        if (!part.sourceTopicRegex.isEmpty()
                || part.copartitionGroups.stream().anyMatch(group -> group.sourceTopicRegex.length > 0)) {
            throw Topology.invalid("subtopology " + id + " has a pattern as its source; allowed: names of topics");
        }
        List<ManagedTopic> repartitioned = topics(part.repartitionSourceTopics);
        List<String> names = ManagedTopic.names(repartitioned);
        return new Subtopology(
                id,
                part.sourceTopics,
                repartitioned,
                part.repartitionSinkTopics,
                topics(part.stateChangelogTopics),
                part.copartitionGroups.stream()
                        .map(group -> Stream.concat(
                                        at(id, group.sourceTopics, part.sourceTopics),
                                        at(id, group.repartitionSourceTopics, names))
                                .toList())
                        .toList());
    }

    private static Stream<String> at(String subtopology, short[] indexes, List<String> topics) {
        return IntStream.range(0, indexes.length).mapToObj(i -> {
            if (indexes[i] < 0 || indexes[i] >= topics.size()) {
                throw Topology.invalid("a copartition group of subtopology " + subtopology + " has the index "
                        + indexes[i] + "; allowed: that of one of its " + topics.size() + " topics, from 0 on");
            }
            return Topology.checkTopic(topics.get(indexes[i]));
        });
    }

    private static List<ManagedTopic> topics(List<TopicInfo> topics) {
        return topics.stream()
                .map(topic -> new ManagedTopic(
                        topic.name, topic.partitions, topic.replicationFactor, map(topic.topicConfigs)))
                .toList();
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new BrokerException(ErrorCode.KAFKA_INVALID_REQUEST, problem);
        }
    }
}
