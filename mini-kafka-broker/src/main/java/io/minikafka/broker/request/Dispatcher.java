package io.minikafka.broker.request;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Quotas;
import io.minikafka.broker.stats.RequestStats;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Brings each request to its handler. Every request of every protocol passes {@link #serve}, so that a rule for all
 * requests has one place.
 *
 * <p>Threads: any. The one that starts the broker adds the handlers; in a cluster, some requests are served before that ends.
 */
public final class Dispatcher {
    private final RequestStats requests;
    private final Offload offload;
    private final WaitingRequests waiting;
    private final HandlerFailures failures = new HandlerFailures();
    private final ListingLimiter listings = new ListingLimiter();
    private final ListingLimiter forwardedListings =
            new ListingLimiter(); // they may wait for a broker that does not answer
    private RequestHook hook; // null in production
    private ChangeAudit changes; // null without logins and ACLs
    private volatile Quotas quotas; // null while a broker of a cluster starts
    private volatile Forwarding forwarding; // null for a single broker, and while a broker of a cluster starts
    private final Queue<HandlerSet> features = new ConcurrentLinkedQueue<>(); // whose handlers are not created yet
    private volatile Map<ApiMethod, Handler<?, ?>> handlers = new EnumMap<>(ApiMethod.class); // replaced, never changed

    public Dispatcher(RequestStats requests, Offload offload, WaitingRequests waiting) {
        this.requests = requests;
        this.waiting = waiting;
        this.offload = offload;
    }

    /** Has every request pass {@code newHook}. */
    public Dispatcher with(RequestHook newHook) {
        hook = newHook;
        return this;
    }

    /** Has changes written to the audit log. */
    public Dispatcher with(ChangeAudit newChanges) {
        changes = newChanges;
        return this;
    }

    /** Slows down clients whose quotas are used up. */
    public Dispatcher with(Quotas newQuotas) {
        quotas = newQuotas;
        return this;
    }

    /** Whether requests pass a {@link RequestHook}. */
    public boolean isHooked() {
        return hook != null;
    }

    /** Has other brokers of the cluster serve what is for them. */
    public Dispatcher with(Forwarding newForwarding) {
        forwarding = newForwarding;
        return this;
    }

    /** {@code null} if this broker serves all requests itself. */
    public Forwarding forwarding() {
        return forwarding;
    }

    /** The statistics of all requests. */
    public RequestStats requests() {
        return requests;
    }

    /** Where handlers do what takes too long for an event loop. */
    public Offload offload() {
        return offload;
    }

    /** The next request creates the handlers: a broker that starts has none to load. Those of a later feature win. */
    public Dispatcher with(HandlerSet feature) {
        features.add(feature);
        return this;
    }

    /** For a feature that many brokers never use: the first request for one of its {@code methods} loads and creates it. */
    @SuppressWarnings("unchecked") // as in handle
    public Dispatcher withOnDemand(Supplier<HandlerSet> feature, ApiMethod... methods) {
        return with(dispatcher -> {
            Handler<ApiRequest<ApiMessage>, ApiMessage> first = (request, exchange) -> {
                with(feature.get());
                ((Handler<ApiRequest<ApiMessage>, ApiMessage>) handlers().get(request.method()))
                        .handle(request, exchange);
            };
            for (ApiMethod method : methods) {
                with(method, first);
            }
        });
    }

    private Map<ApiMethod, Handler<?, ?>> handlers() {
        if (!features.isEmpty()) {
            synchronized (features) {
                while (!features.isEmpty()) {
                    features.element().addTo(this);
                    features.remove(); // after that, or another thread would not wait for its handlers
                }
            }
        }
        return handlers;
    }

    public <Q extends ApiRequest<R>, R extends ApiMessage> Dispatcher with(ApiMethod method, Handler<Q, R> handler) {
        synchronized (features) { // a request may add those of a feature while the broker starts
            Map<ApiMethod, Handler<?, ?>> more = new EnumMap<>(handlers);
            more.put(method, handler);
            handlers = more;
        }
        return this;
    }

    /**
     * Serves one request with the handler of its method. Takes over {@code attachment}, which may be empty. On the
     * client's event loop.
     */
    public void dispatch(
            Client client,
            ApiMethod method,
            ApiRequest<?> request,
            ByteBuf attachment,
            Responder<ApiMessage> responder) {
        client.requested(client.requestBytes() - attachment.readableBytes()); // records take no heap
        serve(client, requests.of(method), attachment, responder, exchange -> {
            requireLogin(client, method);
            if (method != ApiMethod.PRODUCE && method != ApiMethod.WRITE_DEAD_LETTER) {
                checkEmpty(attachment, method);
                exchange.releaseAttachment(); // even an empty one keeps the buffer into which it was read
            }
            MethodPolicy policy = MethodPolicy.of(method);
            run(
                    client.id(),
                    request,
                    exchange,
                    policy.kind(),
                    policy.throttlingOf(method, request),
                    served -> handle(method, request, served));
        });
    }

    /** Has other brokers serve a request, or a part of it. Takes over {@code attachment}. On the client's event loop. */
    public void forward(
            Client client,
            ApiMethod method,
            Forwarding.Forwarded request,
            ByteBuf attachment,
            Responder<ApiMessage> responder) {
        serve(client, requests.of(method), attachment, responder, exchange -> {
            requireLogin(client, method);
            checkEmpty(attachment, method);
            exchange.releaseAttachment();
            exchange.forwarded();
            Runnable asking = () -> serveAs(
                    MethodPolicy.of(method).forwardedKind(),
                    exchange,
                    () -> exchange.replyWith(request.ask(client, exchange::endHolds)));
            if (hasQuotas(client)) {
                throttle(client.id(), exchange, MethodPolicy.of(method).forwardedThrottling(), asking);
            } else {
                asking.run();
            }
        });
    }

    /** Serves the part of such a request that is for this broker. The quotas of the client have counted the whole. */
    public void dispatchPart(Client client, ApiMethod method, ApiRequest<?> request, Responder<ApiMessage> responder) {
        dispatchPart(client, method, request, Unpooled.EMPTY_BUFFER, responder);
    }

    /** Serves a request that this broker makes for a client, to serve another one. Takes over {@code attachment}. */
    public void dispatchPart(
            Client client,
            ApiMethod method,
            ApiRequest<?> request,
            ByteBuf attachment,
            Responder<ApiMessage> responder) {
        serve(client, requests.of(method), attachment, responder, exchange -> {
            requireLogin(client, method);
            runNow(client.id(), request, exchange, served -> handle(method, request, served));
        });
    }

    private static void requireLogin(Client client, ApiMethod method) {
        if (client.mustLogIn() && MethodPolicy.of(method).whenServed() != WhenServed.BEFORE_LOGIN) {
            throw BrokerException.ofElement(
                    ErrorCode.ILLEGAL_SASL_STATE,
                    "log in before " + method.wireName()
                            + ": set user and password in the client, or call authenticate");
        }
    }

    private static void checkEmpty(ByteBuf attachment, ApiMethod method) {
        if (attachment.isReadable()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    method.wireName() + " came with an attachment of " + attachment.readableBytes()
                            + " bytes; allowed: none");
        }
    }

    /** Has {@code handler} serve a request that was read, in whatever protocol, unless a hook decides otherwise. */
    public <R> void run(
            String clientId,
            Object request,
            Exchange<R> exchange,
            RequestKind kind,
            Throttling throttling,
            Consumer<Exchange<R>> handler) {
        Consumer<Exchange<R>> serving =
                kind == RequestKind.WAITING ? handler : served -> serveAs(kind, served, () -> handler.accept(served));
        if (hasQuotas(exchange.client())) {
            throttle(clientId, exchange, throttling, () -> runNow(clientId, request, exchange, serving));
        } else {
            runNow(clientId, request, exchange, serving);
        }
    }

    /** Large requests have their memory already. Requests that another broker forwards have waited in line at that broker. */
    private void serveAs(RequestKind kind, Exchange<?> exchange, Runnable serving) {
        Client client = exchange.client();
        boolean skipsLine = client.inFlight().hasLargeRequest() || client.isBroker();
        if (kind != RequestKind.WAITING) {
            exchange.holdRequests();
        }
        if (kind == RequestKind.LISTING && !skipsLine) {
            (exchange.isForwarded() ? forwardedListings : listings)
                    .serve(exchange, () -> serveAfterWait(exchange, serving));
        } else {
            serving.run();
        }
    }

    /** Before the login, no quota counts: strangers would use up what others need to log in, or that of a client id. */
    private boolean hasQuotas(Client client) {
        return isThrottled(client) && !client.isBroker() && !client.mustLogIn();
    }

    /** A client keeps its throttle when the last quota is removed, or its next request would overtake those that still wait. */
    private boolean isThrottled(Client client) {
        return quotas != null && (quotas.areSet() || client.hasThrottle());
    }

    /** Runs {@code serving} when the quotas of the client allow it. */
    private void throttle(String clientId, Exchange<?> exchange, Throttling throttling, Runnable serving) {
        exchange.throttledBy(quotas, clientId, throttling, () -> serveAfterWait(exchange, serving));
    }

    private void serveAfterWait(Exchange<?> exchange, Runnable serving) {
        try {
            if (exchange.client().mustLogIn()) {
                throw BrokerException.ofElement(
                        ErrorCode.ILLEGAL_SASL_STATE, "the login ended before the request was served; log in again");
            }
            serving.run();
        } catch (Throwable t) {
            failures.answer(exchange, t);
        }
    }

    /**
     * Counts records that a client gets in a stream, and not as an answer. Returns for how many ns its quotas allow no more. On
     * its event loop.
     */
    public long sent(Client client, long bytes) {
        return isThrottled(client) ? client.throttle(quotas).sent(client.id(), bytes) : 0;
    }

    /** Counts records that this broker writes for a client, which has not sent them. On its event loop. */
    public void produced(Client client, long bytes) {
        if (hasQuotas(client)) {
            client.throttle(quotas).produced(client.id(), bytes);
        }
    }

    /** The client's {@code producer_byte_rate}, or {@link Long#MAX_VALUE}. On its event loop. */
    public long producerByteRate(Client client) {
        return hasQuotas(client) ? client.throttle(quotas).producerByteRate(client.id()) : Long.MAX_VALUE;
    }

    private <R> void runNow(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        if (hook == null) {
            handler.accept(exchange);
        } else {
            hook.serve(clientId, request, exchange, handler);
        }
    }

    /** Has the handler of {@code method} serve a part, or all, of a request that came through {@link #serve}. */
    @SuppressWarnings("unchecked") // the method table ties each method to the class of its request
    public <R extends ApiMessage> void handle(
            ApiMethod method, ApiRequest<? extends R> request, Exchange<? extends R> exchange) {
        Optional<AclOperation> forCluster = MethodPolicy.of(method).clusterPermission();
        if (forCluster.isPresent()) {
            Access access = exchange.client().access();
            try {
                access.requireCluster(forCluster.get());
            } catch (BrokerException e) {
                if (changes != null) {
                    changes.audit().refusals().addMethod(access.principal(), forCluster.get(), method.wireName());
                }
                throw e;
            }
        }
        Handler<ApiRequest<R>, R> handler =
                (Handler<ApiRequest<R>, R>) handlers().get(method);
        if (handler == null) {
            boolean isInCluster = handlers.containsKey(ApiMethod.DESCRIBE_CLUSTER);
            throw isInCluster
                    ? new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "the broker is starting")
                    : new BrokerException(
                            ErrorCode.UNSUPPORTED_VERSION,
                            method.wireName() + " is for clusters; this is a single broker");
        }
        Exchange<R> answered = (Exchange<R>) exchange;
        handler.handle((ApiRequest<R>) request, changes == null ? answered : changes.watch(request, answered));
    }

    /**
     * Writes a change that does not pass {@link #handle} to the audit log. Completes as {@code outcome} does.
     *
     * @param event the name of the change: that of the JSON-RPC method that does the same, if there is one
     * @param shown what the client has asked for, without secrets
     */
    public <R extends ApiMessage> CompletableFuture<R> audited(
            Access access, String event, Json.Writer shown, CompletableFuture<R> outcome) {
        return changes == null ? outcome : changes.watch(access, event, shown, outcome);
    }

    /**
     * Serves one request with {@code handler}, and answers whatever goes wrong. Takes over {@code attachment}. On the
     * client's event loop.
     *
     * @param method the statistics of its method
     */
    public <R> void serve(
            Client client,
            RequestStats.OfMethod method,
            ByteBuf attachment,
            Responder<R> responder,
            Consumer<Exchange<R>> handler) {
        client.assertOnLoop();
        Exchange<R> exchange = new Exchange<>(client, responder, attachment, method, requests.nanos());
        try {
            handler.accept(exchange);
            exchange.waitsIn(waiting);
        } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
            failures.answer(exchange, t);
        }
    }
}
