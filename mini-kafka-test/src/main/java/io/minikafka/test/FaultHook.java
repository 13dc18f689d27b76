package io.minikafka.test;

import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.api.Receive;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.function.Consumer;

/** Brings the faults of a test to the requests of its clients. Threads: any. */
final class FaultHook implements RequestHook {
    private final Faults faults;
    private final ChannelGroup connections = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
    private volatile TopicRegistry topics; // null while no client is served

    FaultHook(Faults faults) {
        this.faults = faults;
    }

    Faults faults() {
        return faults;
    }

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        connections.add(exchange.client().channel());
        Consumer<Exchange<R>> serving = each -> handler.accept(withSeparateAcknowledgements(request, each));
        HitRequest<R> hit = new HitRequest<>(request, exchange, serving, faults.held());
        TopicRegistry known = topics;
        if (known == null) {
            hit.disconnect();
        } else {
            faults.actionFor(SeenRequest.of(exchange.method(), clientId, request, known))
                    .ifPresentOrElse(action -> action.accept(hit), () -> serving.accept(exchange));
        }
    }

    /** Does not tell a share consumer that a receive can carry acknowledgements, so that faults of ShareAcknowledge hit all of them. */
    @SuppressWarnings("unchecked") // the answer is of the class that belongs to the request
    private static <R> Exchange<R> withSeparateAcknowledgements(Object request, Exchange<R> exchange) {
        if (request instanceof Receive.Request receive
                && receive.format == Receive.Format.BATCHES
                && receive.acknowledge.isEmpty()) {
            return exchange.translated(answer -> {
                Receive.Result result = (Receive.Result) answer;
                return (R) new Receive.Result(result.records, result.partitions, result.lockMs);
            });
        }
        return exchange;
    }

    /** From now on clients are served. */
    void open(TopicRegistry newTopics) {
        topics = newTopics;
    }

    /** Until {@link #open}, each client is disconnected with its first request. */
    void shut() {
        topics = null;
    }

    /** Closes all connections, whatever their clients wait for. */
    void disconnectAll() {
        shut();
        connections.close().awaitUninterruptibly();
    }
}
