package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.ConsumerGroupDescribeRequest;
import io.minikafka.wire.message.ConsumerGroupDescribeResponse;
import io.minikafka.wire.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.minikafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.minikafka.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The group protocol of KIP-848, in which the broker assigns the partitions. */
public record ConsumerGroupApi(GroupCoordinator groups, TopicRegistry topics, boolean isEnabled) {
    /** From this version of a heartbeat on, a member chooses its id before it joins (KIP-1082). */
    private static final int OWN_MEMBER_IDS = 1;

    void addTo(KafkaHandlers handlers) {
        handlers.add(ConsumerGroupHeartbeatRequest.API, this::heartbeat, this::refused);
        handlers.add(ConsumerGroupDescribeRequest.API, this::describe, ConsumerGroupApi::notDescribed);
    }

    private void requireEnabled() {
        if (!isEnabled) {
            throw new BrokerException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "group.coordinator.rebalance.protocols of the broker does not contain consumer");
        }
    }

    private void heartbeat(ConsumerGroupHeartbeatRequest request, KafkaCall<ConsumerGroupHeartbeatResponse> call) {
        requireEnabled();
        if (request.memberId.isBlank() && (call.version() >= OWN_MEMBER_IDS || request.memberEpoch != 0)) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "MemberId is blank; allowed only for a member that joins with version 0");
        }
        requireGroupId(request.groupId);
        MemberIdentity member = new MemberIdentity(
                request.memberId,
                Optional.ofNullable(request.instanceId),
                call.clientId(),
                call.client().host());
        MemberHeartbeat.Subscription subscription = new MemberHeartbeat.Subscription(
                Optional.ofNullable(request.subscribedTopicNames),
                Optional.ofNullable(request.subscribedTopicRegex),
                Optional.ofNullable(request.serverAssignor),
                request.rebalanceTimeoutMs < 0 ? Optional.empty() : Optional.of(request.rebalanceTimeoutMs),
                Optional.empty());
        MemberHeartbeat heartbeat =
                MemberHeartbeat.ofKafka(member, request.memberEpoch, subscription, owned(request.topicPartitions));
        Runnable serving =
                () -> call.replyWith(groups.heartbeat(request.groupId, heartbeat, call.client()), this::answer);
        if (request.subscribedTopicRegex == null || request.subscribedTopicRegex.isEmpty()) {
            serving.run();
        } else {
            call.run(Cost.LONG, () -> {
                groups.prepareSubscription(call.client().access(), request.groupId, request.subscribedTopicRegex);
                serving.run();
            });
        }
    }

    /** The two heartbeats differ in this error from the requests of classic members, which get INVALID_GROUP_ID. */
    public static void requireGroupId(String groupId) {
        if (groupId.isEmpty()) {
            throw new BrokerException(ErrorCode.KAFKA_INVALID_REQUEST, "GroupId can't be empty.");
        }
    }

    /** Partitions of topics that are gone are left out: nobody can own them. */
    private Optional<Set<TopicPartition>> owned(List<ConsumerGroupHeartbeatRequest.TopicPartitions> owned) {
        if (owned == null) {
            return Optional.empty();
        }
        Set<TopicPartition> partitions = new HashSet<>();
        for (ConsumerGroupHeartbeatRequest.TopicPartitions topic : owned) {
            topics.topicName(topic.topicId).ifPresent(name -> {
                for (int partition : topic.partitions) {
                    partitions.add(new TopicPartition(name, partition));
                }
            });
        }
        return Optional.of(partitions);
    }

    private ConsumerGroupHeartbeatResponse answer(ConsumerGroupHeartbeat.Result result) {
        ConsumerGroupHeartbeatResponse answer = new ConsumerGroupHeartbeatResponse();
        answer.memberId = result.memberId;
        answer.memberEpoch = result.memberEpoch;
        answer.heartbeatIntervalMs = result.heartbeatIntervalMs;
        result.assignment.ifPresent(assigned -> {
            answer.assignment = new ConsumerGroupHeartbeatResponse.Assignment();
            answer.assignment.topicPartitions = new ArrayList<>();
            byTopic(assigned)
                    .forEach((name, partitions) -> topics.topicUuid(name).ifPresent(id -> {
                        var topic = new ConsumerGroupHeartbeatResponse.TopicPartitions();
                        topic.topicId = id;
                        topic.partitions = partitions;
                        answer.assignment.topicPartitions.add(topic);
                    }));
        });
        return answer;
    }

    public static Map<String, int[]> byTopic(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), ConsumerGroupApi::numbers)));
    }

    private static int[] numbers(List<TopicPartition> partitions) {
        return partitions.stream().mapToInt(TopicPartition::partition).sorted().toArray();
    }

    private ConsumerGroupHeartbeatResponse refused(
            ConsumerGroupHeartbeatRequest request,
            KafkaCall<ConsumerGroupHeartbeatResponse> call,
            BrokerException failure) {
        ConsumerGroupHeartbeatResponse answer = new ConsumerGroupHeartbeatResponse();
        answer.errorCode = call.code(failure.code());
        // Kafka sends no message for a disabled protocol: the client has its own, which names the way out.
        answer.errorMessage = isEnabled ? failure.getMessage() : null;
        return answer;
    }

    private void describe(ConsumerGroupDescribeRequest request, KafkaCall<ConsumerGroupDescribeResponse> call) {
        requireEnabled();
        call.replyOffloadedWith(
                groups.descriptions(call.client().access(), request.groupIds),
                described -> new ConsumerGroupDescribeResponse(each(described, DescribedGroup::new, (group, part) -> {
                    describe(group, part, call);
                    if (request.includeAuthorizedOperations && part.errorCode == KafkaErrors.NONE) {
                        part.authorizedOperations =
                                AuthorizedOperations.ofGroup(call.client().access(), part.groupId);
                    }
                })));
    }

    private void describe(GroupDescription group, DescribedGroup answer, KafkaCall<?> call) {
        answer.groupId = group.group().groupId();
        if (group.refusal().isPresent()) {
            call.setError(answer, group.refusal());
        } else if (group.group().state() == GroupState.DEAD || group.group().type() != GroupType.CONSUMER) {
            answer.errorCode = call.code(ErrorCode.GROUP_ID_NOT_FOUND);
            answer.errorMessage = GroupAdminApi.notFound(group.group(), GroupType.CONSUMER);
        } else {
            answer.groupState = group.group().state().kafkaName();
            answer.groupEpoch = group.epoch();
            answer.assignmentEpoch = group.epoch();
            answer.assignorName = group.protocol();
            answer.members = group.members().stream()
                    .map(member -> describe(member, group.epoch()))
                    .toList();
        }
    }

    /** A member keeps its epoch while others move. Tools expect the group's epoch of all that need not move. */
    private ConsumerGroupDescribeResponse.Member describe(GroupDescription.Member member, int groupEpoch) {
        var answer = new ConsumerGroupDescribeResponse.Member();
        answer.memberId = member.identity().memberId();
        answer.instanceId = member.identity().instanceId().orElse(null);
        answer.memberEpoch = member.assigned().equals(member.target()) ? groupEpoch : member.epoch();
        answer.clientId = member.identity().clientId();
        answer.clientHost = "/" + member.identity().host();
        answer.subscribedTopicNames = List.copyOf(member.subscription().topics());
        answer.subscribedTopicRegex = member.subscription().regex().orElse("");
        answer.assignment = assignment(member.assigned());
        answer.targetAssignment = assignment(member.target());
        answer.memberType = (byte) (member.protocol() == GroupType.CONSUMER ? 1 : 0);
        return answer;
    }

    private ConsumerGroupDescribeResponse.Assignment assignment(Collection<TopicPartition> assigned) {
        var assignment = new ConsumerGroupDescribeResponse.Assignment();
        assignment.topicPartitions = each(
                byTopic(assigned), ConsumerGroupDescribeResponse.TopicPartitions::new, (name, partitions, topic) -> {
                    topic.topicId = topics.topicUuid(name).orElse(WireReader.ZERO_UUID);
                    topic.topicName = name;
                    topic.partitions = partitions;
                });
        return assignment;
    }

    private static ConsumerGroupDescribeResponse notDescribed(
            ConsumerGroupDescribeRequest request,
            KafkaCall<ConsumerGroupDescribeResponse> call,
            BrokerException failure) {
        return new ConsumerGroupDescribeResponse(each(request.groupIds, DescribedGroup::new, (id, group) -> {
            group.groupId = id;
            call.setError(group, failure);
        }));
    }
}
