package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.byTopic;
import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.DeleteRecordsRequest;
import io.minikafka.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.minikafka.wire.message.DeleteRecordsResponse;
import io.minikafka.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.minikafka.wire.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * DeleteRecords. As in Kafka, it refuses topics that are only compacted: they often have the only copy of a table, and user
 * interfaces offer to empty any topic. The method {@code deleteRecords} of JSON-RPC deletes their records, too.
 */
record DeleteRecordsApi(ConfigViews configs) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(
                DeleteRecordsRequest.API,
                (request, call) -> call.run(call.cost(), () -> deleteRecords(request, call)),
                (request, call, failure) -> answer(Elements.refused(partitions(request), failure), List.of(), call));
    }

    private void deleteRecords(DeleteRecordsRequest request, KafkaCall<DeleteRecordsResponse> call) {
        Elements<DeleteRecords.Partition, DeleteRecords.Partition> partitions = new Elements<>(
                partitions(request), asked -> checkPolicy(call.client().access(), asked));
        call.ask(
                ApiMethod.DELETE_RECORDS,
                new DeleteRecords.Request(partitions.accepted()),
                result -> answer(partitions, result.partitions, call));
    }

    /** As in Kafka, the last offset counts if the request names a partition several times. */
    private static List<DeleteRecords.Partition> partitions(DeleteRecordsRequest request) {
        Map<TopicPartition, DeleteRecords.Partition> partitions = new LinkedHashMap<>();
        for (DeleteRecordsTopic topic : request.topics) {
            topic.partitions.forEach(partition -> {
                TopicPartition id = new TopicPartition(topic.name, partition.partitionIndex);
                partitions.put(id, new DeleteRecords.Partition(id, partition.offset));
            });
        }
        return List.copyOf(partitions.values());
    }

    /** Leaves partitions that are unknown or forbidden to the handler, which has other errors for them. */
    private DeleteRecords.Partition checkPolicy(Access access, DeleteRecords.Partition asked) {
        String topic = asked.partition.topic();
        if (configs.isOnlyCompacted(access, asked.partition)) {
            TopicNames.checkNotInternal(topic, "delete records of");
            throw BrokerException.ofElement(
                    ErrorCode.POLICY_VIOLATION,
                    "topic " + topic + " has the cleanup.policy compact; allowed: a policy with delete");
        }
        return asked;
    }

    private static DeleteRecordsResponse answer(
            Elements<DeleteRecords.Partition, DeleteRecords.Partition> partitions,
            List<DeleteRecords.Deleted> results,
            KafkaCall<?> call) {
        List<DeleteRecords.Deleted> all = partitions.answers(
                results,
                (asked, refusal) -> new DeleteRecords.Deleted(asked.partition, -1, Optional.of(refusal)),
                (asked, deleted) -> deleted);
        return new DeleteRecordsResponse(each(
                byTopic(all, deleted -> deleted.partition), DeleteRecordsTopicResult::new, (name, outcomes, topic) -> {
                    topic.name = name;
                    topic.partitions = each(outcomes, DeleteRecordsPartitionResult::new, (deleted, one) -> {
                        one.partitionIndex = deleted.partition.partition();
                        one.lowWatermark = deleted.logStartOffset;
                        one.errorCode = call.code(deleted.error);
                    });
                }));
    }
}
