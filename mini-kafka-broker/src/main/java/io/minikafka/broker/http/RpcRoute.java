package io.minikafka.broker.http;

import io.minikafka.broker.rpc.JsonRpc;

/** {@code POST /rpc}: any method of the protocol, in JSON alone. */
final class RpcRoute implements RouteHandler {
    private final JsonRpc rpc;

    RpcRoute(JsonRpc rpc) {
        this.rpc = rpc;
    }

    @Override
    public void check(HttpCall call) {
        SameOrigin.requireJson(call);
    }

    @Override
    public void handle(HttpCall call) {
        RpcOverHttp exchange = new RpcOverHttp(call, rpc.dispatcher().offload().largeResponses());
        call.attach(exchange);
        int bytes = call.body().readableBytes();
        exchange.client().requested(bytes);
        if (JsonRpc.isLarge(bytes)) {
            rpc.serveLarge(exchange.client(), bytes, exchange, exchange, () -> {});
        } else {
            rpc.serve(exchange.client(), exchange, exchange);
        }
    }
}
