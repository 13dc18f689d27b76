package io.minikafka.broker.handler;

import io.minikafka.broker.overload.SingleFlight;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.HandlerSet;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeHistory;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * {@code describeHistory}.
 *
 * @param history completes on any thread
 */
public record HistoryHandler(Supplier<CompletableFuture<DescribeHistory.Result>> history) implements HandlerSet {
    @Override
    public void addTo(Dispatcher dispatcher) {
        SingleFlight<DescribeHistory.Result> shared = new SingleFlight<>(history);
        Handler<DescribeHistory.Request, DescribeHistory.Result> handler =
                (request, exchange) -> exchange.replyWith(shared.get());
        dispatcher.with(ApiMethod.DESCRIBE_HISTORY, handler);
    }
}
