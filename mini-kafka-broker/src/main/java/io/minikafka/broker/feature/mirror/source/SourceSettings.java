package io.minikafka.broker.feature.mirror.source;

import io.minikafka.broker.feature.mirror.source.Source.Acls;
import io.minikafka.broker.feature.mirror.source.Source.Config;
import io.minikafka.broker.feature.mirror.source.Source.Configs;
import io.minikafka.broker.feature.mirror.source.Source.Configured;
import io.minikafka.broker.feature.mirror.source.Source.Listing;
import io.minikafka.broker.feature.mirror.source.Source.Origin;
import io.minikafka.broker.kafka.Messages;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.client.DescribeAclsRequest;
import io.minikafka.wire.client.DescribeConfigsRequest;
import io.minikafka.wire.client.DescribeConfigsResponse.DescribeConfigsResult;
import io.minikafka.wire.client.ListConfigResourcesRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Reads the configs of topics and groups, and the ACLs, from any broker of the source. */
final class SourceSettings {
    private static final int NAMES_IN_A_REQUEST = 500;
    private static final byte ANY = 1;
    private static final byte BROKER_RESOURCE = 4;
    private static final byte SET_FOR_TOPIC = 1;
    private static final byte BUILT_IN = 5;
    private static final byte SET_FOR_GROUP = 8;
    /** Version 1 of this API came with Kafka 4.0, as the configs of groups did. */
    private static final int CONSUMER_GROUP_HEARTBEAT = 68;

    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final String NO_LIMIT = Long.toString(Long.MAX_VALUE);

    /** A type of resource that has configs, with its code in Kafka's protocol. */
    enum Resource {
        TOPIC(2, "topic"),
        GROUP(32, "group");

        private final byte code;
        private final String word;

        Resource(int code, String word) {
            this.code = (byte) code;
            this.word = word;
        }
    }

    private SourceSettings() {}

    /** Asks for {@code keys} in a second request, because some configs are only described when they are asked for by name. */
    static CompletableFuture<Map<String, Configs>> configsWith(
            SourceBrokers brokers, Resource type, List<String> names, List<String> keys) {
        return configs(brokers, type, names, null)
                .thenCompose(all -> configs(brokers, type, names, keys).thenApply(named -> {
                    all.replaceAll((name, usual) -> usual.with(named.get(name)));
                    return all;
                }));
    }

    /** @param keys null for all */
    static CompletableFuture<Map<String, Configs>> configs(
            SourceBrokers brokers, Resource type, List<String> names, List<String> keys) {
        Map<String, Configs> all = new HashMap<>();
        CompletableFuture<?> previous = CompletableFuture.completedFuture(null);
        for (int from = 0; from < names.size(); from += NAMES_IN_A_REQUEST) {
            List<String> some = names.subList(from, Math.min(names.size(), from + NAMES_IN_A_REQUEST));
            DescribeConfigsRequest request = describing(type.code, some, keys);
            previous = previous.thenCompose(done -> brokers.any(link -> link.ask(DescribeConfigsRequest.API, request)))
                    .thenAccept(response ->
                            response.results.forEach(each -> all.put(each.resourceName, configs(type, each))));
        }
        return previous.thenApply(done -> all);
    }

    private static DescribeConfigsRequest describing(byte type, List<String> names, List<String> keys) {
        DescribeConfigsRequest request = new DescribeConfigsRequest();
        request.resources =
                Messages.each(names, DescribeConfigsRequest.DescribeConfigsResource::new, (name, resource) -> {
                    resource.resourceType = type;
                    resource.resourceName = name;
                    resource.configurationKeys = keys;
                });
        return request;
    }

    private static Configs configs(Resource type, DescribeConfigsResult result) {
        Map<String, Config> values = new HashMap<>();
        for (var each : result.configs) {
            if (each.value != null) {
                Origin origin = switch (each.configSource) {
                    case SET_FOR_TOPIC, SET_FOR_GROUP -> Origin.OWN;
                    case BUILT_IN -> Origin.DEFAULT;
                    default -> Origin.BROKER;
                };
                values.put(each.name, new Config(each.value, origin));
            }
        }
        translateTimestampLimit(values);
        return new Configs(
                values,
                SourceErrors.of(
                        result.errorCode,
                        "show the configs of",
                        result.resourceName,
                        "DESCRIBE_CONFIGS on the " + type.word));
    }

    /**
     * Before Kafka 3.6, one config limits timestamps in both directions. Until 3.9 it still applies wherever its successor has no
     * limit. Its default is no limit.
     */
    private static void translateTimestampLimit(Map<String, Config> values) {
        Config difference = values.remove(TIMESTAMP_DIFFERENCE);
        if (difference != null) {
            for (String name : List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms")) {
                values.merge(name, difference, (own, older) -> own.value().equals(NO_LIMIT) ? older : own);
            }
        }
    }

