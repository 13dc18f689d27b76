package io.minikafka.broker.http;

import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.request.LargeResponses;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.api.Acknowledge;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.Produce;
import io.minikafka.common.api.Receive;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * One JSON-RPC request that came over HTTP. Features extend this class to serve methods with other bodies and statuses.
 *
 * <p>Threads: the connection's event loop.
 */
public class RpcOverHttp implements JsonRpc.Incoming, JsonRpc.Outgoing, Ongoing {
    protected final HttpCall call;
    protected final Client client;
    private final LargeResponses answers;
    private boolean isFetch;

    protected RpcOverHttp(HttpCall call, LargeResponses answers) {
        this.call = call;
        this.answers = answers;
        this.client = call.newClient();
    }

    protected final void serve(JsonRpc rpc) {
        call.attach(this);
        int bytes = call.body().readableBytes();
        client.requested(bytes);
        serve(rpc, bytes);
    }

    /** Serves a request for which {@link #envelope} reads this number of bytes. */
    protected final void serve(JsonRpc rpc, int bytes) {
        if (JsonRpc.isLarge(bytes)) {
            rpc.serveLarge(client, bytes, this, this, () -> {});
        } else {
            rpc.serve(client, this, this);
        }
    }

    @Override
    public RpcRequest envelope() {
        return RpcRequest.readBody(call.body());
    }

    /** HTTP carries no attachment. */
    @Override
    public void check(ApiRequest<?> params) {
        isFetch = params instanceof Fetch.Request || params instanceof Receive.Request;
        if (params instanceof Receive.Request receive && receive.untilDisconnect) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "params.untilDisconnect is true; allowed over HTTP: false, since each request may have another connection");
        }
        if (params instanceof Acknowledge.Request acknowledge && acknowledge.receipts.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "params.partitions has ranges; allowed over HTTP: receipts in accept, release, reject or renew");
        }
        if (params instanceof Fetch.Request fetch && !fetch.json) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "params.format is \"batches\" or missing; allowed over HTTP: \"json\", since batches come as an"
                            + " attachment, which HTTP has not");
        }
        if (params instanceof Produce.Request produce) {
            for (int i = 0; i < produce.partitions.size(); i++) {
                if (produce.partitions.get(i).records.isEmpty()) {
                    throw new BrokerException(
                            ErrorCode.INVALID_PARAMS,
                            "params.partitions[" + i + "] has no records; allowed over HTTP: records, since batches go"
                                    + " as an attachment, which HTTP has not");
                }
            }
        }
    }

    /** {@code /rpc?broker=2} asks that broker of the cluster. */
    @Override
    public Forwarding.Origin origin() {
        List<String> broker = call.query().getOrDefault("broker", List.of());
        return new Forwarding.Origin(true, broker.isEmpty() ? OptionalInt.empty() : OptionalInt.of(id(broker.get(0))));
    }

    private static int id(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "the parameter broker is \"" + HttpRefusal.shortened(text) + "\"; allowed: the id of a broker");
        }
        return Integer.parseInt(text);
    }

    @Override
    public ByteBuf takeAttachment() {
        return Unpooled.EMPTY_BUFFER;
    }

    @Override
    public void reply(Json.Writer envelope, List<LogRegion> regions) {
        regions.forEach(LogRegion::close); // none: a request whose answer would have an attachment is refused
        if (isFetch && !call.isLoginValid()) { // it may have waited for long
            call.answer(HttpLogins.ended(call).answer());
            return;
        }
        answers.write(client, maxBytes -> body(envelope, maxBytes), this::send);
    }

    /** Sends the response. The supplier returns or throws what {@link #body} did. */
    protected void send(Supplier<ByteBuf> body) {
        call.answerWith(() -> {
            HttpAnswer answer = HttpAnswer.of(status(), contentType(), body.get());
            client.written(answer.body().readableBytes());
            return answer;
        });
    }

    /** As {@link HttpAnswer#bytes}, on any thread. It may throw an {@link HttpRefusal}. */
    ByteBuf body(Json.Writer envelope, int maxBytes) {
        return HttpAnswer.bytes(envelope, maxBytes);
    }

    protected String contentType() {
        return HttpAnswer.JSON;
    }

    /** The errors of JSON-RPC are in the body alone. */
    protected HttpResponseStatus status() {
        return HttpResponseStatus.OK;
    }

    @Override
    public void replyToMalformed(Json.Writer envelope, ErrorCode code) {
        call.answer(
                HttpAnswer.json(code == ErrorCode.PARSE_ERROR ? HttpResponseStatus.BAD_REQUEST : status(), envelope));
    }

    @Override
    public void none() {
        call.answer(HttpAnswer.empty(HttpResponseStatus.NO_CONTENT));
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
}
