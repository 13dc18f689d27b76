package io.minikafka.broker.http;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;

/** Refuses a request, with a status and a message that says what was sent and what is allowed. */
public final class HttpRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient HttpResponseStatus status;
    private final transient Map<CharSequence, String> headers;
    private final int errorCode;
    private transient Map<ErrorDetail, String> details = Map.of(); // complete before this is thrown

    public HttpRefusal(HttpResponseStatus status, String message) {
        this(status, message, Map.of());
    }

    HttpRefusal(HttpResponseStatus status, String message, Map<CharSequence, String> headers) {
        this(status, message, headers, status.equals(HttpResponseStatus.FORBIDDEN) ? 40301 : status.code());
    }

    /** @param errorCode what the response has as {@code error_code} in one of Confluent's APIs */
    public HttpRefusal(HttpResponseStatus status, String message, Map<CharSequence, String> headers, int errorCode) {
        super(message, null, false, false); // without a stack trace: it is a response, not a bug
        this.status = status;
        this.headers = headers;
        this.errorCode = errorCode;
    }

    /** The response in the form that the clients of the call's path read. */
    HttpAnswer answer(HttpCall call) {
        return call.api().map(api -> api.refusal(this)).orElseGet(this::answer);
    }

    /** The response in the format of Confluent's REST APIs. */
    public HttpAnswer answerWithErrorCode(String contentType) {
        JsonObject body = JsonObject.EMPTY.with("error_code", (long) errorCode).with("message", getMessage());
        HttpAnswer answer = HttpAnswer.text(status, contentType, Json.text(body));
        headers.forEach(answer::with);
        return answer;
    }

    public HttpAnswer answer() {
        HttpAnswer answer = HttpAnswer.json(status, Json.objectOf(out -> {
            out.writeObjectFieldStart("error");
            out.writeNumberField("status", status.code());
            out.writeStringField("message", getMessage());
            for (Map.Entry<ErrorDetail, String> detail : details.entrySet()) {
                out.writeStringField(detail.getKey().field(), detail.getValue());
            }
            out.writeEndObject();
        }));
        headers.forEach(answer::with);
        return answer;
    }

    /** A refusal with an error code of one of Confluent's APIs. */
    public static HttpRefusal ofCode(int errorCode, String message) {
        return new HttpRefusal(statusOf(errorCode), message, Map.of(), errorCode);
    }

    /** The first three digits of an error code are the HTTP status. */
    public static HttpResponseStatus statusOf(int errorCode) {
        return HttpResponseStatus.valueOf(errorCode < 1000 ? errorCode : errorCode / 100);
    }

    public static HttpRefusal badRequest(String message) {
        return new HttpRefusal(HttpResponseStatus.BAD_REQUEST, message);
    }

    /** Keeps the details of the failure. */
    public static HttpRefusal badRequest(BrokerException failure) {
        HttpRefusal refusal = badRequest(failure.getMessage());
        refusal.details = failure.details();
        return refusal;
    }

    static HttpRefusal notFound(String path) {
        return new HttpRefusal(HttpResponseStatus.NOT_FOUND, "there is nothing at " + shortened(path));
    }

    /** {@code allowed} lists the methods that the path has, with commas between them. */
    public static HttpRefusal wrongMethod(HttpMethod method, String path, String allowed) {
        return new HttpRefusal(
                HttpResponseStatus.METHOD_NOT_ALLOWED,
                "the method is " + shortened(method.name()) + "; allowed at " + shortened(path) + ": " + allowed,
                Map.of(HttpHeaderNames.ALLOW, allowed));
    }

    /** A bug in the broker. */
    static HttpRefusal internal(Throwable cause) {
        return new HttpRefusal(HttpResponseStatus.INTERNAL_SERVER_ERROR, "internal error: " + cause);
    }

    /** A limit is reached for now. The client may try again. */
    public static HttpRefusal busy(String message) {
        return new HttpRefusal(
                HttpResponseStatus.SERVICE_UNAVAILABLE, message, Map.of(HttpHeaderNames.RETRY_AFTER, "5"));
    }

    public static String shortened(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "…";
    }
}
