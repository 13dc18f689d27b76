package io.minikafka.broker.feature.queue.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.feature.queue.group.ShareGroups;
import io.minikafka.broker.feature.queue.group.ShareHeartbeat;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.api.AuthorizedOperations;
import io.minikafka.broker.kafka.api.ConsumerGroupApi;
import io.minikafka.broker.kafka.api.GroupAdminApi;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.ShareGroupDescribeRequest;
import io.minikafka.wire.message.ShareGroupDescribeResponse;
import io.minikafka.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import io.minikafka.wire.message.ShareGroupHeartbeatRequest;
import io.minikafka.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** ShareGroupHeartbeat and ShareGroupDescribe: the members of share groups. */
record ShareGroupApi(GroupCoordinator groups, TopicRegistry topics) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(ShareGroupHeartbeatRequest.API, this::heartbeat);
        handlers.add(ShareGroupDescribeRequest.API, this::describe, ShareGroupApi::notDescribed);
    }

    private void heartbeat(ShareGroupHeartbeatRequest request, KafkaCall<ShareGroupHeartbeatResponse> call) {
        ConsumerGroupApi.requireGroupId(request.groupId);
        ShareHeartbeat heartbeat = new ShareHeartbeat(
                new MemberIdentity(
                        request.memberId,
                        Optional.empty(),
                        call.clientId(),
                        call.client().host()),
                request.memberEpoch,
                Optional.ofNullable(request.subscribedTopicNames));
        call.replyWith(
                new ShareGroups(groups).heartbeat(call.client().access(), request.groupId, heartbeat), this::answer);
    }

    private ShareGroupHeartbeatResponse answer(ConsumerGroupHeartbeat.Result result) {
        ShareGroupHeartbeatResponse answer = new ShareGroupHeartbeatResponse();
        answer.memberId = result.memberId;
        answer.memberEpoch = result.memberEpoch;
        answer.heartbeatIntervalMs = result.heartbeatIntervalMs;
        result.assignment.ifPresent(assigned -> {
            answer.assignment = new ShareGroupHeartbeatResponse.Assignment();
            answer.assignment.topicPartitions = new ArrayList<>();
            ConsumerGroupApi.byTopic(assigned)
                    .forEach((name, partitions) -> topics.topicUuid(name).ifPresent(id -> {
                        var topic = new ShareGroupHeartbeatResponse.TopicPartitions();
                        topic.topicId = id;
                        topic.partitions = partitions;
                        answer.assignment.topicPartitions.add(topic);
                    }));
        });
        return answer;
    }

    private void describe(ShareGroupDescribeRequest request, KafkaCall<ShareGroupDescribeResponse> call) {
        Access access = call.client().access();
        call.replyOffloadedWith(groups.descriptions(access, request.groupIds), described -> {
            Map<String, Optional<ShareGroupDescribeResponse.TopicPartitions>> assigned =
                    new HashMap<>(); // members share them
            ShareGroupDescribeResponse answer = new ShareGroupDescribeResponse();
            answer.groups = described.stream()
                    .map(group -> described(
                            group, call, topic -> assigned.computeIfAbsent(topic, name -> whole(access, name))))
                    .toList();
            if (request.includeAuthorizedOperations) {
                answer.groups.stream()
                        .filter(group -> group.errorCode == KafkaErrors.NONE)
                        .forEach(group ->
                                group.authorizedOperations = AuthorizedOperations.ofGroup(access, group.groupId));
            }
            return answer;
        });
    }

    private static DescribedGroup described(
            GroupDescription group,
            KafkaCall<?> call,
            Function<String, Optional<ShareGroupDescribeResponse.TopicPartitions>> assigned) {
        DescribedGroup answer = new DescribedGroup();
        answer.groupId = group.group().groupId();
        if (group.refusal().isPresent()) {
            return call.setError(answer, group.refusal());
        }
        if (group.group().type() != GroupType.SHARE) {
            answer.setError(
                    call.code(ErrorCode.GROUP_ID_NOT_FOUND), GroupAdminApi.notFound(group.group(), GroupType.SHARE));
            return answer;
        }
        answer.groupState = group.group().state().kafkaName();
        answer.groupEpoch = group.epoch();
        answer.assignmentEpoch = group.epoch();
        answer.assignorName = group.protocol();
        answer.members = new ArrayList<>();
        for (GroupDescription.Member each : group.members()) {
            var member = new ShareGroupDescribeResponse.Member();
            member.memberId = each.identity().memberId();
            member.memberEpoch = each.epoch();
            member.clientId = each.identity().clientId();
            member.clientHost = "/" + each.identity().host();
            member.subscribedTopicNames = List.copyOf(each.subscription().topics());
            member.assignment.topicPartitions = member.subscribedTopicNames.stream()
                    .flatMap(name -> assigned.apply(name).stream())
                    .toList();
            answer.members.add(member);
        }
        return answer;
    }

    /** All partitions of a topic; empty if it does not exist. */
    private Optional<ShareGroupDescribeResponse.TopicPartitions> whole(Access access, String name) {
        return topics.topicUuid(name).map(id -> {
            var topic = new ShareGroupDescribeResponse.TopicPartitions();
            topic.topicId = id;
            topic.topicName = name;
            topic.partitions = IntStream.range(0, topics.partitionCount(access, AclOperation.DESCRIBE, name))
                    .toArray();
            return topic;
        });
    }

    private static ShareGroupDescribeResponse notDescribed(
            ShareGroupDescribeRequest request, KafkaCall<ShareGroupDescribeResponse> call, BrokerException failure) {
        return new ShareGroupDescribeResponse(each(request.groupIds, DescribedGroup::new, (id, group) -> {
            group.groupId = id;
            call.setError(group, failure);
        }));
    }
}
