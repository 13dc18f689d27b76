package io.minikafka.broker.kafka;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.ConfigViews;
import io.minikafka.common.TopicName;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.message.AlterConfigsRequest;
import io.minikafka.wire.message.AlterConfigsResponse;
import io.minikafka.wire.message.IncrementalAlterConfigsRequest;
import io.minikafka.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** AlterConfigs, which replaces all configs of a topic, and IncrementalAlterConfigs, which changes some. */
final class AlterConfigsApi {
    private final ConfigViews configs;

    AlterConfigsApi(ConfigViews configs) {
        this.configs = configs;
    }

    void addTo(KafkaHandlers handlers) {
        handlers.with(
                        KafkaApi.ALTER_CONFIGS,
                        AlterConfigsRequest::new,
                        (request, call) -> call.slowlyIfMany(request.resources, () -> alter(request, call)),
                        (request, call, failure) ->
                                answer(Elements.refused(request.resources, failure), List.of(), call),
                        AlterConfigsResponse::write)
                .with(
                        KafkaApi.INCREMENTAL_ALTER_CONFIGS,
                        IncrementalAlterConfigsRequest::new,
                        (request, call) -> call.slowlyIfMany(request.resources, () -> alterSome(request, call)),
                        (request, call, failure) ->
                                someAnswer(Elements.refused(request.resources, failure), List.of(), call),
                        IncrementalAlterConfigsResponse::write);
    }

    private void alter(AlterConfigsRequest request, KafkaCall<AlterConfigsResponse> call) {
        Set<String> repeated = Elements.repeated(request.resources.stream()
                .filter(resource -> resource.resourceType == ConfigCodes.TOPIC)
                .map(resource -> resource.resourceName));
        Elements<AlterConfigsRequest.AlterConfigsResource, AlterConfigs.Topic> topics =
                new Elements<>(request.resources, resource -> {
                    ConfigEdits edits =
                            edits(call.client().access(), resource.resourceType, resource.resourceName, repeated);
                    resource.configs.forEach(config -> edits.set(config.name, config.value));
                    edits.unsetOthers();
                    return edits.toRequest();
                });
        call.ask(
                ApiMethod.ALTER_CONFIGS,
                new AlterConfigs.Request(topics.accepted(), request.validateOnly),
                result -> answer(topics, result.topics, call));
    }

    private void alterSome(IncrementalAlterConfigsRequest request, KafkaCall<IncrementalAlterConfigsResponse> call) {
        if (request.resources.stream().allMatch(AlterConfigsApi::deletesOfBroker)
                && call.client().access().allowsCluster(AclOperation.ALTER_CONFIGS)) {
            call.reply(unchanged(request));
            return;
        }
        Set<String> repeated = Elements.repeated(request.resources.stream()
                .filter(resource -> resource.resourceType == ConfigCodes.TOPIC)
                .map(resource -> resource.resourceName));
        Elements<IncrementalAlterConfigsRequest.AlterConfigsResource, AlterConfigs.Topic> topics =
                new Elements<>(request.resources, resource -> {
                    ConfigEdits edits =
                            edits(call.client().access(), resource.resourceType, resource.resourceName, repeated);
                    resource.configs.forEach(config -> edits.apply(config.configOperation, config.name, config.value));
                    return edits.toRequest();
                });
        call.ask(
                ApiMethod.ALTER_CONFIGS,
                new AlterConfigs.Request(topics.accepted(), request.validateOnly),
                result -> someAnswer(topics, result.topics, call));
    }

    /** Tools delete throttles of brokers that nobody has set, as {@code kafka-reassign-partitions --verify} does. */
    private static boolean deletesOfBroker(IncrementalAlterConfigsRequest.AlterConfigsResource resource) {
        return resource.resourceType == ConfigCodes.BROKER
                && resource.configs.stream().allMatch(config -> config.configOperation == ConfigEdits.DELETE);
    }

    private static IncrementalAlterConfigsResponse unchanged(IncrementalAlterConfigsRequest request) {
        IncrementalAlterConfigsResponse answer = new IncrementalAlterConfigsResponse();
        answer.responses = request.resources.stream()
                .map(resource -> answer(resource, Optional.empty(), KafkaErrors.NONE))
                .toList();
        return answer;
    }

    private ConfigEdits edits(Access access, byte resourceType, String resourceName, Set<String> repeated) {
        if (resourceType != ConfigCodes.TOPIC) {
            throw BrokerException.ofElement(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "configs of " + ConfigCodes.resource(resourceType, resourceName)
                            + " cannot be altered, only those of topics. A broker's settings are read when it starts");
        }
        if (repeated.contains(resourceName)) {
            throw Elements.namedTwice("topic " + resourceName); // Kafka answers each of these elements
        }
        return new ConfigEdits(
                resourceName, configs.topic(access, AclOperation.ALTER_CONFIGS, TopicName.check(resourceName)));
    }

    private static AlterConfigsResponse answer(
            Elements<AlterConfigsRequest.AlterConfigsResource, AlterConfigs.Topic> topics,
            List<NamedOutcome> results,
            KafkaCall<?> call) {
        AlterConfigsResponse answer = new AlterConfigsResponse();
        answer.responses = topics.answers(
                results,
                (resource, refusal) -> new NamedOutcome(resource.resourceName, Optional.of(refusal)),
                (resource, outcome) -> {
                    AlterConfigsResponse.AlterConfigsResourceResponse one =
                            new AlterConfigsResponse.AlterConfigsResourceResponse();
                    one.resourceType = resource.resourceType;
                    one.resourceName = resource.resourceName;
                    one.errorCode = call.code(outcome.error);
                    one.errorMessage =
                            outcome.error.map(failure -> failure.message).orElse(null);
                    return one;
                });
        return answer;
    }

    private static IncrementalAlterConfigsResponse someAnswer(
            Elements<IncrementalAlterConfigsRequest.AlterConfigsResource, AlterConfigs.Topic> topics,
            List<NamedOutcome> results,
            KafkaCall<?> call) {
        IncrementalAlterConfigsResponse answer = new IncrementalAlterConfigsResponse();
        answer.responses = topics.answers(
                results,
                (resource, refusal) -> new NamedOutcome(resource.resourceName, Optional.of(refusal)),
                (resource, outcome) -> answer(resource, outcome.error, call.code(outcome.error)));
        return answer;
    }

    private static IncrementalAlterConfigsResponse.AlterConfigsResourceResponse answer(
            IncrementalAlterConfigsRequest.AlterConfigsResource resource, Optional<RpcError> error, short code) {
        var answer = new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse();
        answer.resourceType = resource.resourceType;
        answer.resourceName = resource.resourceName;
        answer.errorCode = code;
        answer.errorMessage = error.map(failure -> failure.message).orElse(null);
        return answer;
    }
}
