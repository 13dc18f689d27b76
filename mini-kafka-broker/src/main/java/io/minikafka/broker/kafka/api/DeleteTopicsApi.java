package io.minikafka.broker.kafka.api;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DeleteTopics;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.WireReader;
import io.minikafka.wire.message.DeleteTopicsRequest;
import io.minikafka.wire.message.DeleteTopicsResponse;
import io.minikafka.wire.message.DeleteTopicsResponse.DeletableTopicResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** DeleteTopics. */
record DeleteTopicsApi(TopicRegistry registry) {
    /** From this version on a request has a name or an id for each topic. */
    private static final int TOPIC_IDS = 6;

    /** Clients of earlier versions do not know TOPIC_DELETION_DISABLED. */
    private static final int DELETION_DISABLED = 3;

    /** @param name null if the client has sent the id */
    private record Asked(String name, UUID topicId) {
        String shown() {
            return name == null ? "the topic with the id " + TopicIds.text(topicId) : "topic " + name;
        }
    }

    void addTo(KafkaHandlers handlers) {
        handlers.add(
                DeleteTopicsRequest.API,
                this::deleteTopics,
                (request, call, failure) -> answer(Elements.refused(asked(request, call), failure), List.of(), call));
    }

    private static List<Asked> asked(DeleteTopicsRequest request, KafkaCall<?> call) {
        return call.version() < TOPIC_IDS
                ? request.topicNames.stream()
                        .map(name -> new Asked(name, WireReader.ZERO_UUID))
                        .toList()
                : request.topics.stream()
                        .map(topic -> new Asked(topic.name, topic.topicId))
                        .toList();
    }

    private void deleteTopics(DeleteTopicsRequest request, KafkaCall<DeleteTopicsResponse> call) {
        List<Asked> asked = asked(request, call);
        call.run(Cost.ofTopics(asked.size()), () -> delete(asked, call));
    }

    private void delete(List<Asked> asked, KafkaCall<DeleteTopicsResponse> call) {
        Function<Asked, String> name = topic -> name(call.client().access(), topic);
        Set<String> byNameAndId = Elements.repeated(new Elements<>(asked, name).accepted().stream());
        Elements<Asked, String> topics = Elements.once(asked, Asked::shown, name.andThen(found -> {
            if (byNameAndId.contains(found)) {
                throw Elements.namedTwice("topic " + found);
            }
            return found;
        }));
        call.ask(
                ApiMethod.DELETE_TOPICS,
                new DeleteTopics.Request(topics.accepted()),
                result -> answer(topics, result.topics, call));
    }

    private String name(Access access, Asked topic) {
        boolean hasId = !topic.topicId.equals(WireReader.ZERO_UUID);
        if (hasId == (topic.name != null)) {
            throw BrokerException.ofElement(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "a topic with the name " + topic.name + " and the id " + TopicIds.text(topic.topicId)
                            + "; allowed: one of them");
        }
        if (!hasId) {
            return topic.name;
        }
        String id = TopicIds.text(topic.topicId);
        String name = registry.topicName(topic.topicId)
                .orElseThrow(() -> BrokerException.ofElement(ErrorCode.UNKNOWN_TOPIC_ID, "no topic has the id " + id));
        if (!access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name)) {
            throw access.refusal(AclOperation.DELETE, ResourceType.TOPIC, id); // the name is a secret, too
        }
        return name;
    }

    private static DeleteTopicsResponse answer(
            Elements<Asked, String> topics, List<NamedOutcome> results, KafkaCall<?> call) {
        return new DeleteTopicsResponse(topics.answers(
                results,
                (topic, refusal) -> new NamedOutcome(topic.name == null ? "" : topic.name, Optional.of(refusal)),
                (topic, deleted) -> {
                    DeletableTopicResult one = new DeletableTopicResult();
                    one.name = deleted.name;
                    one.topicId = topic.topicId;
                    boolean isUnknownToClient = call.version() < DELETION_DISABLED
                            && deleted.error
                                    .filter(error -> error.code == ErrorCode.TOPIC_DELETION_DISABLED)
                                    .isPresent();
                    one.errorCode =
                            isUnknownToClient ? call.code(ErrorCode.KAFKA_INVALID_REQUEST) : call.code(deleted.error);
                    one.errorMessage =
                            deleted.error.map(failure -> failure.message).orElse(null);
                    return one;
                }));
    }
}
