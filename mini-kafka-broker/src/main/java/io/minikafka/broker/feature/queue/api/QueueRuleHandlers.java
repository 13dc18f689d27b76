package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.queue.rules.LetterCounts;
import io.minikafka.broker.feature.queue.rules.QueueCalls;
import io.minikafka.broker.feature.queue.rules.QueueCreation;
import io.minikafka.broker.feature.queue.rules.SettlementStep;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.CountDeadLetters;
import io.minikafka.common.api.CreateQueue;
import io.minikafka.common.api.SettleDeadLetters;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * {@code createQueue}, {@code settleDeadLetters} and {@code countDeadLetters}, which any broker serves for its whole cluster.
 *
 * <p>Threads: the rules wait for other requests, so they have two threads of their own. Each serves one request at a time, which
 * bounds their memory, and a console that counts never delays a change.
 */
public final class QueueRuleHandlers implements HandlerSet {
    private final FeatureContext broker;
    private final Supplier<Optional<Forwarder>> forwarder;
    private final Executor changing;
    private final Executor counting;
    private final LetterCounts counts = new LetterCounts(); // owned by counting

    /** @param forwarder empty on a single broker */
    public QueueRuleHandlers(
            FeatureContext broker, Supplier<Optional<Forwarder>> forwarder, Executor changing, Executor counting) {
        this.broker = broker;
        this.forwarder = forwarder;
        this.changing = changing;
        this.counting = counting;
    }

    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<CreateQueue.Request, CreateQueue.Result> create = on(
                changing,
                (calls, request) ->
                        new QueueCreation(calls).create(request, broker.clock().millis()));
        Handler<SettleDeadLetters.Request, SettleDeadLetters.Result> settle = on(
                changing,
                (calls, request) ->
                        SettlementStep.run(calls, request, broker.clock().millis()));
        Handler<CountDeadLetters.Request, CountDeadLetters.Result> count = on(counting, counts::count);
        dispatcher
                .with(ApiMethod.CREATE_QUEUE, create)
                .with(ApiMethod.SETTLE_DEAD_LETTERS, settle)
                .with(ApiMethod.COUNT_DEAD_LETTERS, count);
    }

    private <Q extends ApiRequest<R>, R extends ApiMessage> Handler<Q, R> on(
            Executor thread, BiFunction<QueueCalls, Q, R> rule) {
        return (request, exchange) -> {
            CallsOfClient calls = new CallsOfClient(exchange.client(), broker.dispatcher(), forwarder.get());
            QueueCalls ofQueues = new QueueCalls(
                    calls,
                    broker.config().groups().limits().offsetMetadataMaxBytes(),
                    broker.dispatcher().producerByteRate(exchange.client()));
            exchange.replyWith(calls.runOn(thread, () -> rule.apply(ofQueues, request)));
        };
    }
}
