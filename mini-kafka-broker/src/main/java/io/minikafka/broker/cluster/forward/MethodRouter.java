package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.request.Forwarding;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.rpc.JsonObject;
import java.util.Optional;
import java.util.OptionalInt;

/** Decides which broker serves a method of a feature. It is asked for every request that was not forwarded already. Threads: any. */
@FunctionalInterface
public interface MethodRouter {

    /**
     * Returns empty if this broker serves the request.
     *
     * @param namedBroker the broker that the client has asked for, which {@link Forwarder#to} reaches
     */
    Optional<Forwarding.Forwarded> route(ApiMethod method, JsonObject params, OptionalInt namedBroker);
}
