package io.minikafka.broker.feature.loss;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.broker.feature.Feature;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.api.PlanMoves;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Adds {@code checkLoss} and {@code planMoves}. Any broker serves them, and {@code checkAccessChange}, for its whole cluster.
 *
 * <p>Threads: the rules wait for other requests, so each method has a thread of its own, which serves one request at a time.
 */
public final class LossFeature implements Feature {
    private volatile Forwarder cluster; // null on a single broker; set before the first request
    private volatile boolean allowsWithoutAcls; // set at the start

    @Override
    public void addRouting(Forwarder forwarder) {
        cluster = forwarder;
        forwarder.withRouter(
                (method, params, named) ->
                        Optional.of(new AccessChangeOfCluster(forwarder.brokers(), params, allowsWithoutAcls)),
                ApiMethod.CHECK_ACCESS_CHANGE);
    }

    @Override
    public void start(FeatureContext broker) {
        allowsWithoutAcls = broker.config().security().allowsWithoutAcls();
        Executor thread = broker.lifecycle().thread("mini-kafka-loss-checks");
        Executor planner = broker.lifecycle().thread("mini-kafka-move-plans");
        broker.dispatcher()
                .withOnDemand(() -> handlers(broker, thread, planner), ApiMethod.CHECK_LOSS, ApiMethod.PLAN_MOVES);
    }

    private HandlerSet handlers(FeatureContext broker, Executor thread, Executor planner) {
        Handler<CheckLoss.Request, CheckLoss.Result> handler = (request, exchange) -> {
            CallsOfClient calls = callsOf(exchange.client(), broker);
            LossCheck rules = new LossCheck(
                    calls,
                    new Losses(calls, broker.clock().millis(), broker.config().autoCreateTopics()));
            exchange.replyWith(calls.runOn(thread, () -> rules.check(request)));
        };
        Handler<PlanMoves.Request, PlanMoves.Result> planMoves = (request, exchange) -> {
            CallsOfClient calls = callsOf(exchange.client(), broker);
            exchange.replyWith(calls.runOn(planner, () -> BalancePlan.serve(calls, request)));
        };
        return dispatcher -> dispatcher.with(ApiMethod.CHECK_LOSS, handler).with(ApiMethod.PLAN_MOVES, planMoves);
    }

    private CallsOfClient callsOf(Client client, FeatureContext broker) {
        return new CallsOfClient(client, broker.dispatcher(), Optional.ofNullable(cluster));
    }
}
