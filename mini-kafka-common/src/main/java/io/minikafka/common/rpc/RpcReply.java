package io.minikafka.common.rpc;

import com.fasterxml.jackson.core.SerializableString;
import java.util.Optional;

/** A message from the broker: a reply or a notification. Immutable. */
public final class RpcReply {
    private final JsonObject envelope;

    private RpcReply(JsonObject envelope) {
        this.envelope = envelope;
    }

    /** Reads the envelope of {@code frame}, which the caller still owns. */
    static RpcReply read(Frame frame) {
        return new RpcReply(Json.readObject("reply", frame.envelope()));
    }

    /** The id of the answered request; may be missing. */
    Optional<Long> id() {
        Object id = envelope.get("id");
        return id instanceof Long ? Optional.of((Long) id) : Optional.empty();
    }

    boolean isNotification() {
        return envelope.has("method");
    }

    String method() {
        return envelope.string("method");
    }

    JsonObject params() {
        return envelope.object("params");
    }

    boolean isError() {
        return envelope.has("error");
    }

    JsonObject error() {
        return envelope.objectAt("error", "error");
    }

    JsonObject result() {
        return envelope.objectAt("result", "result");
    }

    /** For how long the broker does not serve the next request, because a quota is used up. */
    long throttleTimeMs() {
        return isError() ? 0 : result().int64("throttleTimeMs", 0, Integer.MAX_VALUE, 0);
    }

    /** A reply with a result. */
    public static Json.Writer result(RpcId id, Json.Writer result) {
        return write(id, EnvelopeNames.RESULT, result);
    }

    /** A reply with an error. */
    public static Json.Writer error(RpcId id, Json.Writer error) {
        return write(id, EnvelopeNames.ERROR, error);
    }

    private static Json.Writer write(RpcId id, SerializableString field, Json.Writer value) {
        return out -> {
            out.writeStartObject();
            out.writeFieldName(EnvelopeNames.JSONRPC);
            out.writeString(EnvelopeNames.VERSION);
            out.writeFieldName(EnvelopeNames.ID);
            id.writeTo(out);
            out.writeFieldName(field);
            value.writeTo(out);
            out.writeEndObject();
        };
    }
}
