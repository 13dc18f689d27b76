package io.minikafka.broker.http;

import io.minikafka.broker.rpc.JsonRpc;

/**
 * A REST API that a feature serves on the broker's port, with its own routing table and its own format of errors. The router checks
 * the origin of each request before it asks for the route.
 *
 * <p>Threads: any event loop.
 */
public interface HttpApi {

    /** Decides by the path and the headers. It is called for every request, so it must not load the rest of the feature. */
    boolean serves(HttpCall call);

    /** Returns the route of a call that this API serves, or throws an {@link HttpRefusal}. */
    Route route(JsonRpc rpc, HttpCall call);

    /** Formats a refusal for the clients of this API. That includes refusals by the core, such as a failed login. */
    HttpAnswer refusal(HttpRefusal why);
}
