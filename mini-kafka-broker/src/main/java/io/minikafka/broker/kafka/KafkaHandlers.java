package io.minikafka.broker.kafka;

import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.wire.BrokerResponse;
import io.minikafka.wire.ServedApi;
import io.minikafka.wire.WithError;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One handler for each API. Those of features are created when the first of their requests comes.
 *
 * <p>Threads: any, once {@link #complete} has returned. The monitor of {@code onDemand} lets one thread create their handlers.
 */
public final class KafkaHandlers {
    private final Dispatcher dispatcher;
    private final OncePerMinute strangers = new OncePerMinute();
    private final OncePerMinute unhandledErrors = new OncePerMinute();
    private final Map<KafkaApi, ApiHandler<?, ?>> handlers = new ConcurrentHashMap<>();
    private final Map<KafkaApi, RequestStats.OfMethod> stats = new EnumMap<>(KafkaApi.class);
    private final Map<KafkaApi, Consumer<KafkaHandlers>> onDemand = new EnumMap<>(KafkaApi.class);
    private final SessionBudget sessionBudget = new SessionBudget();

    /** Every request passes {@code dispatcher}. */
    public KafkaHandlers(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
        for (KafkaApi api : KafkaApi.values()) {
            stats.put(api, dispatcher.requests().of(api.methodName()));
        }
    }

    public <Q, R extends BrokerResponse> void add(
            ServedApi<Q, R> served, ApiHandler.Handler<Q, R> handler, ApiHandler.Failure<Q, R> failure) {
        KafkaApi api = KafkaApi.of(served.key());
        handlers.put(api, new ApiHandler<>(api, served.reader(), handler, failure));
    }

    /** For an API whose response to a failed request has nothing but the error. */
    public <Q, R extends BrokerResponse & WithError> void add(
            ServedApi<Q, R> served, ApiHandler.Handler<Q, R> handler) {
        Supplier<R> empty = served.emptyResponse();
        add(served, handler, (request, call, failure) -> call.setError(empty.get(), failure));
    }

    /** The first request for one of {@code apis} runs {@code add}, which has to add the handlers of all of them. */
    public KafkaHandlers withOnDemand(Consumer<KafkaHandlers> add, KafkaApi... apis) {
        for (KafkaApi api : apis) {
            onDemand.put(api, add);
        }
        return this;
    }

    /** Checks that every API that is offered is served. */
    public KafkaHandlers complete() {
        Set<KafkaApi> missing = EnumSet.allOf(KafkaApi.class);
        missing.removeAll(onDemand.keySet());
        missing.removeAll(handlers.keySet());
        if (!missing.isEmpty()) {
            throw new IllegalStateException("no handlers for " + missing);
        }
        return this;
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    /** Limits the partitions of all fetch sessions, including the sessions of features. */
    public SessionBudget sessionBudget() {
        return sessionBudget;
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
        synchronized (onDemand) {
            if (!handlers.containsKey(api)) {
                onDemand.get(api).accept(this);
            }
            return handlers.get(api);
        }
    }

    RequestStats.OfMethod stats(KafkaApi api) {
        return stats.get(api);
    }
}
