package io.minikafka.broker.kafka.api;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.ConfigView;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.common.TopicName;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.BrokerResponse;
import io.minikafka.wire.message.AlterConfigsRequest;
import io.minikafka.wire.message.AlterConfigsResponse;
import io.minikafka.wire.message.IncrementalAlterConfigsRequest;
import io.minikafka.wire.message.IncrementalAlterConfigsResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** AlterConfigs, which replaces all configs of a topic, broker or group, and IncrementalAlterConfigs, which changes some. */
record AlterConfigsApi(ConfigViews configs, String brokerId) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(
                AlterConfigsRequest.API,
                (request, call) -> call.run(Cost.ofTopics(request.resources.size()), () -> alter(request, call)),
                (request, call, failure) -> answer(Elements.refused(request.resources, failure), List.of(), call));
        handlers.add(
                IncrementalAlterConfigsRequest.API,
                (request, call) -> call.run(Cost.ofTopics(request.resources.size()), () -> alterSome(request, call)),
                (request, call, failure) -> someAnswer(Elements.refused(request.resources, failure), List.of(), call));
    }

    private void alter(AlterConfigsRequest request, KafkaCall<AlterConfigsResponse> call) {
        Set<String> repeated = Elements.repeated(request.resources.stream()
                .map(resource -> ConfigCodes.resource(resource.resourceType, resource.resourceName)));
        Elements<AlterConfigsRequest.AlterConfigsResource, ConfigEdits> resources =
                new Elements<>(request.resources, resource -> {
                    if (resource.resourceType == ConfigCodes.LOGGERS) {
                        throw BrokerException.ofElement(
                                ErrorCode.KAFKA_INVALID_REQUEST, "only IncrementalAlterConfigs changes log levels");
                    }
                    if (resource.resourceType == ConfigCodes.CLIENT_METRICS && resource.configs.isEmpty()) {
                        return nothing();
                    }
                    ConfigEdits edits =
                            edits(call.client().access(), resource.resourceType, resource.resourceName, repeated);
                    resource.configs.forEach(config -> edits.set(config.name, config.value));
                    edits.unsetOthers();
                    return edits;
                });
        ask(call, resources.accepted(), request.validateOnly, outcomes -> answer(resources, outcomes, call));
    }

    private void alterSome(IncrementalAlterConfigsRequest request, KafkaCall<IncrementalAlterConfigsResponse> call) {
        Set<String> repeated = Elements.repeated(request.resources.stream()
                .map(resource -> ConfigCodes.resource(resource.resourceType, resource.resourceName)));
        Elements<IncrementalAlterConfigsRequest.AlterConfigsResource, ConfigEdits> resources =
                new Elements<>(request.resources, resource -> {
                    if (resource.resourceType == ConfigCodes.CLIENT_METRICS
                            && resource.configs.stream()
                                    .allMatch(config -> config.configOperation == ConfigEdits.DELETE)) {
                        return nothing();
                    }
                    ConfigEdits edits =
                            edits(call.client().access(), resource.resourceType, resource.resourceName, repeated);
                    resource.configs.forEach(config -> edits.apply(config.configOperation, config.name, config.value));
                    return edits;
                });
        ask(call, resources.accepted(), request.validateOnly, outcomes -> someAnswer(resources, outcomes, call));
    }

    /** Removes configs that cannot exist here. As in Kafka, that needs the permission for the cluster's configs. */
    private static ConfigEdits nothing() {
        return new ConfigEdits(ConfigCodes.BROKER, "", List.of());
    }

    /** @param answer gets the outcomes in the order of {@code edits} */
    private static <R extends BrokerResponse> void ask(
            KafkaCall<R> call, List<ConfigEdits> edits, boolean validateOnly, Function<List<NamedOutcome>, R> answer) {
        AlterConfigs.Request request = new AlterConfigs.Request(
                select(edits, ConfigCodes.TOPIC, ConfigEdits::toTopicOrGroup),
                select(edits, ConfigCodes.BROKER, ConfigEdits::toBroker),
                select(edits, ConfigCodes.GROUP, ConfigEdits::toTopicOrGroup),
                validateOnly);
        call.ask(ApiMethod.ALTER_CONFIGS, request, result -> {
            Map<Byte, Iterator<NamedOutcome>> lists = Map.of(
                    ConfigCodes.TOPIC, result.topics.iterator(),
                    ConfigCodes.BROKER, result.brokers.iterator(),
                    ConfigCodes.GROUP, result.groups.iterator());
            List<NamedOutcome> outcomes = new ArrayList<>();
            edits.forEach(one -> outcomes.add(lists.get(one.list()).next()));
            return answer.apply(outcomes);
        });
    }

    private static <T> List<T> select(List<ConfigEdits> edits, byte list, Function<ConfigEdits, T> element) {
        return edits.stream().filter(one -> one.list() == list).map(element).toList();
    }

    private ConfigEdits edits(Access access, byte type, String name, Set<String> repeated) {
        String resource = ConfigCodes.resource(type, name);
        if (repeated.contains(resource)) {
            throw Elements.namedTwice(
                    type == ConfigCodes.TOPIC ? "topic " + name : resource); // Kafka answers each of these elements
        }
        return new ConfigEdits(type, name, ConfigView.entries(current(access, type, name)));
    }

    private List<ConfigView> current(Access access, byte type, String name) {
        if (type == ConfigCodes.TOPIC) {
            return configs.topic(access, AclOperation.ALTER_CONFIGS, TopicName.check(name));
        }
        if (type == ConfigCodes.GROUP) {
            return configs.group(access, AclOperation.ALTER_CONFIGS, name);
        }
        if (type == ConfigCodes.BROKER && name.isEmpty()) {
            return configs.allBrokers(access, AclOperation.ALTER_CONFIGS);
        }
        if (type == ConfigCodes.BROKER && name.equals(brokerId)) {
            return configs.broker(access, AclOperation.ALTER_CONFIGS);
        }
        if (type == ConfigCodes.LOGGERS && name.equals(brokerId)) {
            return List.of();
        }
        throw BrokerException.ofElement(
                ErrorCode.KAFKA_INVALID_REQUEST,
                "configs of " + ConfigCodes.resource(type, name)
                        + " cannot be altered; allowed: those of topics, of groups, of all brokers, and of broker \""
                        + brokerId
                        + "\", which answers");
    }

    private static AlterConfigsResponse answer(
            Elements<AlterConfigsRequest.AlterConfigsResource, ConfigEdits> resources,
            List<NamedOutcome> results,
            KafkaCall<?> call) {
        return new AlterConfigsResponse(resources.answers(
                results,
                (resource, refusal) -> new NamedOutcome(resource.resourceName, Optional.of(refusal)),
                (resource, outcome) -> {
                    AlterConfigsResponse.AlterConfigsResourceResponse one =
                            new AlterConfigsResponse.AlterConfigsResourceResponse();
                    one.resourceType = resource.resourceType;
                    one.resourceName = resource.resourceName;
                    return call.setError(one, outcome.error);
                }));
    }

    private static IncrementalAlterConfigsResponse someAnswer(
            Elements<IncrementalAlterConfigsRequest.AlterConfigsResource, ConfigEdits> resources,
            List<NamedOutcome> results,
            KafkaCall<?> call) {
        return new IncrementalAlterConfigsResponse(resources.answers(
                results,
                (resource, refusal) -> new NamedOutcome(resource.resourceName, Optional.of(refusal)),
                (resource, outcome) -> {
                    var one = new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse();
                    one.resourceType = resource.resourceType;
                    one.resourceName = resource.resourceName;
                    return call.setError(one, outcome.error);
                }));
    }
}
