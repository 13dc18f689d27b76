package io.minikafka.broker.handler;

import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.broker.topic.LogChecks;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeDamage;
import java.util.concurrent.CompletableFuture;

/** {@code checkLog} and {@code describeDamage}. */
public record DamageHandlers(LogChecks checks) implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        Handler<DescribeDamage.Request, DescribeDamage.Result> describe = (request, exchange) -> dispatcher
                .offload()
                .replyWith(exchange, CompletableFuture.completedFuture(checks), LogChecks::describe);
        dispatcher
                .with(ApiMethod.CHECK_LOG, Handler.ofRequest(checks::check))
                .with(ApiMethod.DESCRIBE_DAMAGE, describe);
    }
}
