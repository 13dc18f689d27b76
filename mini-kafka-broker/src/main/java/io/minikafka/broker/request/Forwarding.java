package io.minikafka.broker.request;

import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.ClientTls;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * In a cluster: has other brokers serve requests of simple clients, which do not know whom to ask. A single broker has none.
 *
 * <p>Threads: any.
 */
public interface Forwarding {
    /**
     * Where a request came from.
     *
     * @param isHttp whether the client can reach this broker only, as a web page
     * @param broker the one that has to answer, if the client names it
     */
    record Origin(boolean isHttp, OptionalInt broker) {
        public static final Origin CONNECTION = new Origin(false, OptionalInt.empty());
    }

    /** Has a request served. On the client's event loop. */
    @FunctionalInterface
    interface Forwarded {
        /** Runs {@code waits} on the event loop if the request has to wait. That lets the client's next request begin. */
        CompletableFuture<? extends ApiMessage> ask(Client client, Runnable waits);
    }

    /** Returns how to serve a request of which at least a part is for another broker; empty if this broker serves all of it. */
    Optional<Forwarded> route(ApiMethod method, JsonObject params, Origin origin);

    /** Where clients reach the brokers. */
    BrokerAddresses addresses();

    /** How this broker connects to the others; empty without TLS. */
    Optional<ClientTls> tls();

    /**
     * The partitions of a topic by the address of their leader, this broker included. Empty if this broker leads all of them, or can
     * say what is wrong.
     *
     * @param partitions empty for all
     */
    Map<InetSocketAddress, List<Integer>> otherLeaders(String topic, Optional<List<Integer>> partitions);
}
