package io.minikafka.admin;

import io.minikafka.admin.Batch.Outcome;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.CoordinatorKey;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.RpcCall;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sends requests to the brokers that have to answer them. A single broker answers all, at any of its addresses.
 *
 * <p>Threads: the event loop.
 */
final class Routes {
    private final ClusterClient cluster;

    Routes(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /** One request for some elements; the outcomes have their order. */
    interface Question<E, V> {
        CompletableFuture<List<Outcome<V>>> ask(Connection broker, List<E> elements);
    }

    /** Builds the request only when there is a connection, so that it can say how much time is left. */
    <R> CompletableFuture<R> toAny(Supplier<RpcCall<R>> request) {
        return cluster.any().thenCompose(broker -> cluster.call(broker, request.get()));
    }

    <R> CompletableFuture<R> toCoordinator(CoordinatorKey key, RpcCall<R> request) {
        return cluster.refresh(Set.of(), false)
                .thenCompose(view -> unlessSingle(view, () -> cluster.coordinator(key)))
                .thenCompose(broker -> cluster.call(broker, request));
    }

    <R> CompletableFuture<R> toLeader(TopicPartition partition, RpcCall<R> request) {
        return withLeaders(Set.of(partition.topic()))
                .thenCompose(view -> leader(view, partition))
                .thenCompose(broker -> cluster.call(broker, request));
    }

    /** Fails with BROKER_ID_NOT_REGISTERED if no such broker runs. */
    <R> CompletableFuture<R> toBroker(int id, RpcCall<R> request) {
        return cluster.refresh(Set.of(), false)
                .thenCompose(view -> view.brokerIds().contains(id)
                        ? unlessSingle(view, () -> cluster.connection(id))
                        : unlisted(id, view))
                .thenCompose(broker -> cluster.call(broker, request));
    }

    /** Clients are not told of a node that is only a controller, so it is found only as the bootstrap server. */
    private CompletableFuture<Connection> unlisted(int id, Cluster view) {
        return cluster.bootstrap()
                .thenCompose(node -> cluster.call(node, new ApiVersions.Request(Optional.empty(), Optional.empty()))
                        .thenApply(told -> Optional.of(node).filter(found -> told.brokerId == id)))
                .exceptionally(unreachable -> Optional.empty())
                .thenApply(found -> found.orElseThrow(() -> new BrokerException(
                        ErrorCode.BROKER_ID_NOT_REGISTERED,
                        "no broker " + id + " runs; allowed: " + view.brokerIds()
                                + ", or a controller whose address is the bootstrap server")));
    }

    /** Asks all brokers at the same time. Fails if one of them fails. */
    <R> CompletableFuture<List<R>> toAll(RpcCall<R> request) {
        return cluster.refresh(Set.of(), false).thenCompose(view -> {
            List<CompletableFuture<R>> answers = view.brokerIds().stream()
                    .map(id -> unlessSingle(view, () -> cluster.connection(id))
                            .thenCompose(broker -> cluster.call(broker, request)))
                    .collect(Collectors.toUnmodifiableList());
            return Futures.allOf(answers).thenApply(done -> Values.list(answers, CompletableFuture::join));
        });
    }

    /** Asks the coordinator of each element. */
    <E, V> CompletableFuture<List<Outcome<V>>> toCoordinators(
            List<E> elements, Function<E, CoordinatorKey> key, Question<E, V> question) {
        return cluster.refresh(Set.of(), false)
                .thenCompose(view -> split(
                        elements,
                        element -> unlessSingle(view, () -> cluster.coordinator(key.apply(element))),
                        question));
    }

    /** Asks the leader of each element's partition. */
    <E, V> CompletableFuture<List<Outcome<V>>> toLeaders(
            List<E> elements, Function<E, TopicPartition> partition, Question<E, V> question) {
        Set<String> topics = elements.stream()
                .map(element -> partition.apply(element).topic())
                .collect(Collectors.toUnmodifiableSet());
        return withLeaders(topics)
                .thenCompose(view -> split(elements, element -> leader(view, partition.apply(element)), question));
    }

    private CompletableFuture<Connection> unlessSingle(Cluster view, Supplier<CompletableFuture<Connection>> route) {
        return view.brokerIds().size() == 1 ? cluster.any() : route.get();
    }

    private CompletableFuture<Cluster> withLeaders(Set<String> topics) {
        return cluster.refresh(Set.of(), false)
                .thenCompose(view -> view.brokerIds().size() == 1
                        ? CompletableFuture.completedFuture(view)
                        : cluster.refresh(topics, false));
    }

    /** Any broker can say what is wrong with a partition that has no leader. */
    private CompletableFuture<Connection> leader(Cluster view, TopicPartition partition) {
        OptionalInt leader = view.leader(partition);
        return leader.isPresent() ? unlessSingle(view, () -> cluster.connection(leader.getAsInt())) : cluster.any();
    }

    /** Sends one request to each broker. A broker that fails does not concern the elements of the others. */
    private static <E, V> CompletableFuture<List<Outcome<V>>> split(
            List<E> elements, Function<E, CompletableFuture<Connection>> route, Question<E, V> question) {
        List<Outcome<V>> outcomes = new ArrayList<>(Collections.nCopies(elements.size(), null));
        Map<Connection, List<Integer>> byBroker = new LinkedHashMap<>(); // the places of its elements
        List<CompletableFuture<Void>> found = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            int place = i;
            found.add(route.apply(elements.get(i)).handle((broker, failure) -> {
                if (failure == null) {
                    byBroker.computeIfAbsent(broker, first -> new ArrayList<>()).add(place);
                } else {
                    outcomes.set(place, failed(failure));
                }
                return null;
            }));
        }
        return Futures.allOf(found).thenCompose(none -> {
            List<CompletableFuture<Void>> answers = new ArrayList<>();
            byBroker.forEach((broker, places) -> answers.add(question.ask(broker, Values.list(places, elements::get))
                    .handle((told, failure) -> {
                        for (int i = 0; i < places.size(); i++) {
                            outcomes.set(places.get(i), failure == null ? told.get(i) : failed(failure));
                        }
                        return null;
                    })));
            return Futures.allOf(answers).thenApply(done -> outcomes);
        });
    }

    private static <V> Outcome<V> failed(Throwable failure) {
        return new Outcome<>(null, Optional.of(RpcError.of(BrokerException.of(failure))));
    }
}
