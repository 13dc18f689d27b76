package io.minikafka.broker.http;

import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.MalformedRequestException;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One request to one of Confluent's REST APIs. It is translated into a JSON-RPC method, and the result is translated back.
 *
 * <p>Threads: the connection's event loop, which hands a large request or response to a worker and does nothing with the request
 * meanwhile.
 */
public abstract class TranslatedOverHttp extends RpcOverHttp {
    private HttpRefusal refusal; // null unless the request has failed

    protected TranslatedOverHttp(JsonRpc rpc, HttpCall call) {
        super(call, rpc.dispatcher().offload().largeResponses());
    }

    /** Reads the request, on any thread. It may throw an {@link HttpRefusal}. */
    protected abstract ApiRequest<?> translateRequest();

    /** As {@link #body}, for the result of the method. */
    protected abstract ByteBuf translateResult(JsonObject result, int maxBytes);

    protected abstract HttpRefusal translateError(RpcError error);

    @Override
    public final RpcRequest envelope() {
        try {
            return RpcRequest.of(translateRequest());
        } catch (HttpRefusal e) {
            refusal = e;
            throw new MalformedRequestException(RpcId.NULL, ErrorCode.INVALID_PARAMS, e.getMessage());
        }
    }

    @Override
    public final Forwarding.Origin origin() {
        return new Forwarding.Origin(true, OptionalInt.empty());
    }

    @Override
    public final Json.Writer ofResult(RpcId id, Json.Writer result, Optional<ErrorCode> error) {
        return result;
    }

    @Override
    public final Json.Writer ofError(RpcId id, RpcError error) {
        if (refusal == null) {
            refusal = translateError(error);
        }
        return error;
    }

    @Override
    public final void replyToMalformed(Json.Writer envelope, ErrorCode code) {
        reply(envelope, List.of());
    }

    /** The result is read from its JSON, since another broker may have made it. */
    @Override
    final ByteBuf body(Json.Writer result, int maxBytes) {
        if (refusal != null) {
            throw refusal;
        }
        ByteBuf json = super.body(result, maxBytes);
        try {
            return translateResult(Json.readTrustedObject("result", new ByteBufInputStream(json)), maxBytes);
        } finally {
            json.release();
        }
    }

    /** These APIs have no notifications, so a response without content would report a success that did not happen. */
    @Override
    public final void none() {
        call.answerWith(() -> {
            throw HttpRefusal.busy("the request was given up before it was complete");
        });
    }
}
