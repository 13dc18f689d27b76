package io.minikafka.broker.http;

import io.minikafka.broker.request.LargeResponses;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.api.ApiMethod;
import java.util.Optional;

/** {@code POST /rpc}: any method of the protocol, in JSON alone. Also serves the two paths of a queue, which name their method. */
final class RpcRoute implements RouteHandler {
    private final JsonRpc rpc;
    private final Optional<ApiMethod> ofQueue;

    /** @param ofQueue empty if the body names the method */
    RpcRoute(JsonRpc rpc, Optional<ApiMethod> ofQueue) {
        this.ofQueue = ofQueue;
        this.rpc = rpc;
    }

    @Override
    public void check(HttpCall call) {
        SameOrigin.requireJson(call);
    }

    @Override
    public void handle(HttpCall call) {
        LargeResponses answers = rpc.dispatcher().offload().largeResponses();
        RpcOverHttp exchange =
                ofQueue.isPresent() ? QueueOverHttp.of(call, answers, ofQueue.get()) : new RpcOverHttp(call, answers);
        exchange.serve(rpc);
    }
}
