package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.byTopic;
import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DeleteOffsets;
import io.minikafka.common.api.Lists;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.wire.message.OffsetCommitRequest;
import io.minikafka.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.minikafka.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.minikafka.wire.message.OffsetCommitResponse;
import io.minikafka.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.minikafka.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.minikafka.wire.message.OffsetDeleteRequest;
import io.minikafka.wire.message.OffsetDeleteResponse;
import io.minikafka.wire.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.minikafka.wire.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** OffsetCommit and OffsetDelete. */
record OffsetCommitApi(GroupCoordinator groups, TopicRegistry topics) {
    /** From this version on topics have ids instead of names. */
    private static final int TOPIC_IDS = 10;

    /** From this version on a member of a group that does not exist gets GROUP_ID_NOT_FOUND. */
    private static final int GROUP_NOT_FOUND = 9;

    void addTo(KafkaHandlers handlers) {
        handlers.add(
                OffsetCommitRequest.API,
                this::commit,
                (request, call, failure) -> committed(request, topic -> call.code(failure.code())));
        handlers.add(OffsetDeleteRequest.API, this::delete);
    }

    private void commit(OffsetCommitRequest request, KafkaCall<OffsetCommitResponse> call) {
        Set<OffsetCommitRequestTopic> unknown = new HashSet<>();
        List<OffsetCommit.Partition> partitions = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics) {
            boolean byId = call.version() >= TOPIC_IDS;
            Optional<String> name = byId ? topics.topicName(topic.topicId) : Optional.of(topic.name);
            Optional<String> id = byId ? Optional.of(TopicIds.text(topic.topicId)) : Optional.empty();
            if (name.isEmpty()) {
                unknown.add(topic);
                continue;
            }
            for (OffsetCommitRequestPartition partition : topic.partitions) {
                partitions.add(new OffsetCommit.Partition(
                        new TopicPartition(name.get(), partition.partitionIndex),
                        id,
                        partition.committedOffset,
                        partition.committedLeaderEpoch,
                        partition.committedMetadata == null ? "" : partition.committedMetadata));
            }
        }
        OffsetCommit.Request commit = new OffsetCommit.Request(
                request.groupId,
                request.memberId,
                request.generationIdOrMemberEpoch,
                Optional.ofNullable(request.groupInstanceId),
                partitions);
        ErrorCode withoutGroup =
                call.version() >= GROUP_NOT_FOUND ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.ILLEGAL_GENERATION;
        Runnable appended = call.exchange().earlyRelease();
        call.replyWith(groups.commit(call.client().access(), commit, Optional.of(withoutGroup), appended), result -> {
            Iterator<OffsetCommit.Committed> next = result.partitions.iterator();
            return committed(
                    request,
                    topic -> unknown.contains(topic)
                            ? call.code(ErrorCode.UNKNOWN_TOPIC_ID)
                            : call.code(next.next().error));
        });
    }

    private static OffsetCommitResponse committed(
            OffsetCommitRequest request, Function<OffsetCommitRequestTopic, Short> code) {
        return new OffsetCommitResponse(each(request.topics, OffsetCommitResponseTopic::new, (topic, element) -> {
            element.name = topic.name;
            element.topicId = topic.topicId;
            element.partitions = each(topic.partitions, OffsetCommitResponsePartition::new, (partition, outcome) -> {
                outcome.partitionIndex = partition.partitionIndex;
                outcome.errorCode = code.apply(topic);
            });
        }));
    }

    private void delete(OffsetDeleteRequest request, KafkaCall<OffsetDeleteResponse> call) {
        List<TopicPartition> partitions = request.topics.stream()
                .flatMap(topic -> topic.partitions.stream()
                        .map(partition -> new TopicPartition(topic.name, partition.partitionIndex)))
                .toList();
        Access access = call.client().access();
        CompletableFuture<OffsetCommit.Result> outcome =
                groups.deleteOffsets(access, new DeleteOffsets.Request(request.groupId, false, partitions));
        call.replyWith(
                call.dispatcher().audited(access, "deleteOffsets", shown(request.groupId, partitions), outcome),
                result -> new OffsetDeleteResponse(each(
                        byTopic(result.partitions, deleted -> deleted.partition),
                        OffsetDeleteResponseTopic::new,
                        (name, outcomes, topic) -> {
                            topic.name = name;
                            topic.partitions = each(outcomes, OffsetDeleteResponsePartition::new, (deleted, one) -> {
                                one.partitionIndex = deleted.partition.partition();
                                one.errorCode = call.code(deleted.error);
                            });
                        })));
    }

    private static Json.Writer shown(String groupId, List<TopicPartition> partitions) {
        return Json.objectOf(out -> {
            out.writeStringField("groupId", groupId);
            Lists.writePartitions(out, "partitions", partitions);
        });
    }
}