    static CompletableFuture<Configured> configured(SourceBrokers brokers) {
        return brokers.any(link -> link.offers(ListConfigResourcesRequest.API.key(), 1)
                .thenCompose(lists -> lists
                        ? listConfigured(link)
                        : link.offers(CONSUMER_GROUP_HEARTBEAT, 1)
                                .thenApply(isKafka4 -> new Configured(
                                        isKafka4 ? Listing.NOT_OFFERED : Listing.NO_GROUP_CONFIGS,
                                        Set.of(),
                                        Set.of()))));
    }

    private static CompletableFuture<Configured> listConfigured(SourceLink link) {
        ListConfigResourcesRequest request = new ListConfigResourcesRequest();
        request.resourceTypes = new byte[] {Resource.TOPIC.code, Resource.GROUP.code};
        return link.ask(ListConfigResourcesRequest.API, request).thenApply(response -> {
            if (response.errorCode == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.number()) {
                return new Configured(Listing.DENIED, Set.of(), Set.of());
            }
            SourceErrors.check(response.errorCode, "list", "what has configs", "DESCRIBE_CONFIGS on the cluster");
            Configured found = new Configured(Listing.LISTED, new HashSet<>(), new HashSet<>());
            response.configResources.forEach(
                    each -> (each.resourceType == Resource.GROUP.code ? found.groups() : found.topics())
                            .add(each.resourceName));
            return found;
        });
    }

    /** Asks for the ACLs of nobody, which needs DESCRIBE on the cluster in each version of Kafka. */
    static CompletableFuture<Boolean> mayDescribeCluster(SourceBrokers brokers) {
        DescribeAclsRequest request = allAcls();
        request.principalFilter = "User:";
        return brokers.any(link -> link.offers(DescribeAclsRequest.API.key(), DescribeAclsRequest.API.lowestVersion())
                .thenCompose(hasAcls -> hasAcls
                        ? link.ask(DescribeAclsRequest.API, request)
                                .thenApply(response ->
                                        response.errorCode != ErrorCode.CLUSTER_AUTHORIZATION_FAILED.number())
                        : CompletableFuture.completedFuture(true)));
    }

    private static DescribeAclsRequest allAcls() {
        DescribeAclsRequest request = new DescribeAclsRequest();
        request.resourceTypeFilter = ANY;
        request.patternTypeFilter = ANY;
        request.operation = ANY;
        request.permissionType = ANY;
        request.resourceNameFilter = null;
        request.principalFilter = null;
        request.hostFilter = null;
        return request;
    }

    static CompletableFuture<Acls> acls(SourceBrokers brokers) {
        return brokers.any(link -> link.ask(DescribeAclsRequest.API, allAcls())).thenApply(response -> {
            boolean hasAuthorizer = response.errorCode != ErrorCode.SECURITY_DISABLED.number();
            if (hasAuthorizer) {
                SourceErrors.check(response.errorCode, "show", "its ACLs", "DESCRIBE on the cluster");
            }
            Acls found = new Acls(hasAuthorizer, new ArrayList<>(), new ArrayList<>());
            response.resources.forEach(resource -> resource.acls.forEach(acl -> {
                ResourceType type = of(resource.resourceType, ResourceType.values(), each -> each.code);
                PatternType pattern = of(resource.patternType, PatternType.values(), each -> each.code);
                AclOperation operation = of(acl.operation, AclOperation.values(), each -> each.code);
                AclPermission permission = of(acl.permissionType, AclPermission.values(), each -> each.code);
                if (type == null || pattern == null || operation == null || permission == null) {
                    found.unknown()
                            .add(acl.principal + ", operation " + acl.operation + ", on \"" + resource.resourceName
                                    + "\" of type " + resource.resourceType);
                } else {
                    found.acls()
                            .add(new Acl(
                                    type,
                                    pattern,
                                    resource.resourceName,
                                    acl.principal,
                                    acl.host,
                                    operation,
                                    permission));
                }
            }));
            return found;
        });
    }

    /** Only a broker itself shows its static configs. */
    static CompletableFuture<Optional<String>> authorizer(SourceBrokers brokers) {
        return brokers.metadata(List.of())
                .thenCompose(cluster -> {
                    int broker = cluster.brokers.get(0).nodeId;
                    DescribeConfigsRequest request =
                            describing(BROKER_RESOURCE, List.of(Integer.toString(broker)), List.of(AUTHORIZER));
                    return brokers.of(broker, link -> link.ask(DescribeConfigsRequest.API, request));
                })
                .thenApply(response -> response.results.stream()
                        .flatMap(result -> result.configs.stream())
                        .filter(config -> config.name.equals(AUTHORIZER) && config.value != null)
                        .map(config -> config.value)
                        .findAny());
    }

    /** Null if none has this code. */
    private static <E> E of(byte code, E[] values, ToIntFunction<E> codes) {
        return Stream.of(values)
                .filter(each -> codes.applyAsInt(each) == code)
                .findAny()
                .orElse(null);
    }
}
