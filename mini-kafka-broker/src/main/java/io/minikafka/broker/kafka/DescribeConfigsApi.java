package io.minikafka.broker.kafka;

import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Logins;
import io.minikafka.broker.topic.ConfigSource;
import io.minikafka.broker.topic.ConfigViews;
import io.minikafka.common.TopicName;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.DescribeConfigsRequest;
import io.minikafka.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.minikafka.wire.message.DescribeConfigsResponse;
import io.minikafka.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.minikafka.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.netty.util.NetUtil;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** DescribeConfigs: of topics, and of this broker. */
final class DescribeConfigsApi {
    private final ConfigViews configs;
    private final BrokerAddresses addresses;
    private final String brokerId;
    private final boolean hasLogins;

    DescribeConfigsApi(ConfigViews configs, BrokerAddresses addresses, Optional<Logins> logins) {
        this.configs = configs;
        this.addresses = addresses;
        this.brokerId = Integer.toString(addresses.brokerId());
        this.hasLogins = logins.isPresent();
    }

    void addTo(KafkaHandlers handlers) {
        handlers.with(
                KafkaApi.DESCRIBE_CONFIGS,
                DescribeConfigsRequest::new,
                (request, call) -> call.slowlyIfMany(request.resources, () -> describeConfigs(request, call)),
                DescribeConfigsApi::failed,
                DescribeConfigsResponse::write);
    }

    private void describeConfigs(DescribeConfigsRequest request, KafkaCall<DescribeConfigsResponse> call) {
        DescribeConfigsResponse answer = new DescribeConfigsResponse();
        Map<List<Object>, DescribeConfigsResource> once = new LinkedHashMap<>();
        request.resources.forEach(
                resource -> once.putIfAbsent(List.of(resource.resourceType, resource.resourceName), resource));
        answer.results = once.values().stream()
                .map(resource -> describe(resource, request, call))
                .toList();
        call.reply(answer);
    }

    private static DescribeConfigsResponse failed(
            DescribeConfigsRequest request, KafkaCall<DescribeConfigsResponse> call, BrokerException failure) {
        DescribeConfigsResponse answer = new DescribeConfigsResponse();
        answer.results = request.resources.stream()
                .map(resource -> failed(resource, call, failure))
                .toList();
        return answer;
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequest request, KafkaCall<?> call) {
        try {
            DescribeConfigsResult result = result(resource);
            result.errorMessage = null;
            result.configs = entries(call.client(), resource).stream()
                    .filter(entry -> isAsked(resource, entry.name))
                    .map(entry -> config(entry, resource, request))
                    .toList();
            return result;
        } catch (BrokerException e) {
            return failed(resource, call, e);
        }
    }

    private List<DescribeConfigs.Entry> entries(Client client, DescribeConfigsResource resource) {
        Access access = client.access();
        if (resource.resourceType == ConfigCodes.TOPIC) {
            return configs.topic(access, AclOperation.DESCRIBE_CONFIGS, TopicName.check(resource.resourceName));
        }
        access.requireCluster(AclOperation.DESCRIBE_CONFIGS);
        if (resource.resourceType == ConfigCodes.BROKER && resource.resourceName.equals(brokerId)) {
            return Stream.concat(configs.broker(access).stream(), Stream.of(advertisedListeners(client)))
                    .toList();
        }
        if (resource.resourceType == ConfigCodes.BROKER && resource.resourceName.isEmpty()) {
            return List.of(); // the defaults of all brokers, which Kafka can change at runtime: there are none here
        }
        throw BrokerException.ofElement(
                ErrorCode.KAFKA_INVALID_REQUEST,
                "there are no configs of " + ConfigCodes.resource(resource.resourceType, resource.resourceName)
                        + "; allowed: topics and broker \"" + brokerId + "\", which answers");
    }

    /** The broker has no setting of this name, but clients look up its address there. */
    private DescribeConfigs.Entry advertisedListeners(Client client) {
        Metadata.Broker own = addresses.own(client);
        String protocol = (hasLogins ? "SASL_" : "") + (Encryption.isOn(client.channel()) ? "SSL" : "PLAINTEXT");
        return new DescribeConfigs.Entry(
                "advertised.listeners",
                protocol + "://" + NetUtil.toSocketAddressString(own.host, own.port),
                "",
                ConfigSource.BROKER.wireName(),
                true,
                "list",
                "The address that this client gets for the broker; see advertised.host and advertised.port");
    }

    private static boolean isAsked(DescribeConfigsResource resource, String name) {
        return resource.configurationKeys == null
                || resource.configurationKeys.isEmpty()
                || resource.configurationKeys.contains(name);
    }

    private static DescribeConfigsResult result(DescribeConfigsResource resource) {
        DescribeConfigsResult result = new DescribeConfigsResult();
        result.resourceType = resource.resourceType;
        result.resourceName = resource.resourceName;
        return result;
    }

    private static DescribeConfigsResult failed(
            DescribeConfigsResource resource, KafkaCall<?> call, BrokerException failure) {
        DescribeConfigsResult result = result(resource);
        result.errorCode = call.code(failure.code());
        result.errorMessage = failure.getMessage();
        return result;
    }

    private static DescribeConfigsResourceResult config(
            DescribeConfigs.Entry entry, DescribeConfigsResource resource, DescribeConfigsRequest request) {
        DescribeConfigsResourceResult config = new DescribeConfigsResourceResult();
        config.name = entry.name;
        config.value = entry.isSensitive() ? null : entry.value;
        config.isSensitive = entry.isSensitive();
        config.readOnly = entry.readOnly;
        config.configSource = ConfigCodes.source(entry);
        config.configType = ConfigCodes.type(entry);
        config.documentation = request.includeDocumentation ? entry.doc : null;
        if (request.includeSynonyms) {
            config.synonyms = resource.resourceType == ConfigCodes.TOPIC
                    ? ConfigSynonyms.ofTopic(entry)
                    : ConfigSynonyms.ofBroker(entry);
        }
        return config;
    }
}
