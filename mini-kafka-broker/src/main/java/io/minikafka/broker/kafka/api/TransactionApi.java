package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.transaction.ProducerIdAndEpoch;
import io.minikafka.broker.transaction.TransactionCoordinator;
import io.minikafka.broker.transaction.TransactionPartition;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.AddOffsetsToTxnRequest;
import io.minikafka.wire.message.AddOffsetsToTxnResponse;
import io.minikafka.wire.message.AddPartitionsToTxnRequest;
import io.minikafka.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.minikafka.wire.message.AddPartitionsToTxnResponse;
import io.minikafka.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.minikafka.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import io.minikafka.wire.message.EndTxnRequest;
import io.minikafka.wire.message.EndTxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/**
 * AddPartitionsToTxn, AddOffsetsToTxn and EndTxn: the steps of a producer's transaction. Clients with the second protocol need
 * only the last one.
 */
record TransactionApi(TransactionCoordinator coordinator, TopicRegistry topics) {
    /** From this version on a producer gets another epoch for its next transaction. */
    private static final int TRANSACTION_V2 = 5;

    void addTo(KafkaHandlers handlers) {
        handlers.add(
                AddPartitionsToTxnRequest.API,
                (request, call) -> call.run(call.cost(), () -> addPartitions(request, call)),
                (request, call, failure) -> {
                    int code = call.code(failure.code());
                    return added(request, (topic, partition) -> code);
                });
        handlers.add(AddOffsetsToTxnRequest.API, this::addOffsets);
        handlers.add(EndTxnRequest.API, this::end);
    }

    private static TransactionSender sender(
            String transactionalId, long producerId, short producerEpoch, TransactionVersion version) {
        return new TransactionSender(transactionalId, new ProducerIdAndEpoch(producerId, producerEpoch), version);
    }

    /** Adds all partitions, or none if a topic is unknown or refused. */
    private void addPartitions(AddPartitionsToTxnRequest request, KafkaCall<AddPartitionsToTxnResponse> call) {
        Access access = call.client().access();
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.v3AndBelowTransactionalId);
        List<TransactionPartition> partitions = new ArrayList<>();
        int asked = 0;
        for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics) {
            for (int index : topic.partitions) {
                asked++;
                find(access, topic.name, index).ifPresent(partitions::add);
            }
        }
        if (partitions.size() < asked) {
            call.reply(added(
                    request,
                    (topic, index) -> call.code(
                            !access.allows(AclOperation.WRITE, ResourceType.TOPIC, topic)
                                    ? ErrorCode.TOPIC_AUTHORIZATION_FAILED
                                    : find(access, topic, index).isEmpty()
                                            ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                                            : ErrorCode.OPERATION_NOT_ATTEMPTED)));
            return;
        }
        TransactionSender sender = sender(
                request.v3AndBelowTransactionalId,
                request.v3AndBelowProducerId,
                request.v3AndBelowProducerEpoch,
                TransactionVersion.V1);
        call.replyWith(
                coordinator.join(access, sender, partitions),
                joined -> added(request, (topic, partition) -> KafkaErrors.NONE));
    }

    /** The partition, whichever broker leads it. Empty also if the client may not write to it. */
    private Optional<TransactionPartition> find(Access access, String topic, int index) {
        return topics.topicId(topic)
                .filter(id -> access.allows(AclOperation.WRITE, ResourceType.TOPIC, topic))
                .filter(id -> index >= 0 && index < topics.partitionCount(access, AclOperation.WRITE, topic))
                .map(id -> new TransactionPartition(topic, id, index));
    }

    private static AddPartitionsToTxnResponse added(
            AddPartitionsToTxnRequest request, ToIntBiFunction<String, Integer> code) {
        AddPartitionsToTxnResponse answer = new AddPartitionsToTxnResponse();
        answer.resultsByTopicV3AndBelow =
                each(request.v3AndBelowTopics, AddPartitionsToTxnTopicResult::new, (topic, result) -> {
                    result.name = topic.name;
                    result.resultsByPartition =
                            each(topic.partitions, AddPartitionsToTxnPartitionResult::new, (index, partition) -> {
                                partition.partitionIndex = index;
                                partition.partitionErrorCode = (short) code.applyAsInt(topic.name, index);
                            });
                });
        return answer;
    }

    private void addOffsets(AddOffsetsToTxnRequest request, KafkaCall<AddOffsetsToTxnResponse> call) {
        TransactionSender sender =
                sender(request.transactionalId, request.producerId, request.producerEpoch, TransactionVersion.V1);
        call.replyWith(
                coordinator.addOffsets(call.client().access(), sender, request.groupId),
                added -> new AddOffsetsToTxnResponse());
    }

    private void end(EndTxnRequest request, KafkaCall<EndTxnResponse> call) {
        TransactionVersion version = call.version() < TRANSACTION_V2 ? TransactionVersion.V1 : TransactionVersion.V2;
        TransactionSender sender = sender(request.transactionalId, request.producerId, request.producerEpoch, version);
        call.replyWith(coordinator.endTransaction(call.client().access(), sender, request.committed), next -> {
            EndTxnResponse answer = new EndTxnResponse();
            answer.producerId = next.producerId();
            answer.producerEpoch = next.producerEpoch();
            return answer;
        });
    }
}
