package io.minikafka.broker.feature.schema.api;

import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.broker.http.TranslatedOverHttp;
import io.minikafka.broker.rpc.JsonRpc;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.ByteBuf;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One request to the registry's REST API, served as a JSON-RPC method.
 *
 * <p>Threads: the connection's event loop, which hands a large request or response to a worker.
 */
final class RegistryOverHttp extends TranslatedOverHttp {
    private final Supplier<Translation<?>> translating;
    private Translation<?> translation; // null until the request is read

    /** The method that serves a request, and what its result looks like in the REST API. */
    record Translation<R extends ApiMessage>(ApiRequest<R> request, Function<R, Json.Writer> shown) {
        Json.Writer response(JsonObject result) {
            return shown.apply(request.readResult(result));
        }
    }

    private RegistryOverHttp(HttpCall call, JsonRpc rpc, Supplier<Translation<?>> translating) {
        super(rpc, call);
        this.translating = translating;
    }

    /** @param translating reads the request, on any thread; it may throw an {@link HttpRefusal} */
    static void serve(JsonRpc rpc, HttpCall call, Supplier<Translation<?>> translating) {
        new RegistryOverHttp(call, rpc, translating).serve(rpc);
    }

    @Override
    protected ApiRequest<?> translateRequest() {
        translation = translating.get();
        return translation.request();
    }

    @Override
    protected ByteBuf translateResult(JsonObject result, int maxBytes) {
        return HttpAnswer.bytes(translation.response(result), Integer.MAX_VALUE);
    }

    @Override
    protected HttpRefusal translateError(RpcError error) {
        return refusalOf(error);
    }

    @Override
    protected String contentType() {
        return RegistryApi.CONTENT_TYPE;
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
        return HttpRefusal.ofCode(code, (code == 50003 ? "the schema registry has no leader: " : "") + error.message);
    }
}
