package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.transaction.ProducerIdAndEpoch;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.broker.transaction.TransactionalOffsets;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.TxnOffsetCommitRequest;
import io.minikafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.minikafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.minikafka.wire.message.TxnOffsetCommitResponse;
import io.minikafka.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.minikafka.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** TxnOffsetCommit: offsets of a group that count when a transaction is committed. */
record TxnOffsetCommitApi(TransactionalOffsets offsets, TopicRegistry topics) {
    /** From this version on the offsets of a group enter the transaction by themselves. */
    private static final int TRANSACTION_V2 = 5;

    /** From this version on topics have ids instead of names. */
    private static final int TOPIC_IDS = 6;

    /** From this version on a member of a group that does not exist gets GROUP_ID_NOT_FOUND. */
    private static final int GROUP_NOT_FOUND = 6;

    void addTo(KafkaHandlers handlers) {
        handlers.add(TxnOffsetCommitRequest.API, this::commit, (request, call, failure) -> {
            short code = call.code(failure.code());
            return committed(request, topic -> code);
        });
    }

    private void commit(TxnOffsetCommitRequest request, KafkaCall<TxnOffsetCommitResponse> call) {
        boolean byId = call.version() >= TOPIC_IDS;
        List<OffsetCommit.Partition> partitions = new ArrayList<>();
        Set<TxnOffsetCommitRequestTopic> unknown = new HashSet<>();
        for (TxnOffsetCommitRequestTopic topic : request.topics) {
            Optional<String> name = byId ? topics.topicName(topic.topicId) : Optional.of(topic.name);
            Optional<String> id = byId ? Optional.of(TopicIds.text(topic.topicId)) : Optional.empty();
            name.ifPresentOrElse(
                    known -> topic.partitions.forEach(partition -> partitions.add(partition(known, id, partition))),
                    () -> unknown.add(topic));
        }
        TransactionSender sender = new TransactionSender(
                request.transactionalId,
                new ProducerIdAndEpoch(request.producerId, request.producerEpoch),
                call.version() < TRANSACTION_V2 ? TransactionVersion.V1 : TransactionVersion.V2);
        OffsetCommit.Request commit = new OffsetCommit.Request(
                request.groupId,
                request.memberId,
                request.generationIdOrMemberEpoch,
                Optional.ofNullable(request.groupInstanceId),
                partitions);
        ErrorCode withoutGroup =
                call.version() >= GROUP_NOT_FOUND ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.ILLEGAL_GENERATION;
        call.replyWith(offsets.commit(call.client().access(), sender, commit, Optional.of(withoutGroup)), result -> {
            Iterator<OffsetCommit.Committed> next = result.partitions.iterator();
            return committed(
                    request,
                    topic -> unknown.contains(topic)
                            ? call.code(ErrorCode.UNKNOWN_TOPIC_ID)
                            : call.code(next.next().error));
        });
    }

    private static OffsetCommit.Partition partition(
            String topic, Optional<String> topicId, TxnOffsetCommitRequestPartition partition) {
        return new OffsetCommit.Partition(
                new TopicPartition(topic, partition.partitionIndex),
                topicId,
                partition.committedOffset,
                partition.committedLeaderEpoch,
                partition.committedMetadata == null ? "" : partition.committedMetadata);
    }

    /** @param code is called with the topic of each partition, in the order of the request */
    private static TxnOffsetCommitResponse committed(
            TxnOffsetCommitRequest request, Function<TxnOffsetCommitRequestTopic, Short> code) {
        return new TxnOffsetCommitResponse(each(request.topics, TxnOffsetCommitResponseTopic::new, (topic, element) -> {
            element.name = topic.name;
            element.topicId = topic.topicId;
            element.partitions = each(topic.partitions, TxnOffsetCommitResponsePartition::new, (partition, outcome) -> {
                outcome.partitionIndex = partition.partitionIndex;
                outcome.errorCode = code.apply(topic);
            });
        }));
    }
}
