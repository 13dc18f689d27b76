package io.minikafka.broker.handler;

import io.minikafka.broker.cluster.ClusterRequests;
import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.request.BrokerAddresses;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.api.BrokerHeartbeat;
import io.minikafka.common.api.CheckLink;
import io.minikafka.common.api.CheckRemoval;
import io.minikafka.common.api.CheckStop;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.DescribeLinks;
import io.minikafka.common.api.FollowMetadata;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;

/** The JSON-RPC methods of a cluster's controller and metadata. Each broker of a cluster has them, even while it starts. */
public record ControllerHandlers(ClusterRequests requests) implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<DescribeCluster.Request, DescribeCluster.Result> describe = (request, exchange) -> exchange.replyWith(
                requests.describe(request).thenApply(result -> forClient(result, exchange.client(), dispatcher)));
        Handler<BrokerHeartbeat.Request, BrokerHeartbeat.Result> heartbeat = (request, exchange) ->
                exchange.replyWith(requests.heartbeat(request, exchange.client().channel()));
        Handler<CheckStop.Request, CheckStop.Result> checkStop =
                (request, exchange) -> exchange.replyWith(requests.checks().stop(request));
        Handler<CheckRemoval.Request, CheckRemoval.Result> checkRemoval =
                (request, exchange) -> exchange.replyWith(requests.checks().removal(request));
        Handler<CheckLink.Request, CheckLink.Result> checkLink =
                (request, exchange) -> exchange.reply(requests.checkLink(request));
        Handler<DescribeLinks.Request, DescribeLinks.Result> describeLinks =
                (request, exchange) -> exchange.reply(requests.links()
                        .describe(topic ->
                                exchange.client().access().allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic)));
        dispatcher
                .with(ApiMethod.API_VERSIONS, ControllerHandlers::nameOnly) // until the broker has started
                .with(ApiMethod.DESCRIBE_CLUSTER, describe)
                .with(ApiMethod.REGISTER_BROKER, Handler.ofRequest(requests::register))
                .with(ApiMethod.BROKER_HEARTBEAT, heartbeat)
                .with(ApiMethod.ALTER_PARTITIONS, Handler.ofRequest(requests::alterPartitions))
                .with(ApiMethod.CHANGE_METADATA, Handler.ofRequest(requests::change))
                .with(ApiMethod.FOLLOW_METADATA, this::follow)
                .with(ApiMethod.ELECT_LEADERS, Handler.ofRequest(requests::electLeaders))
                .with(ApiMethod.REASSIGN_PARTITIONS, Handler.ofRequest(requests::reassign))
                .with(ApiMethod.REMOVE_BROKER, Handler.ofRequest(requests::removeBroker))
                .with(ApiMethod.CHECK_LINK, checkLink)
                .with(ApiMethod.DESCRIBE_LINKS, describeLinks)
                .with(ApiMethod.CHECK_STOP, checkStop)
                .with(ApiMethod.CHECK_REMOVAL, checkRemoval);
    }

    /**
     * Replaces the inter-broker addresses with those for this client. Other brokers get the inter-broker addresses, and so do all
     * clients while this broker starts.
     */
    private static DescribeCluster.Result forClient(
            DescribeCluster.Result result, Client client, Dispatcher dispatcher) {
        if (client.isBroker() || dispatcher.forwarding() == null) {
            return result;
        }
        BrokerAddresses addresses = dispatcher.forwarding().addresses();
        return result.withBrokers(result.brokers.stream()
                .map(broker -> addresses
                        .known(broker.id, client)
                        .map(at -> new DescribeCluster.Broker(
                                broker.id, at.host, at.port, broker.state, broker.leaving, broker.rack, broker.role))
                        .orElse(broker))
                .toList());
    }

    private static void nameOnly(ApiVersions.Request request, Exchange<ApiVersions.Result> exchange) {
        exchange.client().named(ClientName.of(request.clientName, request.clientVersion));
        throw new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "the broker is starting");
    }

    private void follow(FollowMetadata.Request request, Exchange<FollowMetadata.Result> exchange) {
        if (request.withSecrets) {
            exchange.client().access().requireCluster(AclOperation.CLUSTER_ACTION);
        }
        CompletableFuture<Void> end = new CompletableFuture<>();
        exchange.client().inFlight().waitFor(end);
        exchange.replyWith(requests.follow(request, end));
    }
}
