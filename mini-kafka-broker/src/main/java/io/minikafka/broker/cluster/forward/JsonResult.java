package io.minikafka.broker.cluster.forward;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;

/** The result of any method, which this broker passes on without reading it. */
public record JsonResult(JsonObject json) implements ApiMessage {
    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        json.writeFields(out);
    }
}
