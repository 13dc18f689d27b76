package io.minikafka.broker.handler;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.metadata.BrokerIdentity;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.request.Offload;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.DescribeBroker;
import io.minikafka.common.api.OpenRpc;
import io.minikafka.common.api.RpcDiscover;

/** The methods about the broker itself and its coordinators. */
public record ClusterHandlers(BrokerIdentity identity, CoordinatorFinder coordinators, BrokerDescription description)
        implements HandlerSet {
    private static final int PROTOCOL = 1;

    @Override
    public void addTo(Dispatcher dispatcher) {
        Offload offload = dispatcher.offload();
        Handler<DescribeBroker.Request, DescribeBroker.Result> describeBroker = (request, exchange) -> offload.run(
                exchange,
                Cost.HIGH,
                () -> exchange.reply(description.now(exchange.client().access())));
        Handler<RpcDiscover.Request, RpcDiscover.Result> discover = (request, exchange) ->
                offload.run(exchange, Cost.HIGH, () -> exchange.reply(new RpcDiscover.Result(OpenRpc.read())));
        dispatcher
                .with(ApiMethod.API_VERSIONS, this::apiVersions)
                .with(ApiMethod.RPC_DISCOVER, discover)
                .with(ApiMethod.FIND_COORDINATOR, coordinators)
                .with(ApiMethod.DESCRIBE_BROKER, describeBroker);
    }

    private void apiVersions(ApiVersions.Request request, Exchange<ApiVersions.Result> exchange) {
        exchange.client().named(ClientName.of(request.clientName, request.clientVersion));
        exchange.reply(new ApiVersions.Result(
                identity.brokerId(),
                identity.clusterId(),
                "mini-kafka",
                identity.version(),
                PROTOCOL,
                ApiMethod.wireNames()));
    }
}
