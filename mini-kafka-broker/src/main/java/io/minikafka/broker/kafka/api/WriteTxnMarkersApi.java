package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AbortTransaction;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.WriteTxnMarkersRequest;
import io.minikafka.wire.message.WriteTxnMarkersResponse;
import io.minikafka.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.minikafka.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.minikafka.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * WriteTxnMarkers, as {@code kafka-transactions.sh abort} sends it. Apache Kafka writes the marker into the named partition
 * alone. Here the transaction ends in all of its partitions, so that it has one outcome.
 */
record WriteTxnMarkersApi(TransactionEntry coordinators, TopicRegistry topics) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(
                WriteTxnMarkersRequest.API,
                this::abort,
                (request, call, failure) -> written(request, call.code(failure.code())));
    }

    private void abort(WriteTxnMarkersRequest request, KafkaCall<WriteTxnMarkersResponse> call) {
        AbortTransaction.Hanging asked = hanging(request);
        Access access = call.client().access();
        int count = topics.partitionCount(
                access.ofCluster(AclOperation.ALTER), AclOperation.ALTER, asked.partition.topic());
        int index = asked.partition.partition();
        if (index < 0 || index >= count) {
            throw new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "there is no partition " + asked.partition);
        }
        topics.find(access.ofCluster(AclOperation.ALTER), AclOperation.ALTER, asked.partition.topic(), index)
                .ifPresent(Partition::requireNotMirrored); // a producer of ours may have the same id
        AbortTransaction.Request abort = AbortTransaction.Request.of(asked);
        CompletableFuture<Boolean> byCoordinator = coordinators.abort(access, asked.producerId);
        byCoordinator.whenComplete((known, failure) -> {
            if (failure == null && !known) {
                call.client().onLoop(() -> abortHanging(abort, request, call));
            } else {
                CompletableFuture<AbortTransaction.Result> outcome =
                        byCoordinator.thenApply(done -> new AbortTransaction.Result());
                call.exchange()
                        .replyWith(call.dispatcher()
                                .audited(access, abort.method().wireName(), abort, outcome)
                                .thenApply(aborted -> written(request, KafkaErrors.NONE)));
            }
        });
    }

    /** The dispatcher has returned, and would not catch a refusal. */
    private static void abortHanging(
            AbortTransaction.Request abort, WriteTxnMarkersRequest request, KafkaCall<WriteTxnMarkersResponse> call) {
        try {
            call.ask(ApiMethod.ABORT_TRANSACTION, abort, aborted -> written(request, KafkaErrors.NONE));
        } catch (BrokerException e) {
            call.fail(e);
        }
    }

    private static AbortTransaction.Hanging hanging(WriteTxnMarkersRequest request) {
        List<AbortTransaction.Hanging> aborts = request.markers.stream()
                .filter(marker -> !marker.transactionResult)
                .flatMap(marker -> marker.topics.stream()
                        .flatMap(topic -> Arrays.stream(topic.partitionIndexes)
                                .mapToObj(index -> new AbortTransaction.Hanging(
                                        new TopicPartition(topic.name, index), marker.producerId))))
                .toList();
        if (request.markers.size() != 1 || aborts.size() != 1) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    request.markers.size() + " markers, and " + aborts.size()
                            + " partitions to abort in them; allowed: 1 to abort 1 partition");
        }
        return aborts.get(0);
    }

    private static WriteTxnMarkersResponse written(WriteTxnMarkersRequest request, short code) {
        return new WriteTxnMarkersResponse(each(request.markers, WritableTxnMarkerResult::new, (marker, result) -> {
            result.producerId = marker.producerId;
            result.topics = each(marker.topics, WritableTxnMarkerTopicResult::new, (asked, topic) -> {
                topic.name = asked.name;
                topic.partitions =
                        each(asked.partitionIndexes, WritableTxnMarkerPartitionResult::new, (index, partition) -> {
                            partition.partitionIndex = index;
                            partition.errorCode = code;
                        });
            });
        }));
    }
}
