package io.minikafka.broker.feature.queue.api;

import static io.minikafka.broker.kafka.Messages.byTopic;
import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.api.ConsumerGroupApi;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DeleteShareGroupOffsets;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.OffsetTarget;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.AlterShareGroupOffsetsRequest;
import io.minikafka.wire.message.AlterShareGroupOffsetsResponse;
import io.minikafka.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.minikafka.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.minikafka.wire.message.DeleteShareGroupOffsetsRequest;
import io.minikafka.wire.message.DeleteShareGroupOffsetsResponse;
import io.minikafka.wire.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.minikafka.wire.message.DescribeShareGroupOffsetsRequest;
import io.minikafka.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.minikafka.wire.message.DescribeShareGroupOffsetsResponse;
import io.minikafka.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.minikafka.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.minikafka.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** DescribeShareGroupOffsets, AlterShareGroupOffsets and DeleteShareGroupOffsets, by the handlers of JSON-RPC. */
record ShareOffsetsApi(TopicRegistry topics) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(DescribeShareGroupOffsetsRequest.API, this::describe, ShareOffsetsApi::notDescribed);
        handlers.add(AlterShareGroupOffsetsRequest.API, this::alter);
        handlers.add(DeleteShareGroupOffsetsRequest.API, this::delete);
    }

    private void describe(DescribeShareGroupOffsetsRequest request, KafkaCall<DescribeShareGroupOffsetsResponse> call) {
        Map<String, DescribeShareGroupOffsetsRequestGroup> once = new LinkedHashMap<>();
        request.groups.forEach(group -> once.putIfAbsent(group.groupId, group));
        call.ask(
                ApiMethod.DESCRIBE_QUEUES,
                new DescribeQueues.Request(List.copyOf(once.keySet())),
                result -> new DescribeShareGroupOffsetsResponse(result.groups.stream()
                        .map(group -> described(group, once.get(group.groupId), call))
                        .toList()));
    }

    /** As in Kafka, a group that is no share group has no offsets, and no error. */
    private DescribeShareGroupOffsetsResponseGroup described(
            DescribeQueues.Group group, DescribeShareGroupOffsetsRequestGroup asked, KafkaCall<?> call) {
        var answer = new DescribeShareGroupOffsetsResponseGroup();
        answer.groupId = group.groupId;
        if (group.error.isPresent() && group.error.get().code != ErrorCode.GROUP_ID_NOT_FOUND) {
            return call.setError(answer, group.error);
        }
        Map<TopicPartition, DescribeQueues.Progress> known = new HashMap<>();
        group.partitions.forEach(partition -> known.put(partition.partition, partition.progress));
        answer.topics = new ArrayList<>();
        if (asked.topics == null) {
            ConsumerGroupApi.byTopic(known.keySet())
                    .forEach((name, indexes) -> answer.topics.add(described(name, indexes, known, call)));
        } else {
            asked.topics.forEach(topic -> answer.topics.add(described(topic.topicName, topic.partitions, known, call)));
        }
        return answer;
    }

    private DescribeShareGroupOffsetsResponseTopic described(
            String name, int[] indexes, Map<TopicPartition, DescribeQueues.Progress> known, KafkaCall<?> call) {
        Optional<RpcError> refusal = Optional.empty();
        try {
            call.client().access().require(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
        } catch (BrokerException e) {
            refusal = Optional.of(RpcError.of(e));
        }
        var topic = new DescribeShareGroupOffsetsResponseTopic();
        topic.topicName = name;
        topic.topicId = idOf(name, call);
        topic.partitions = new ArrayList<>();
        for (int index : indexes) {
            DescribeQueues.Progress progress = known.get(new TopicPartition(name, index));
            // As in Kafka, a partition that has never had a record has no start offset. The group's position is stored
            // nevertheless, and is reported while no leader says whether there are records.
            boolean hasBegun =
                    progress != null && progress.startOffset >= 0 && (progress.endOffset > 0 || progress.lagUnknown);
            var partition = new DescribeShareGroupOffsetsResponsePartition();
            partition.partitionIndex = index;
            partition.startOffset = hasBegun ? progress.startOffset : -1;
            partition.leaderEpoch = -1;
            partition.lag = hasBegun && !progress.lagUnknown ? progress.lag : -1;
            call.setError(partition, refusal);
            topic.partitions.add(partition);
        }
        return topic;
    }

    private static DescribeShareGroupOffsetsResponse notDescribed(
            DescribeShareGroupOffsetsRequest request,
            KafkaCall<DescribeShareGroupOffsetsResponse> call,
            BrokerException failure) {
        return new DescribeShareGroupOffsetsResponse(
                each(request.groups, DescribeShareGroupOffsetsResponseGroup::new, (asked, group) -> {
                    group.groupId = asked.groupId;
                    call.setError(group, failure);
                }));
    }

    private void alter(AlterShareGroupOffsetsRequest request, KafkaCall<AlterShareGroupOffsetsResponse> call) {
        List<AlterOffsets.Partition> moves = request.topics.stream()
                .flatMap(topic -> topic.partitions.stream()
                        .map(partition -> new AlterOffsets.Partition(
                                new TopicPartition(topic.topicName, partition.partitionIndex),
                                new OffsetTarget(OffsetTarget.Kind.OFFSET, partition.startOffset))))
                .toList();
        call.ask(ApiMethod.ALTER_OFFSETS, new AlterOffsets.Request(request.groupId, false, moves, true), result -> {
            AlterShareGroupOffsetsResponse answer = new AlterShareGroupOffsetsResponse();
            var movedByTopic = byTopic(result.partitions, moved -> moved.partition);
            answer.responses = each(movedByTopic, AlterShareGroupOffsetsResponseTopic::new, (name, all, topic) -> {
                topic.topicName = name;
                topic.topicId = idOf(name, call);
                topic.partitions = each(all, AlterShareGroupOffsetsResponsePartition::new, (moved, partition) -> {
                    partition.partitionIndex = moved.partition.partition();
                    call.setError(partition, moved.error);
                });
            });
            return answer;
        });
    }

    private void delete(DeleteShareGroupOffsetsRequest request, KafkaCall<DeleteShareGroupOffsetsResponse> call) {
        List<String> names =
                request.topics.stream().map(topic -> topic.topicName).distinct().toList();
        var asked = new DeleteShareGroupOffsets.Request(request.groupId, names);
        call.ask(
                ApiMethod.DELETE_SHARE_GROUP_OFFSETS,
                asked,
                result -> new DeleteShareGroupOffsetsResponse(
                        each(result.topics, DeleteShareGroupOffsetsResponseTopic::new, (outcome, topic) -> {
                            topic.topicName = outcome.name;
                            topic.topicId = idOf(outcome.name, call);
                            call.setError(topic, outcome.error);
                        })));
    }

    /** The id would tell that the topic exists, so only a client that may see the topic gets it. */
    private UUID idOf(String topic, KafkaCall<?> call) {
        return topics.topicUuid(topic)
                .filter(id -> call.client().access().allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic))
                .orElse(WireReader.ZERO_UUID);
    }
}
