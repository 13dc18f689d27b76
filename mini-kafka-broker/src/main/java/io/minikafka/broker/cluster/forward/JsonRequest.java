package io.minikafka.broker.cluster.forward;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.OptionalInt;

/** A request for another broker. It says that it was forwarded, so that it is not forwarded again. */
record JsonRequest(ApiMethod method, JsonObject params) implements ApiRequest<JsonResult> {
    private static final String FORWARDED = "forwarded";
    private static final String FORWARD = "forward";
    private static final String FORWARD_TO = "forwardTo";

    /** Whether the client wants the broker to forward it, as over HTTP. */
    static boolean mayBeForwarded(JsonObject params) {
        return params.bool(FORWARD, false);
    }

    /** The id of the broker that has to answer, if the client names it. */
    static OptionalInt broker(JsonObject params) {
        return params.has(FORWARD_TO)
                ? OptionalInt.of(params.int32(FORWARD_TO, 0, Integer.MAX_VALUE))
                : OptionalInt.empty();
    }

    static boolean isForwarded(JsonObject params) {
        return params.bool(FORWARDED, false);
    }

    @Override
    public JsonResult readResult(JsonObject result) {
        return new JsonResult(result);
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        params.with(FORWARDED, true).writeFields(out);
    }
}
