package io.minikafka.broker.tool.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/** The envelopes of JSON-RPC, which are the same over TCP and HTTP. */
final class JsonCalls {
    private int id;

    /** @param params the fields of an object, with single quotes in place of double ones */
    byte[] request(String method, String params) {
        return ("{'jsonrpc':'2.0','id':" + ++id + ",'method':'" + method + "','params':{" + params + "}}")
                .replace('\'', '"')
                .getBytes(UTF_8);
    }

    /** Fails if the call has failed, or one of its elements. */
    static JsonObject response(byte[] bytes, int offset, int length) throws IOException {
        String text = new String(bytes, offset, length, UTF_8);
        if (text.contains("\"error\"")) {
            throw new IOException("the broker has answered " + text);
        }
        return Json.readTrustedObject("response", new ByteArrayInputStream(bytes, offset, length));
    }
}
