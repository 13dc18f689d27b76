package io.minikafka.broker.handler;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.EachElement;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.BrokerChanges;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.TopicChanges.Mode;
import io.minikafka.broker.topic.config.ConfigView;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.common.TopicName;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code describeConfigs} and {@code alterConfigs}: each topic, broker and group succeeds or fails by itself. */
public record ConfigHandlers(
        TopicChanges changes,
        BrokerChanges brokerChanges,
        GroupChanges groupChanges,
        LogLevels levels,
        ConfigViews configs)
        implements HandlerSet {
    /** A group need not exist, and its configs take 4 KB in a response. */
    private static final int MAX_DESCRIBED_GROUPS = 2_000;

    @Override
    public void addTo(Dispatcher dispatcher) {
        Offload offload = dispatcher.offload();
        dispatcher
                .with(
                        ApiMethod.DESCRIBE_CONFIGS,
                        offload.ifMany(
                                request -> request.topics.size()
                                        + request.groups.size()
                                        + (request.configuredGroups ? GroupConfigs.MAX_GROUPS : 0),
                                this::describeConfigs))
                .with(
                        ApiMethod.ALTER_CONFIGS,
                        offload.ifMany(
                                request -> request.topics.size() + request.brokers.size() + request.groups.size(),
                                this::alterConfigs));
    }

    private void alterConfigs(AlterConfigs.Request request, Exchange<AlterConfigs.Result> exchange) {
        Access access = exchange.client().access();
        Mode mode = Mode.of(request.validateOnly);
        Function<AlterConfigs.Topic, CompletableFuture<NamedOutcome>> topic = one -> TopicHandlers.outcome(
                one.name, () -> changes.alterConfigs(access, one.name, one.set, Set.copyOf(one.unset), mode));
        Function<AlterConfigs.Broker, CompletableFuture<NamedOutcome>> broker = one -> alterBroker(access, one, mode)
                .handle((done, failure) -> new NamedOutcome(
                        one.id.isPresent() ? Integer.toString(one.id.getAsInt()) : "",
                        Optional.ofNullable(failure).map(BrokerException::of).map(RpcError::of)));

        exchange.replyWith(EachElement.all(exchange.client(), changes.window(), request.topics, topic)
                .thenCombine(
                        EachElement.all(exchange.client(), EachElement.AT_ONCE, request.brokers, broker),
                        AlterConfigs.Result::new)
                .thenCombine(
                        new GroupAlterations(groupChanges.by(access, mode), exchange.client()).alter(request.groups),
                        (others, groups) -> new AlterConfigs.Result(others.topics, others.brokers, groups)));
    }

    private CompletableFuture<Void> alterBroker(Access access, AlterConfigs.Broker broker, Mode mode) {
        if (!broker.loggers) {
            return brokerChanges.alterConfigs(access, broker.id, broker.set, Set.copyOf(broker.unset), mode);
        }
        return Futures.attempt(() -> {
            levels.alter(access, broker, mode);
            return CompletableFuture.completedFuture(null);
        });
    }

    private void describeConfigs(DescribeConfigs.Request request, Exchange<DescribeConfigs.Result> exchange) {
        Access access = exchange.client().access();
        List<DescribeConfigs.Entry> broker = request.broker ? describeBroker(access, request.view) : List.of();
        exchange.reply(new DescribeConfigs.Result(
                request.topics.stream()
                        .map(topic -> describe(
                                topic,
                                () -> configs.topic(access, AclOperation.DESCRIBE_CONFIGS, TopicName.check(topic))))
                        .toList(),
                broker,
                request.view,
                describeGroups(access, request)));
    }

    private List<DescribeConfigs.Topic> describeGroups(Access access, DescribeConfigs.Request request) {
        List<String> groups = request.groups;
        List<DescribeConfigs.Topic> described = new ArrayList<>();
        for (String group : groups) {
            described.add(describe(group, () -> {
                if (described.size() >= MAX_DESCRIBED_GROUPS) {
                    throw BrokerException.ofElement(
                            ErrorCode.KAFKA_INVALID_REQUEST,
                            "the request names " + groups.size() + " groups; allowed: " + MAX_DESCRIBED_GROUPS);
                }
                return configs.group(access, AclOperation.DESCRIBE_CONFIGS, group);
            }));
        }
        if (request.configuredGroups) {
            configs.groups(access)
                    .forEach(group -> described.add(new DescribeConfigs.Topic(group, List.of(), Optional.empty())));
        }
        return described;
    }

    private List<DescribeConfigs.Entry> describeBroker(Access access, DescribeConfigs.View view) {
        return switch (view) {
            case SETTINGS ->
                ConfigView.entries(Stream.concat(
                                configs.broker(access, AclOperation.DESCRIBE_CONFIGS).stream(),
                                configs.givenKafkaNames(access).stream())
                        .toList());
            case ALL_BROKERS -> ConfigView.entries(configs.allBrokers(access, AclOperation.DESCRIBE_CONFIGS));
            case LOGGERS -> levels.describe(access);
        };
    }

    private static DescribeConfigs.Topic describe(String name, Supplier<List<ConfigView>> views) {
        try {
            return new DescribeConfigs.Topic(name, ConfigView.entries(views.get()), Optional.empty());
        } catch (BrokerException e) {
            return new DescribeConfigs.Topic(name, List.of(), Optional.of(RpcError.of(e)));
        }
    }
}
