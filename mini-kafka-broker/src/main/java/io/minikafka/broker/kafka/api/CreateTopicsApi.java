package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.config.ConfigView;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreateTopics;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.CreateTopicsRequest;
import io.minikafka.wire.message.CreateTopicsRequest.CreatableTopic;
import io.minikafka.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.minikafka.wire.message.CreateTopicsResponse;
import io.minikafka.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.minikafka.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** CreateTopics. */
record CreateTopicsApi(ConfigViews configs, ReplicaAssignments assignments) {
    /** For the number of partitions or replicas: the default of the broker. */
    private static final int DEFAULT = -1;

    void addTo(KafkaHandlers handlers) {
        handlers.add(
                CreateTopicsRequest.API,
                (request, call) -> call.run(Cost.ofTopics(request.topics.size()), () -> createTopics(request, call)),
                (request, call, failure) -> answer(Elements.refused(request.topics, failure), List.of(), call));
    }

    private void createTopics(CreateTopicsRequest request, KafkaCall<CreateTopicsResponse> call) {
        Elements<CreatableTopic, CreateTopics.Topic> topics =
                Elements.once(request.topics, topic -> "topic " + topic.name, this::topic);
        call.ask(
                ApiMethod.CREATE_TOPICS,
                new CreateTopics.Request(topics.accepted(), request.validateOnly),
                result -> answer(topics, result.topics, call));
    }

    private CreateTopics.Topic topic(CreatableTopic asked) {
        Map<String, String> set = new HashMap<>();
        for (CreatableTopicConfig config : asked.configs) {
            if (config.value == null) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_CONFIG, "topic " + asked.name + ": " + config.name + " has no value");
            }
            set.put(config.name, config.value);
        }
        if (asked.assignments.isEmpty()) {
            return new CreateTopics.Topic(asked.name, asked.numPartitions, asked.replicationFactor, set);
        }
        if (asked.numPartitions != DEFAULT || asked.replicationFactor != DEFAULT) {
            throw BrokerException.ofElement(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "topic " + asked.name + " has a replica assignment, " + asked.numPartitions + " partitions and "
                            + asked.replicationFactor + " replicas; allowed: -1 for both numbers");
        }
        assignments.checkNewTopic(asked.name, asked.assignments);
        List<List<Integer>> replicas = asked.assignments.stream()
                .sorted(Comparator.comparingInt(assignment -> assignment.partitionIndex))
                .map(assignment -> IntStream.of(assignment.brokerIds).boxed().toList())
                .toList();
        return new CreateTopics.Topic(
                asked.name, replicas.size(), replicas.get(0).size(), set, replicas, Optional.empty());
    }

    private CreateTopicsResponse answer(
            Elements<CreatableTopic, CreateTopics.Topic> topics,
            List<CreateTopics.Created> results,
            KafkaCall<?> call) {
        return new CreateTopicsResponse(topics.answers(
                results,
                (topic, refusal) -> new CreateTopics.Created(topic.name, Optional.of(refusal)),
                (topic, created) -> answer(created, call)));
    }

    private CreatableTopicResult answer(CreateTopics.Created created, KafkaCall<?> call) {
        CreatableTopicResult answer = new CreatableTopicResult();
        answer.name = created.name;
        call.setError(answer, created.error);
        answer.topicId = created.topicId.map(TopicIds::uuid).orElse(WireReader.ZERO_UUID);
        answer.numPartitions = created.partitions;
        answer.replicationFactor = (short) created.replicationFactor;
        Access access = call.client().access();
        if (access.allows(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, created.name)) {
            answer.configs = created.topicId.isPresent() ? configsOf(access, created.name) : List.of();
        } else if (created.error.isEmpty()) {
            answer.topicConfigErrorCode = KafkaErrors.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            answer.numPartitions = DEFAULT;
            answer.replicationFactor = DEFAULT;
        }
        return answer;
    }

    private List<CreatableTopicConfigs> configsOf(Access access, String topic) {
        try {
            List<ConfigView> views = configs.topic(access, AclOperation.DESCRIBE_CONFIGS, topic);
            return each(ConfigView.entries(views), CreatableTopicConfigs::new, (entry, config) -> {
                config.name = entry.name;
                config.value = entry.value;
                config.readOnly = entry.readOnly;
                config.configSource = ConfigCodes.source(entry);
            });
        } catch (BrokerException e) { // somebody has already deleted it
            return List.of();
        }
    }
}
