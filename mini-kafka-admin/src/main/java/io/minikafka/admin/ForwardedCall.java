package io.minikafka.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcCall;
import java.io.IOException;
import java.util.function.Function;

/** A request with {@code "forward":true}, which any broker answers for its whole cluster. */
final class ForwardedCall<R> implements RpcCall<R>, Json.ObjectWriter {
    private final ApiRequest<?> request;
    private final Function<JsonObject, R> reader;
    private final int maxWaitMs;

    ForwardedCall(ApiRequest<?> request, Function<JsonObject, R> reader, int maxWaitMs) {
        this.request = request;
        this.reader = reader;
        this.maxWaitMs = maxWaitMs;
    }

    @Override
    public String methodName() {
        return request.methodName();
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        request.writeFields(out);
        out.writeBooleanField("forward", true);
    }

    @Override
    public R readResult(JsonObject result) {
        return reader.apply(result);
    }

    @Override
    public int maxWaitMs() {
        return maxWaitMs;
    }
}
