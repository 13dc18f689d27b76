package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.http.HttpCall;
import io.minikafka.broker.http.RpcOverHttp;
import io.minikafka.broker.request.LargeResponses;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;

/**
 * One request to {@code /queues/{group}/receive} or {@code /queues/{group}/acknowledge}: the method without the envelopes of
 * JSON-RPC, and with its error in the status. On the connection's event loop.
 */
public final class QueueOverHttp extends RpcOverHttp {
    private final ApiMethod method;
    private HttpResponseStatus status = HttpResponseStatus.OK;

    private QueueOverHttp(HttpCall call, LargeResponses answers, ApiMethod method) {
        super(call, answers);
        this.method = method;
    }

    /** Returns the superclass, so that the caller loads this class only when it calls. */
    public static RpcOverHttp of(HttpCall call, LargeResponses answers, ApiMethod method) {
        return new QueueOverHttp(call, answers, method);
    }

    @Override
    public RpcRequest envelope() {
        return RpcRequest.ofParams(method.wireName(), "group", call.variable(), call.body());
    }

    /** A failed partition does not spoil the records of the others, but a script has to notice a failed receipt. */
    @Override
    public Json.Writer ofResult(RpcId id, Json.Writer result, Optional<ErrorCode> error) {
        if (method == ApiMethod.ACKNOWLEDGE && error.isPresent()) {
            status = statusOf(error.get());
        }
        return result;
    }

    @Override
    public Json.Writer ofError(RpcId id, RpcError error) {
        status = statusOf(error.code);
        int statusCode = status.code();
        return Json.objectOf(out -> {
            out.writeObjectFieldStart("error");
            out.writeNumberField("status", statusCode);
            out.writeNumberField("code", error.code.number());
            out.writeStringField("message", error.message);
            out.writeEndObject();
        });
    }

    @Override
    protected HttpResponseStatus status() {
        return status;
    }

    private static HttpResponseStatus statusOf(ErrorCode code) {
        return switch (code) {
            case TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED -> HttpResponseStatus.FORBIDDEN;
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> HttpResponseStatus.NOT_FOUND;
            case INVALID_RECORD_STATE, GROUP_ID_NOT_FOUND, FENCED_STATE_EPOCH -> HttpResponseStatus.CONFLICT;
            case GROUP_MAX_SIZE_REACHED -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case INTERNAL_ERROR, UNKNOWN_SERVER_ERROR -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
            default -> code.retriable() ? HttpResponseStatus.SERVICE_UNAVAILABLE : HttpResponseStatus.BAD_REQUEST;
        };
    }
}
