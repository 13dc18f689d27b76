package io.minikafka.broker.kafka.api;

import io.minikafka.broker.kafka.KafkaApi;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.transaction.ProducerIdAndEpoch;
import io.minikafka.broker.transaction.TransactionSender;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.broker.transaction.TransactionalOffsets;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.TxnOffsetCommitRequest;
import io.minikafka.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.minikafka.wire.message.TxnOffsetCommitResponse;
import io.minikafka.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.minikafka.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** TxnOffsetCommit: offsets of a group that count when a transaction is committed. */
final class TxnOffsetCommitApi {
    /** From this version on the offsets of a group enter the transaction by themselves. */
    private static final int TRANSACTION_V2 = 5;

    private final TransactionalOffsets offsets;

    TxnOffsetCommitApi(TransactionalOffsets offsets) {
        this.offsets = offsets;
    }

    void addTo(KafkaHandlers handlers) {
        handlers.with(
                KafkaApi.TXN_OFFSET_COMMIT,
                TxnOffsetCommitRequest::new,
                this::commit,
                (request, call, failure) -> {
                    short code = call.code(failure.code());
                    return committed(request, () -> code);
                },
                TxnOffsetCommitResponse::write);
    }

    private void commit(TxnOffsetCommitRequest request, KafkaCall<TxnOffsetCommitResponse> call) {
        List<OffsetCommit.Partition> partitions = request.topics.stream()
                .flatMap(topic -> topic.partitions.stream().map(partition -> partition(topic.name, partition)))
                .toList();
        TransactionSender sender = new TransactionSender(
                request.transactionalId,
                new ProducerIdAndEpoch(request.producerId, request.producerEpoch),
                call.version() < TRANSACTION_V2 ? TransactionVersion.V1 : TransactionVersion.V2);
        OffsetCommit.Request commit = new OffsetCommit.Request(
                request.groupId,
                request.memberId,
                request.generationId,
                Optional.ofNullable(request.groupInstanceId),
                partitions);
        Optional<ErrorCode> withoutGroup = Optional.of(ErrorCode.ILLEGAL_GENERATION);
        call.replyWith(offsets.commit(call.client().access(), sender, commit, withoutGroup), result -> {
            Iterator<OffsetCommit.Committed> next = result.partitions.iterator();
            return committed(request, () -> call.code(next.next().error));
        });
    }

    private static OffsetCommit.Partition partition(String topic, TxnOffsetCommitRequestPartition partition) {
        return new OffsetCommit.Partition(
                new TopicPartition(topic, partition.partitionIndex),
                Optional.empty(),
                partition.committedOffset,
                partition.committedLeaderEpoch,
                partition.committedMetadata == null ? "" : partition.committedMetadata);
    }

    /** @param code of each partition, in the order of the request */
    private static TxnOffsetCommitResponse committed(TxnOffsetCommitRequest request, Supplier<Short> code) {
        TxnOffsetCommitResponse answer = new TxnOffsetCommitResponse();
        answer.topics = request.topics.stream()
                .map(topic -> {
                    TxnOffsetCommitResponseTopic element = new TxnOffsetCommitResponseTopic();
                    element.name = topic.name;
                    element.partitions = topic.partitions.stream()
                            .map(partition -> {
                                TxnOffsetCommitResponsePartition outcome = new TxnOffsetCommitResponsePartition();
                                outcome.partitionIndex = partition.partitionIndex;
                                outcome.errorCode = code.get();
                                return outcome;
                            })
                            .toList();
                    return element;
                })
                .toList();
        return answer;
    }
}
