package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.handler.LogLevels;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.broker.topic.config.ConfigView;
import io.minikafka.broker.topic.config.ConfigViews;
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
import io.minikafka.wire.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** DescribeConfigs: of topics, of groups, of all brokers, and of this broker and its loggers. */
record DescribeConfigsApi(ConfigViews configs, BrokerAddresses addresses, boolean hasLogins) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(
                DescribeConfigsRequest.API,
                (request, call) ->
                        call.run(Cost.ofTopics(request.resources.size()), () -> describeConfigs(request, call)),
                DescribeConfigsApi::failed);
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
        return new DescribeConfigsResponse(request.resources.stream()
                .map(resource -> call.setError(result(resource), failure))
                .toList());
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequest request, KafkaCall<?> call) {
        try {
            DescribeConfigsResult result = result(resource);
            result.errorMessage = null;
            result.configs = views(call.client(), resource).stream()
                    .filter(view -> isAsked(resource, view.entry().name))
                    .map(view -> config(view, resource, request))
                    .toList();
            return result;
        } catch (BrokerException e) {
            return call.setError(result(resource), e);
        }
    }

    private List<ConfigView> views(Client client, DescribeConfigsResource resource) {
        Access access = client.access();
        if (resource.resourceType == ConfigCodes.TOPIC) {
            String topic = TopicName.check(resource.resourceName);
            boolean withGrowth = isNamed(resource, TopicImage.INITIAL_PARTITIONS);
            return Stream.concat(
                            configs.topic(access, AclOperation.DESCRIBE_CONFIGS, topic).stream(),
                            withGrowth ? configs.initialPartitions(access, topic).stream() : Stream.empty())
                    .toList();
        }
        if (resource.resourceType == ConfigCodes.GROUP) {
            return isNamed(resource, GroupConfigs.DEAD_LETTER_USER)
                    ? configs.groupWithDeadLetterUser(access, resource.resourceName)
                    : configs.group(access, AclOperation.DESCRIBE_CONFIGS, resource.resourceName);
        }
        access.requireCluster(AclOperation.DESCRIBE_CONFIGS);
        String brokerId = Integer.toString(addresses.brokerId());
        if (resource.resourceType == ConfigCodes.BROKER && resource.resourceName.equals(brokerId)) {
            return broker(client);
        }
        if (resource.resourceType == ConfigCodes.BROKER && resource.resourceName.isEmpty()) {
            return configs.allBrokers(access, AclOperation.DESCRIBE_CONFIGS).stream()
                    .filter(view -> ConfigCodes.source(view.entry()) == ConfigCodes.DYNAMIC_DEFAULT)
                    .map(view -> ConfigView.of(view.entry(), ConfigSource.DYNAMIC_DEFAULT))
                    .toList();
        }
        if (resource.resourceType == ConfigCodes.LOGGERS && resource.resourceName.equals(brokerId)) {
            return new LogLevels(addresses.brokerId())
                    .describe(access).stream()
                            .map(entry -> new ConfigView(entry, List.of()))
                            .toList();
        }
        throw BrokerException.ofElement(
                ErrorCode.KAFKA_INVALID_REQUEST,
                "there are no configs of " + ConfigCodes.resource(resource.resourceType, resource.resourceName)
                        + "; allowed: topics, groups and broker \"" + brokerId + "\", which answers");
    }

    /** Its settings, and what tools look up where the broker has no such setting, or has no value for it. */
    private List<ConfigView> broker(Client client) {
        Map<String, ConfigView> views = new LinkedHashMap<>();
        configs.broker(client.access(), AclOperation.DESCRIBE_CONFIGS)
                .forEach(view -> views.put(view.entry().name, view));
        Stream.concat(configs.kafkaNames(client.access()).stream(), listeners(client))
                .forEach(view ->
                        views.merge(view.entry().name, view, (own, other) -> hasValue(own.entry()) ? own : other));
        return List.copyOf(views.values());
    }

    private static boolean hasValue(DescribeConfigs.Entry entry) {
        return !entry.value.isEmpty() || ConfigCodes.source(entry) != ConfigCodes.BUILT_IN;
    }

    /** For a broker that was started without named listeners. */
    private Stream<ConfigView> listeners(Client client) {
        SecurityProtocol protocol = SecurityProtocol.of(Encryption.isOn(client.channel()), hasLogins);
        Metadata.Broker own = addresses.own(client);
        String advertised = NetUtil.toSocketAddressString(own.host, own.port);
        String reached = client.channel().localAddress() instanceof InetSocketAddress local
                ? NetUtil.toSocketAddressString(NetUtil.toAddressString(local.getAddress()), local.getPort())
                : advertised;
        return Stream.of(
                listener(
                        "listeners",
                        protocol + "://" + reached,
                        "The address at which this client has reached the broker; see host and port"),
                listener(
                        "advertised.listeners",
                        protocol + "://" + advertised,
                        "The address that this client gets for the broker; see advertised.host and advertised.port"));
    }

    private static ConfigView listener(String name, String value, String doc) {
        return ConfigView.of(
                new DescribeConfigs.Entry(name, value, "", ConfigSource.BROKER.wireName(), true, "list", doc),
                ConfigSource.BROKER);
    }

    /** Configs that clients cannot set are described only on request, because some programs send all described configs back with AlterConfigs. */
    private static boolean isNamed(DescribeConfigsResource resource, String name) {
        return resource.configurationKeys != null && resource.configurationKeys.contains(name);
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

    private static DescribeConfigsResourceResult config(
            ConfigView view, DescribeConfigsResource resource, DescribeConfigsRequest request) {
        DescribeConfigs.Entry entry = view.entry();
        DescribeConfigsResourceResult config = new DescribeConfigsResourceResult();
        config.name = entry.name;
        config.value = entry.isSensitive() ? null : entry.value;
        config.isSensitive = entry.isSensitive();
        config.readOnly = entry.readOnly;
        config.configSource =
                resource.resourceType == ConfigCodes.LOGGERS ? ConfigCodes.SET_FOR_LOGGER : ConfigCodes.source(entry);
        config.configType = ConfigCodes.type(entry);
        config.documentation = request.includeDocumentation ? entry.doc : null;
        if (request.includeSynonyms) {
            List<ConfigView.Synonym> places = view.synonyms().stream()
                    .filter(place -> place.source() != ConfigSource.DEFAULT
                            || !place.value().isEmpty())
                    .toList();
            config.synonyms = each(places, DescribeConfigsSynonym::new, (place, synonym) -> {
                synonym.name = place.name();
                synonym.value = entry.isSensitive() ? null : place.value();
                synonym.source = ConfigCodes.source(place.source().wireName());
            });
        }
        return config;
    }
}
