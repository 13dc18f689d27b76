package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.DescribeTopicPartitionsRequest;
import io.minikafka.wire.message.DescribeTopicPartitionsResponse;
import io.minikafka.wire.message.DescribeTopicPartitionsResponse.Cursor;
import io.minikafka.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition;
import io.minikafka.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** DescribeTopicPartitions: metadata of topics in pages. Topics are in the order of their names. */
final class TopicPartitionsApi {
    private static final int MAX_PARTITIONS = 2_000;

    private TopicPartitionsApi() {}

    static void addTo(KafkaHandlers handlers) {
        handlers.add(DescribeTopicPartitionsRequest.API, TopicPartitionsApi::describe, TopicPartitionsApi::failed);
    }

    private static void describe(
            DescribeTopicPartitionsRequest request, KafkaCall<DescribeTopicPartitionsResponse> call) {
        if (request.cursor != null && request.cursor.partitionIndex < 0) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "the cursor is at partition " + request.cursor.partitionIndex + "; allowed: 0 or more");
        }
        if (request.topics.isEmpty()) {
            call.run(Cost.HIGH, () -> ask(Optional.empty(), request, call));
        } else {
            ask(Optional.of(names(request)), request, call);
        }
    }

    private static void ask(
            Optional<List<String>> names,
            DescribeTopicPartitionsRequest request,
            KafkaCall<DescribeTopicPartitionsResponse> call) {
        call.ask(ApiMethod.METADATA, new Metadata.Request(names, false), topics -> page(topics, request, call));
    }

    /** Those that the page can have, and the next one. */
    private static List<String> names(DescribeTopicPartitionsRequest request) {
        String first = firstTopic(request);
        return request.topics.stream()
                .map(topic -> topic.name)
                .filter(name -> name.compareTo(first) >= 0)
                .distinct()
                .sorted()
                .limit(limit(request) + 1L)
                .toList();
    }

    private static String firstTopic(DescribeTopicPartitionsRequest request) {
        return request.cursor == null ? "" : request.cursor.topicName;
    }

    private static int limit(DescribeTopicPartitionsRequest request) {
        return Math.clamp(request.responsePartitionLimit, 1, MAX_PARTITIONS);
    }

    /**
     * Begins at the cursor and ends with the limit, whose cursor is where the next page begins. A topic without partitions,
     * because it does not exist, counts as one partition.
     */
    private static DescribeTopicPartitionsResponse page(
            Metadata.Result result, DescribeTopicPartitionsRequest request, KafkaCall<?> call) {
        String firstTopic = firstTopic(request);
        int firstPartition = request.cursor == null ? 0 : request.cursor.partitionIndex;
        int left = limit(request);
        DescribeTopicPartitionsResponse answer = new DescribeTopicPartitionsResponse();
        answer.topics = new ArrayList<>();
        for (Metadata.Topic topic : result.topics) {
            if (topic.name.compareTo(firstTopic) < 0) {
                continue;
            }
            if (left == 0) {
                answer.nextCursor = cursor(topic.name, 0);
                break;
            }
            int count = topic.partitions.size();
            int from = topic.name.equals(firstTopic) ? Math.min(firstPartition, count) : 0;
            int to = Math.min(count, from + left);
            answer.topics.add(topic(topic, topic.partitions.subList(from, to), call));
            left -= Math.max(to - from, 1);
            if (to < count) {
                answer.nextCursor = cursor(topic.name, to);
                break;
            }
        }
        return answer;
    }

    private static Cursor cursor(String topic, int partition) {
        Cursor cursor = new Cursor();
        cursor.topicName = topic;
        cursor.partitionIndex = partition;
        return cursor;
    }

    private static DescribeTopicPartitionsResponseTopic topic(
            Metadata.Topic topic, List<Metadata.Partition> partitions, KafkaCall<?> call) {
        DescribeTopicPartitionsResponseTopic answer = new DescribeTopicPartitionsResponseTopic();
        answer.name = topic.name;
        answer.topicId = topic.topicId.map(TopicIds::uuid).orElse(WireReader.ZERO_UUID);
        answer.errorCode = call.code(topic.error);
        answer.isInternal = topic.internal;
        answer.partitions = each(partitions, DescribeTopicPartitionsResponsePartition::new, (partition, part) -> {
            part.partitionIndex = partition.partition;
            part.errorCode = MetadataApi.errorCode(partition);
            part.leaderId = partition.leader;
            part.leaderEpoch = partition.leaderEpoch;
            part.replicaNodes = MetadataApi.ints(partition.replicas);
            part.isrNodes = MetadataApi.ints(partition.isr);
            part.offlineReplicas = MetadataApi.ints(partition.offlineReplicas);
            part.eligibleLeaderReplicas = MetadataApi.ints(partition.special.eligibleLeaders);
            part.lastKnownElr = MetadataApi.ints(partition.special.lastEligibleLeaders);
        });
        answer.topicAuthorizedOperations =
                AuthorizedOperations.ofTopic(call.client().access(), topic.name);
        return answer;
    }

    private static DescribeTopicPartitionsResponse failed(
            DescribeTopicPartitionsRequest request,
            KafkaCall<DescribeTopicPartitionsResponse> call,
            BrokerException failure) {
        DescribeTopicPartitionsResponse answer = new DescribeTopicPartitionsResponse();
        answer.topics = each(request.topics, DescribeTopicPartitionsResponseTopic::new, (topic, one) -> {
            one.name = topic.name;
            one.errorCode = call.code(failure.code());
        });
        return answer;
    }
}
