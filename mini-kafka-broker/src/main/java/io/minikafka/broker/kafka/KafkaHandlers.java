package io.minikafka.broker.kafka;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.stats.RequestStats;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One handler for each API. Those of share groups are created when the first of their requests comes.
 *
 * <p>Threads: any, once {@link #complete} has returned. The monitor of {@code shareApis} lets one thread create their handlers.
 */
final class KafkaHandlers {
    private final Dispatcher dispatcher;
    private final OncePerMinute strangers = new OncePerMinute();
    private final OncePerMinute unhandledErrors = new OncePerMinute();
    private final Map<KafkaApi, ApiHandler<?, ?>> handlers = new ConcurrentHashMap<>();
    private final Map<KafkaApi, RequestStats.OfMethod> stats = new EnumMap<>(KafkaApi.class);
    private final Set<KafkaApi> shareApis =
            EnumSet.range(KafkaApi.SHARE_GROUP_HEARTBEAT, KafkaApi.DELETE_SHARE_GROUP_OFFSETS);
    private Runnable addShareHandlers;

    /** Every request passes {@code dispatcher}. */
    KafkaHandlers(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
        for (KafkaApi api : KafkaApi.values()) {
            stats.put(api, dispatcher.requests().of(api.methodName()));
        }
    }

    <Q, R> KafkaHandlers with(
            KafkaApi api,
            ApiHandler.Reader<Q> reader,
            ApiHandler.Handler<Q, R> handler,
            ApiHandler.Failure<Q, R> failure,
            ApiHandler.Writer<R> writer) {
        handlers.put(api, new ApiHandler<>(api, reader, handler, failure, writer));
        return this;
    }

    /**
     * Checks that every API that is offered is served.
     *
     * @param forShareGroups adds the handlers of share groups, when a client first needs one
     */
    KafkaHandlers complete(Runnable forShareGroups) {
        addShareHandlers = forShareGroups;
        Set<KafkaApi> missing = EnumSet.allOf(KafkaApi.class);
        missing.removeAll(shareApis);
        missing.removeAll(handlers.keySet());
        if (!missing.isEmpty()) {
            throw new IllegalStateException("no handlers for " + missing);
        }
        return this;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    /** For the log line about clients that do not log in. */
    OncePerMinute strangers() {
        return strangers;
    }

    /** For the log line about errors that {@link HandledErrors} does not have. */
    OncePerMinute unhandledErrors() {
        return unhandledErrors;
    }

    ApiHandler<?, ?> of(KafkaApi api) {
        ApiHandler<?, ?> handler = handlers.get(api);
        if (handler != null) {
            return handler;
        }
        synchronized (shareApis) {
            if (!handlers.containsKey(api)) {
                addShareHandlers.run();
            }
            return handlers.get(api);
        }
    }

    RequestStats.OfMethod stats(KafkaApi api) {
        return stats.get(api);
    }
}
