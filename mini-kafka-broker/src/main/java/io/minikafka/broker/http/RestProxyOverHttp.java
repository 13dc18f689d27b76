package io.minikafka.broker.http;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.restproxy.ProxyException;
import io.minikafka.broker.restproxy.ProxyRequest;
import io.minikafka.broker.restproxy.Step;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.MalformedRequestException;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Runs the steps of one request to the REST Proxy API, one after the other.
 *
 * <p>Threads: the connection's event loop, which hands a large body or result to a worker and does nothing with the request
 * meanwhile.
 */
final class RestProxyOverHttp implements Ongoing {
    private final JsonRpc rpc;
    private final HttpCall call;
    private final Client client;

    private RestProxyOverHttp(JsonRpc rpc, HttpCall call) {
        this.rpc = rpc;
        this.call = call;
        this.client = call.newClient();
    }

    /** @throws HttpRefusal for whatever is wrong with the head of the request */
    static Route route(JsonRpc rpc, HttpCall call) {
        ProxyRequest request = new ProxyRequest(
                call.head().method(),
                call.path(),
                call.query().keySet(),
                call.header(HttpHeaderNames.CONTENT_TYPE).orElse(""),
                call.header(HttpHeaderNames.CONTENT_ENCODING).orElse("identity"),
                String.join(",", call.head().headers().getAll(HttpHeaderNames.ACCEPT)));
        try {
            Step.Call<?> first = request.firstStep(ThreadLocalRandom.current().nextInt());
            RouteHandler handler = received -> new RestProxyOverHttp(rpc, received).start(first);
            return Route.of(request.method(), "/*", Route.Senders.SAME_ORIGIN, handler);
        } catch (ProxyException e) {
            throw refusalOf(e);
        }
    }

    private static HttpRefusal refusalOf(ProxyException e) {
        Map<CharSequence, String> headers = e.allowedMethods().isPresent()
                ? Map.of(HttpHeaderNames.ALLOW, e.allowedMethods().get())
                : Map.of();
        return new HttpRefusal(e.status(), e.getMessage(), headers, e.code());
    }

    private void start(Step.Call<?> first) {
        call.attach(this);
        run(first);
    }

    private void run(Step step) {
        if (step instanceof Step.ReadBody read) {
            serve(
                    call.body().readableBytes(),
                    () -> read.reading().apply(call.body().duplicate()));
        } else {
            serve(0, () -> (Step.Call<?>) step);
        }
    }

    private void serve(int bodyBytes, Supplier<Step.Call<?>> making) {
        MethodCall method = new MethodCall(making);
        if (JsonRpc.isLarge(bodyBytes)) {
            rpc.serveLarge(client, bodyBytes, method, method, () -> {});
        } else {
            rpc.serve(client, method, method);
        }
    }

    @Override
    public void gone() {
        client.inFlight().disconnected();
    }

    @Override
    public void drain() {
        client.inFlight().drain();
    }

    @Override
    public void writable() {
        client.inFlight().responsesRead();
    }

    /** One call of a method, and the step that follows from its result. */
    private final class MethodCall implements JsonRpc.Incoming, JsonRpc.Outgoing {
        private final Supplier<Step.Call<?>> making;
        private Step.Call<?> made; // null until the request is read
        private HttpRefusal refusal; // null unless the call has failed
        private Step next; // null until the result is read
        private HttpResponseStatus status = HttpResponseStatus.OK;

        MethodCall(Supplier<Step.Call<?>> making) {
            this.making = making;
        }

        @Override
        public RpcRequest envelope() {
            try {
                made = making.get();
            } catch (ProxyException e) {
                refusal = refusalOf(e);
                throw new MalformedRequestException(RpcId.NULL, ErrorCode.INVALID_PARAMS, e.getMessage());
            }
            client.requested(made.recordBytes());
            return RpcRequest.of(made.request());
        }

        @Override
        public Forwarding.Origin origin() {
            return new Forwarding.Origin(true, OptionalInt.empty());
        }

        @Override
        public ByteBuf takeAttachment() {
            return Unpooled.EMPTY_BUFFER;
        }

        @Override
        public Json.Writer ofResult(RpcId id, Json.Writer result, Optional<ErrorCode> error) {
            return result;
        }

        @Override
        public Json.Writer ofError(RpcId id, RpcError error) {
            if (refusal == null) {
                refusal = error.code == ErrorCode.THROTTLING_QUOTA_EXCEEDED
                        ? HttpRefusal.busy(error.message)
                        : refusalOf(ProxyException.of(error));
            }
            return error;
        }

        @Override
        public void reply(Json.Writer result, List<LogRegion> regions) {
            regions.forEach(LogRegion::close); // none: these methods return no attachment
            rpc.dispatcher().offload().largeResponses().write(client, max -> response(result, max), this::proceed);
        }

        /** The result is read from its JSON, since another broker may have made it. Empty if another call follows. */
        private ByteBuf response(Json.Writer result, int maxBytes) {
            if (refusal != null) {
                throw refusal;
            }
            ByteBuf json = HttpAnswer.bytes(result, maxBytes);
            Step step;
            try {
                step = made.after(Json.readTrustedObject("result", new ByteBufInputStream(json)));
            } catch (ProxyException e) {
                throw refusalOf(e);
            } finally {
                json.release();
            }
            if (step instanceof Step.Respond respond) {
                status = respond.status();
                return HttpAnswer.bytes(respond.body(), maxBytes);
            }
            next = step;
            return Unpooled.EMPTY_BUFFER;
        }

        private void proceed(Supplier<ByteBuf> response) {
            Step step = next;
            if (step != null) {
                client.later(() -> run(step)); // this call has to release its memory before the next one waits for some
                return;
            }
            call.answerWith(() -> {
                HttpAnswer answer = HttpAnswer.of(status, HttpAnswer.REST_PROXY, response.get());
                client.written(answer.body().readableBytes());
                return answer;
            });
        }

        @Override
        public void none() {
            call.answerWith(() -> {
                throw HttpRefusal.busy("the request was given up before it was complete");
            });
        }
    }
}
