package io.minikafka.broker.handler;

import io.minikafka.broker.metadata.BrokerIdentity;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.QueueTopics;
import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** {@code metadata}: tells the client what topics there are, who leads their partitions, and at which addresses. */
public record MetadataHandler(
        BrokerIdentity identity,
        BrokerAddresses addresses,
        MetadataStore metadata,
        Topics topics,
        TopicRegistry registry,
        boolean autoCreateAllowed,
        int maxRequestBytes)
        implements HandlerSet {
    /** For queues: a worker takes a few jobs at a time, and for each of them a compressed batch is sent whole. */
    private static final int SMALL_BATCH_BYTES = 16 << 10;

    /** Large batches fill requests to the producer's {@code max.request.size}, and a frame above the broker's limit is never retried in parts. */
    private static final int LARGE_REQUEST_BYTES = 2 << 20;

    private static final int NO_CONTROLLER = -1;

    /** A topic is described in a fraction of the time that it takes to change one. */
    private static final int NAMES_PER_CHANGE = 10;

    /** Of all topics. Those that exist cost no failure. */
    private static final int PARTITIONS_PER_CHANGE = 50;

    /** By one request: each takes some milliseconds of the disk, also after the client has gone. Clients ask again for the others. */
    private static final int MAX_CREATIONS = 100;

    @Override
    public void addTo(Dispatcher dispatcher) {
        Offload offload = dispatcher.offload();
        Handler<Metadata.Request, Metadata.Result> handler = (request, exchange) -> handle(request, exchange, offload);
        dispatcher.with(
                ApiMethod.METADATA,
                offload.ifMany(
                        request -> request.topics
                                .map(names -> names.size() / NAMES_PER_CHANGE)
                                .orElseGet(() -> metadata.totalPartitions() / PARTITIONS_PER_CHANGE),
                        handler));
    }

    private void handle(Metadata.Request request, Exchange<Metadata.Result> exchange, Offload offload) {
        Access access = exchange.client().access();
        Map<String, CompletableFuture<Void>> creations = new HashMap<>();
        if (request.autoCreate && autoCreateAllowed) {
            for (String name : request.topics.orElse(List.of())) {
                if (creations.size() < MAX_CREATIONS && metadata.isMissing(access, name)) {
                    creations.computeIfAbsent(name, missing -> create(access, missing));
                }
            }
        }
        if (creations.isEmpty()) {
            exchange.reply(answer(request, exchange, Map.of()));
            return;
        }
        CompletableFuture<Void> created = Futures.allOf(creations.values());
        offload.replyWith(
                exchange,
                created.exceptionally(failure -> null), // the answer tells it
                done -> answer(request, exchange, creations));
    }

    /** Without a controller the client is told at once, and asks again: it may need the other topics of its request meanwhile. */
    private CompletableFuture<Void> create(Access access, String name) {
        return metadata.isCluster() && metadata.controller().isEmpty()
                ? CompletableFuture.failedFuture(BrokerException.ofElement(
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "topic " + name + " cannot be created now: the cluster has no controller at the moment"))
                : topics.autoCreate(access, name);
    }

    private Metadata.Result answer(
            Metadata.Request request,
            Exchange<Metadata.Result> exchange,
            Map<String, CompletableFuture<Void>> creations) {
        Client client = exchange.client();
        Access access = client.access();
        List<Metadata.Topic> answers = new ArrayList<>();
        if (request.topics.isEmpty()) {
            metadata.topics(access).forEach(topic -> answers.add(describe(client, request, topic)));
        } else {
            for (String name : request.topics.get()) {
                answers.add(describe(client, request, name, Optional.ofNullable(creations.get(name))));
            }
        }
        List<Metadata.Broker> brokers = addresses.all(client);
        return new Metadata.Result(
                identity.clusterId(),
                metadata.isCluster() ? controller(brokers, client) : identity.brokerId(),
                brokers,
                answers,
                metadata.hasSchemas(),
                metadata.mayHaveStreamsGroups(),
                request.topics.isEmpty() && changesDefaultsOfHiddenTopics(access));
    }

    private boolean changesDefaultsOfHiddenTopics(Access access) {
        return !access.isUnrestricted()
                && access.allowsCluster(AclOperation.ALTER_CONFIGS)
                && metadata.hidesTopicsFrom(access);
    }

    /** Clients send changes to the controller, and any broker takes them. So one stands in if they are not told of it. */
    private int controller(List<Metadata.Broker> listed, Client client) {
        int id = metadata.controller().orElse(NO_CONTROLLER);
        return id == NO_CONTROLLER || addresses.known(id, client).isPresent()
                ? id
                : listed.stream()
                        .mapToInt(broker -> broker.id)
                        .filter(metadata.running()::contains)
                        .min()
                        .orElse(NO_CONTROLLER);
    }

    private Metadata.Topic describe(
            Client client, Metadata.Request request, String name, Optional<CompletableFuture<Void>> creation) {
        try {
            creation.filter(CompletableFuture::isCompletedExceptionally).ifPresent(CompletableFuture::join);
            TopicName.check(name);
            return describe(client, request, metadata.topic(client.access(), AclOperation.DESCRIBE, name));
        } catch (RuntimeException e) {
            RpcError error = RpcError.of(BrokerException.of(e));
            return new Metadata.Topic(name, Optional.empty(), false, 1, List.of(), Optional.of(error));
        }
    }

    private Metadata.Topic describe(Client client, Metadata.Request request, TopicImage topic) {
        Metadata.Topic described = new Metadata.Topic(
                topic.name(),
                Optional.of(topic.topicId()),
                topic.isInternal(),
                replicationFactor(topic),
                request.leadersOnly ? List.of() : partitions(client, topic),
                Optional.empty(),
                topic.mirror().map(copy -> copy.mirror()),
                topic.isTiered(),
                request.leadersOnly ? Optional.of(leaders(client, topic)) : Optional.empty());
        if (!request.leadersOnly) {
            return described;
        }
        boolean mayGrow = maxRequestBytes >= LARGE_REQUEST_BYTES
                && QueueTopics.consumedBy(topic).isEmpty();
        return registry.maxBatchBytes(client.access(), topic.name())
                .map(bytes -> mayGrow ? bytes : Math.min(bytes, SMALL_BATCH_BYTES))
                .map(described::withMaxBatchBytes)
                .orElse(described);
    }

    private List<Metadata.Partition> partitions(Client client, TopicImage topic) {
        Set<Integer> running = metadata.running();
        IntUnaryOperator reachable = reachableLeaders(client);
        IntFunction<Metadata.Partition> description = metadata.isCluster()
                ? partition -> replicated(topic, partition, running, reachable)
                : partition -> single(client.access(), topic, partition);
        return IntStream.range(0, topic.partitionCount()).mapToObj(description).toList();
    }

    private Metadata.Leaders leaders(Client client, TopicImage topic) {
        List<Integer> ids = new ArrayList<>();
        List<Integer> epochs = new ArrayList<>();
        if (metadata.isCluster()) {
            IntUnaryOperator reachable = reachableLeaders(client);
            for (PartitionImage partition : topic.replicas()) {
                ids.add(reachable.applyAsInt(partition.leader()));
                epochs.add(partition.leaderEpoch());
            }
        } else {
            for (Metadata.Partition partition : partitions(client, topic)) {
                ids.add(partition.leader);
                epochs.add(partition.leaderEpoch);
            }
        }
        return new Metadata.Leaders(ids, epochs);
    }

    /** Hides a leader that lacks the client's listener. It looks each broker up once. */
    private IntUnaryOperator reachableLeaders(Client client) {
        Map<Integer, Integer> known = new HashMap<>();
        return leader ->
                known.computeIfAbsent(leader, id -> addresses.isOutOfReach(id, client) ? PartitionImage.NO_LEADER : id);
    }

    private Metadata.Partition single(Access access, TopicImage topic, int partition) {
        Optional<Partition> served = // empty if it could not be created
                registry.find(access, AclOperation.DESCRIBE, topic.name(), partition);
        List<Integer> replicas = List.of(identity.brokerId());
        return new Metadata.Partition(
                partition,
                identity.brokerId(),
                served.map(Partition::leaderEpoch).orElse(0),
                replicas,
                replicas,
                served.filter(Partition::isOutOfService).isPresent() ? replicas : List.of());
    }

    private Metadata.Partition replicated(
            TopicImage topic, int partition, Set<Integer> running, IntUnaryOperator reachable) {
        PartitionImage image = topic.replicas().get(partition);
        TopicPartition id = new TopicPartition(topic.name(), partition);
        List<Integer> offline = image.replicas().stream()
                .filter(broker -> !running.contains(broker) || hasFailed(broker, id, image))
                .toList();
        return new Metadata.Partition(
                partition,
                reachable.applyAsInt(image.leader()),
                image.leaderEpoch(),
                image.replicas(),
                image.isr(),
                offline,
                new Metadata.SpecialReplicas(image.elr(), image.lastIsr(), image.adding(), image.removing()));
    }

    /**
     * This broker knows of its own replica at once, also without a controller. A report about a member of the ISR is outdated, because
     * the controller takes an offline replica out of it.
     */
    private boolean hasFailed(int broker, TopicPartition id, PartitionImage image) {
        return (broker == identity.brokerId() && registry.isOutOfService(id))
                || (!image.isr().contains(broker) && metadata.hasReportedOffline(broker, id));
    }

    /** As many as there are now, if the topic follows the size of the cluster. */
    private static int replicationFactor(TopicImage topic) {
        return topic.replicationFactor() > 0
                ? topic.replicationFactor()
                : topic.replicas().get(0).replicas().size();
    }
}
