package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.rpc.RpcService;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Futures;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Asks brokers of the cluster, this one too, in JSON.
 *
 * @param self the id of this broker
 * @param hasLogins whether the other brokers check what the client may do
 */
public record Brokers(
        int self, MetadataStore metadata, Dispatcher dispatcher, Peers peers, OpenFetches fetches, boolean hasLogins) {
    /** What a broker needs to answer, besides the time for which the request lets it wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Room for the envelope and its other fields. */
    private static final int ALWAYS_FITS_BYTES = RpcService.MAX_ENVELOPE_BYTES - (64 << 10);

    /** Asks all brokers that run, and returns their answers by id. Fails if one of them does not answer. */
    CompletableFuture<Map<Integer, JsonObject>> askAll(Client client, ApiMethod method, JsonObject params) {
        return askAll(client, method, params, id -> isRunning(id, metadata.image()));
    }

    /** The same without those that do not answer while there is no controller. This node is asked in any role and state. */
    CompletableFuture<Map<Integer, JsonObject>> askReachable(Client client, ApiMethod method, JsonObject params) {
        return askAll(
                client, method, params, id -> id == self || metadata.running().contains(id));
    }

    private CompletableFuture<Map<Integer, JsonObject>> askAll(
            Client client, ApiMethod method, JsonObject params, IntPredicate isRunning) {
        Map<Integer, CompletableFuture<Optional<JsonObject>>> answers = new TreeMap<>();
        Set<Integer> nodes = new TreeSet<>(metadata.image().brokers().keySet());
        nodes.add(self);
        for (int id : nodes) {
            if (isRunning.test(id)) {
                answers.put(
                        id,
                        ask(client, id, method, params)
                                .handle((answer, failure) -> answer(id, answer, failure, isRunning)));
            }
        }
        return Futures.allOf(answers.values()).thenApply(done -> {
            Map<Integer, JsonObject> all = new TreeMap<>();
            answers.forEach((id, answer) -> answer.join().ifPresent(result -> all.put(id, result)));
            return all;
        });
    }

    /** Asks each of the other brokers that can have partitions. The answer of one that does not run is a failure. */
    public <R extends ApiMessage> Map<Integer, CompletableFuture<R>> askOthers(Client client, ApiRequest<R> request) {
        Map<Integer, CompletableFuture<R>> answers = new TreeMap<>();
        for (BrokerImage broker : metadata.image().brokers().values()) {
            if (broker.id() != self && broker.role() != NodeRole.CONTROLLER) {
                answers.put(
                        broker.id(),
                        metadata.running().contains(broker.id())
                                ? ask(client, broker.id(), request.method(), read(request))
                                        .thenApply(request::readResult)
                                : CompletableFuture.failedFuture(
                                        new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "it is not running")));
            }
        }
        return answers;
    }

    private static boolean isRunning(int broker, MetadataImage image) {
        BrokerImage found = image.brokers().get(broker);
        return found != null && found.state() != BrokerImage.State.FENCED;
    }

    /** Empty if the broker has stopped meanwhile. */
    private static Optional<JsonObject> answer(
            int broker, JsonObject answer, Throwable failure, IntPredicate isRunning) {
        if (failure != null && isRunning.test(broker)) {
            throw BrokerException.of(failure).explaining("broker " + broker);
        }
        return Optional.ofNullable(answer);
    }

    public CompletableFuture<JsonObject> ask(Client client, int broker, ApiMethod method, JsonObject params) {
        return ask(client, broker, method, params, 0);
    }

    /** Sends a request that lets the broker wait for {@code waitMs} before it responds. */
    public CompletableFuture<JsonObject> ask(
            Client client, int broker, ApiMethod method, JsonObject params, int waitMs) {
        return send(client, broker, method, params, waitMs)
                .thenApply(result -> new ClientAddresses(addresses(), client).in(method, result));
    }

    /** Sends another broker a request with record batches, or for them. {@code response} gets the result and a copy of its batches. */
    public <R extends ApiMessage, T> CompletableFuture<T> exchange(
            Client client,
            int broker,
            ApiRequest<R> request,
            ByteBuffer batches,
            BiFunction<R, ByteBuffer, T> response) {
        return peers.exchange(
                broker,
                sender(client),
                request,
                Unpooled.wrappedBuffer(batches),
                TIMEOUT,
                reply -> response.apply(reply.result(), ByteBuffer.wrap(ByteBufUtil.getBytes(reply.attachment()))));
    }

    private Peers.Sender sender(Client client) {
        return hasLogins ? Peers.Sender.of(client.access()) : Peers.Sender.ofHost(client.host());
    }

    BrokerAddresses addresses() {
        return new BrokerAddresses(self, metadata);
    }

    private CompletableFuture<JsonObject> send(
            Client client, int broker, ApiMethod method, JsonObject params, int waitMs) {
        if (broker == self) {
            return askSelf(client, method, params);
        }
        boolean isRead = method == ApiMethod.FETCH || method == ApiMethod.RECEIVE;
        JsonRequest request = new JsonRequest(method, isRead ? withinQuota(params, client.maxReadBytes()) : params);
        if (client.requestBytes() > ALWAYS_FITS_BYTES && Json.bytes(request).length > ALWAYS_FITS_BYTES) {
            // It would end the connection, which other clients use, too.
            return CompletableFuture.failedFuture(new BrokerException(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "broker " + broker + " has to serve more than " + ALWAYS_FITS_BYTES
                            + " bytes of this request; allowed in a cluster: that many. Send fewer records at once"));
        }
        Duration timeout = TIMEOUT.plusMillis(waitMs);
        Supplier<CompletableFuture<JsonResult>> asking = () -> peers.askFor(sender(client), broker, request, timeout);
        return (isRead ? fetches.send(client.host(), broker, asking) : asking.get()).thenApply(JsonResult::json);
    }

    /** The leader does not apply the quotas of another broker's client. */
    private static JsonObject withinQuota(JsonObject params, int maxBytes) {
        return maxBytes < Integer.MAX_VALUE && params.int32("maxBytes", 0, Integer.MAX_VALUE, maxBytes) >= maxBytes
                ? params.with("maxBytes", (long) maxBytes)
                : params;
    }

    private CompletableFuture<JsonObject> askSelf(Client client, ApiMethod method, JsonObject params) {
        CompletableFuture<JsonObject> answer = new CompletableFuture<>();
        client.onLoop(() -> {
            try {
                dispatcher.dispatchPart(client, method, method.readRequest(params), new OwnAnswer(answer));
            } catch (BrokerException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    public static JsonObject read(Json.Writer value) {
        byte[] text = Json.bytes(value);
        return Json.readTrustedObject("result", new ByteArrayInputStream(text));
    }

    private record OwnAnswer(CompletableFuture<JsonObject> answer) implements Responder<ApiMessage> {
        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            regions.forEach(LogRegion::close); // none: JSON has no attachment
            answer.complete(read(result));
            return result.firstError();
        }

        @Override
        public void error(BrokerException failure) {
            answer.completeExceptionally(failure);
        }

        @Override
        public void none() {
            answer.completeExceptionally(new BrokerException(ErrorCode.NETWORK_EXCEPTION, "the client has gone"));
        }
    }

    public Map<String, String> topicNamesById() {
        Map<String, String> names = new HashMap<>();
        metadata.image().topics().forEach((name, topic) -> names.put(topic.topicId(), name));
        return names;
    }
}
