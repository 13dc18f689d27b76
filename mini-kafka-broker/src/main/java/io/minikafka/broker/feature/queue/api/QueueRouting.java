package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.cluster.forward.Brokers;
import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.cluster.forward.JsonResult;
import io.minikafka.broker.cluster.forward.MethodRouter;
import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Forwarding.Forwarded;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Finds the leaders for {@code receive} and {@code acknowledge}. Requests about records that a connection holds are never
 * forwarded: the leader has to see that connection end.
 */
public final class QueueRouting {

    private final Forwarder forwarder;
    private final PartitionLeaders leaders;
    private final Brokers brokers;

    public QueueRouting(Forwarder forwarder) {
        this.forwarder = forwarder;
        this.leaders = forwarder.leaders();
        this.brokers = forwarder.brokers();
    }

    /**
     * See {@link MethodRouter#route}.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_PARAMS} if the request names another broker, and cannot be forwarded
     */
    public Optional<Forwarded> route(ApiMethod method, JsonObject params, OptionalInt named) {
        if (named.isPresent()) {
            if (named.getAsInt() != brokers.self() && isForConnection(method, params)) {
                throw params.wrong("forwardTo", "none for records that the connection holds; connect to that broker");
            }
            return forwarder.to(named, method, params);
        }
        if (isForConnection(method, params)) {
            return Optional.empty();
        }
        return method == ApiMethod.RECEIVE ? receive(params) : acknowledge(params);
    }

    private static boolean isForConnection(ApiMethod method, JsonObject params) {
        return method == ApiMethod.RECEIVE ? params.bool("untilDisconnect", false) : params.has("partitions");
    }

    /** Returns empty if this broker serves the request itself: it leads all partitions, or it can report the request's error. */
    private Optional<Forwarded> receive(JsonObject params) {
        Set<String> topics = Set.copyOf(params.strings("topics"));
        if (topics.stream().anyMatch(topic -> leaders.partitionCount(topic) == 0)) {
            return Optional.empty();
        }
        Set<OptionalInt> now = leadersOf(topics);
        if (now.stream().allMatch(OptionalInt::isEmpty) || now.equals(Set.of(OptionalInt.of(brokers.self())))) {
            return Optional.empty();
        }
        return Optional.of((client, waits) -> new JsonReceive(params, () -> leadersOf(topics), brokers, client)
                .ask(waits)
                .thenApply(JsonResult::new));
    }

    /** Contains an empty element if a partition has no leader. */
    private Set<OptionalInt> leadersOf(Set<String> topics) {
        return topics.stream().flatMap(leaders::ofTopic).collect(Collectors.toSet());
    }

    /** Sends each leader its receipts. A leader that fails does not concern the receipts of the others. */
    private Optional<Forwarded> acknowledge(JsonObject params) {
        Map<String, String> topics = brokers.topicNamesById();
        Acknowledge.Request request = (Acknowledge.Request) ApiMethod.ACKNOWLEDGE.readRequest(params);
        Map<Integer, Map<Acknowledge.Type, List<String>>> byLeader = new TreeMap<>();
        request.receipts.forEach((type, texts) -> texts.forEach(text -> {
            Receipt receipt = Receipt.parse(text);
            int leader = Optional.ofNullable(topics.get(TopicIds.text(receipt.topicId())))
                    .map(topic -> leaders.of(new TopicPartition(topic, receipt.partition()))
                            .orElse(brokers.self()))
                    .orElse(brokers.self());
            byLeader.computeIfAbsent(leader, id -> new EnumMap<>(Acknowledge.Type.class))
                    .computeIfAbsent(type, first -> new ArrayList<>())
                    .add(text);
        }));
        return isOnlySelf(byLeader.keySet())
                ? Optional.empty()
                : Optional.of((client, waits) -> {
                    List<CompletableFuture<Acknowledge.Result>> parts = new ArrayList<>();
                    byLeader.forEach((leader, own) -> parts.add(ask(client, leader, request.part(own))));
                    return Futures.results(parts).thenApply(results -> merged(request, results));
                });
    }

    private boolean isOnlySelf(Set<Integer> ids) {
        return ids.stream().allMatch(id -> id == brokers.self());
    }

    private CompletableFuture<Acknowledge.Result> ask(Client client, int leader, Acknowledge.Request part) {
        return brokers.ask(client, leader, ApiMethod.ACKNOWLEDGE, Brokers.read(part))
                .thenApply(part::readResult)
                .exceptionally(failure -> {
                    Optional<RpcError> error = Optional.of(RpcError.of(BrokerException.of(failure)));
                    return part.result(receipt -> error, 0);
                });
    }

    private static Acknowledge.Result merged(Acknowledge.Request request, List<Acknowledge.Result> parts) {
        Map<String, Optional<RpcError>> errors = new HashMap<>();
        parts.forEach(part -> part.receipts.forEach(outcome -> errors.put(outcome.receipt, outcome.error)));
        return request.result(
                errors::get, parts.stream().mapToInt(part -> part.lockMs).max().orElse(0));
    }
}
