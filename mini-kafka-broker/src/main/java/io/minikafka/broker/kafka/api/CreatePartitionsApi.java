package io.minikafka.broker.kafka.api;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreatePartitions;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.wire.message.CreatePartitionsRequest;
import io.minikafka.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.minikafka.wire.message.CreatePartitionsResponse;
import io.minikafka.wire.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** CreatePartitions. */
record CreatePartitionsApi(TopicRegistry registry, ReplicaAssignments assignments) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(
                CreatePartitionsRequest.API,
                (request, call) ->
                        call.run(Cost.ofTopics(request.topics.size()), () -> createPartitions(request, call)),
                (request, call, failure) -> answer(Elements.refused(request.topics, failure), List.of(), call));
    }

    private void createPartitions(CreatePartitionsRequest request, KafkaCall<CreatePartitionsResponse> call) {
        Elements<CreatePartitionsTopic, CreatePartitions.Topic> topics = Elements.once(
                request.topics,
                topic -> "topic " + topic.name,
                topic -> topic(call.client().access(), topic));
        call.ask(
                ApiMethod.CREATE_PARTITIONS,
                new CreatePartitions.Request(topics.accepted(), request.validateOnly),
                result -> answer(topics, result.topics, call));
    }

    private CreatePartitions.Topic topic(Access access, CreatePartitionsTopic asked) {
        int count = registry.partitionCount(access, AclOperation.ALTER, asked.name);
        if (asked.assignments == null || count == 0) { // then the answer will be that the topic does not exist
            return new CreatePartitions.Topic(asked.name, asked.count);
        }
        assignments.checkNewPartitions(asked.name, asked.count - count, asked.assignments);
        List<List<Integer>> replicas = asked.assignments.stream()
                .map(assignment -> IntStream.of(assignment.brokerIds).boxed().toList())
                .toList();
        return new CreatePartitions.Topic(asked.name, asked.count, replicas);
    }

    private static CreatePartitionsResponse answer(
            Elements<CreatePartitionsTopic, CreatePartitions.Topic> topics,
            List<NamedOutcome> results,
            KafkaCall<?> call) {
        return new CreatePartitionsResponse(topics.answers(
                results, (topic, refusal) -> new NamedOutcome(topic.name, Optional.of(refusal)), (topic, outcome) -> {
                    CreatePartitionsTopicResult one = new CreatePartitionsTopicResult();
                    one.name = outcome.name;
                    return call.setError(one, outcome.error);
                }));
    }
}
