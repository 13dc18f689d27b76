package io.minikafka.broker.http;

import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.api.ApiMessage;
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
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One request to the registry's REST API, served as a JSON-RPC method.
 *
 * <p>Threads: the connection's event loop, which hands a large request or response to a worker.
 */
final class RegistryOverHttp extends RpcOverHttp {
    private final Supplier<Translation<?>> translating;
    private Translation<?> translation; // null until the request is read
    private HttpRefusal refusal; // null unless the request has failed

    /** The method that serves a request, and what its result looks like in the REST API. */
    record Translation<R extends ApiMessage>(ApiRequest<R> request, Function<R, Json.Writer> shown) {
        Json.Writer response(JsonObject result) {
            return shown.apply(request.readResult(result));
        }
    }

    private RegistryOverHttp(HttpCall call, JsonRpc rpc, Supplier<Translation<?>> translating) {
        super(call, rpc.dispatcher().offload().largeResponses());
        this.translating = translating;
    }

    /** @param translating reads the request, on any thread; it may throw an {@link HttpRefusal} */
    static void serve(JsonRpc rpc, HttpCall call, Supplier<Translation<?>> translating) {
        new RegistryOverHttp(call, rpc, translating).serve(rpc);
    }

    @Override
    public RpcRequest envelope() {
        try {
            translation = translating.get();
            return RpcRequest.of(translation.request());
        } catch (HttpRefusal e) {
            refusal = e;
            throw new MalformedRequestException(RpcId.NULL, ErrorCode.INVALID_PARAMS, e.getMessage());
        }
    }

    @Override
    public Forwarding.Origin origin() {
        return new Forwarding.Origin(true, OptionalInt.empty());
    }

    @Override
    public Json.Writer ofResult(RpcId id, Json.Writer result, Optional<ErrorCode> error) {
        return result;
    }

    @Override
    public Json.Writer ofError(RpcId id, RpcError error) {
        if (refusal == null) {
            refusal = refusalOf(error);
        }
        return error;
    }

    @Override
    public void replyToMalformed(Json.Writer envelope, ErrorCode code) {
        reply(envelope, List.of());
    }

    /** The result is read from its JSON, since another broker may have made it. */
    @Override
    ByteBuf body(Json.Writer result, int maxBytes) {
        if (refusal != null) {
            throw refusal;
        }
        ByteBuf json = super.body(result, maxBytes);
        try {
            return super.body(
                    translation.response(Json.readTrustedObject("result", new ByteBufInputStream(json))),
                    Integer.MAX_VALUE);
        } finally {
            json.release();
        }
    }

    @Override
    String contentType() {
        return HttpAnswer.REGISTRY;
    }

    static HttpRefusal refusalOf(RpcError error) {
        if (error.code == ErrorCode.THROTTLING_QUOTA_EXCEEDED) {
            return HttpRefusal.busy(error.message);
        }
        int code = switch (error.code) {
            case INCOMPATIBLE_SCHEMA -> 409;
            case TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED -> 40301;
            case INVALID_PARAMS -> 400;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> 42209;
            case REQUEST_TIMED_OUT -> 50002;
            case NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    LEADER_NOT_AVAILABLE,
                    NETWORK_EXCEPTION -> 50003;
            default -> error.code.number() >= 40000 ? error.code.number() : 50001;
        };
        return HttpRefusal.ofRegistry(
                code, (code == 50003 ? "the schema registry has no leader: " : "") + error.message);
    }
}
