package io.minikafka.common.rpc;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/** A JSON-RPC 2.0 request as it came: its id, its method's name and its params. Immutable. */
public final class RpcRequest {
    private static final int MAX_ID_CHARS = 1000;

    private final RpcId id;
    private final String method;
    private final JsonObject envelope;

    private RpcRequest(RpcId id, String method, JsonObject envelope) {
        this.id = id;
        this.method = method;
        this.envelope = envelope;
    }

    /** The id to answer with; empty for a notification, which is never answered. */
    public Optional<RpcId> id() {
        return Optional.ofNullable(id);
    }

    public String method() {
        return method;
    }

    /**
     * The parameters by name; none where the request has none.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_PARAMS} where they are something else than an object
     */
    public JsonObject params() {
        return envelope.has("params") ? envelope.objectAt("params", "params") : new JsonObject("params", Map.of());
    }

    /**
     * Reads the envelope of {@code frame}, which stays the caller's.
     *
     * @throws MalformedRequestException with the id to answer with, as far as one could be read
     */
    public static RpcRequest read(Frame frame) {
        return read(frame.envelope());
    }

    /**
     * Reads the body of an HTTP request, which stays the caller's.
     *
     * @throws MalformedRequestException as {@link #read(Frame)}
     */
    public static RpcRequest readBody(ByteBuf body) {
        InputStream utf8;
        try {
            utf8 = JsonBody.utf8(body);
        } catch (BrokerException e) {
            throw new MalformedRequestException(RpcId.NULL, e.code(), e.getMessage());
        }
        return read(utf8);
    }

    /**
     * A request whose method and one param are in the path of an HTTP request. The body has the other params, and stays the caller's.
     *
     * @throws MalformedRequestException if the body is no JSON object, or has another value of that param
     */
    public static RpcRequest ofParams(String method, String param, String value, ByteBuf body) {
        try {
            JsonObject params = Json.readRequest(JsonBody.utf8(body));
            if (!params.string(param, value).equals(value)) {
                throw params.wrong(param, "the one in the path, or none");
            }
            return new RpcRequest(RpcId.NULL, method, JsonObject.EMPTY.with("params", params.with(param, value)));
        } catch (BrokerException e) {
            throw new MalformedRequestException(RpcId.NULL, e.code(), e.getMessage());
        }
    }

    /** A request that the broker has made of one in another protocol. */
    public static RpcRequest of(RpcCall<?> call) {
        JsonObject params = Json.readTrustedObject("params", new ByteArrayInputStream(Json.bytes(call)));
        return new RpcRequest(RpcId.NULL, call.methodName(), JsonObject.EMPTY.with("params", params));
    }

    /**
     * Reads an envelope to its end; the stream stays the caller's.
     *
     * @throws MalformedRequestException as {@link #read(Frame)}
     */
    public static RpcRequest read(InputStream utf8) {
        JsonObject envelope;
        try {
            envelope = Json.readRequest(utf8);
        } catch (BrokerException e) {
            throw new MalformedRequestException(RpcId.NULL, e.code(), e.getMessage());
        }
        return in(envelope);
    }

    private static RpcRequest in(JsonObject envelope) {
        RpcId id = readId(envelope);
        if (!"2.0".equals(envelope.get("jsonrpc"))) {
            throw malformed(id, "jsonrpc is not \"2.0\"");
        }
        if (!(envelope.get("method") instanceof String)) {
            throw malformed(id, "method is missing or not a string");
        }
        return new RpcRequest(id, (String) envelope.get("method"), envelope);
    }

    private static RpcId readId(JsonObject envelope) {
        if (!envelope.contains("id")) {
            return null;
        }
        Object id = envelope.get("id");
        if (id instanceof String && ((String) id).length() > MAX_ID_CHARS) {
            throw malformed(
                    RpcId.NULL, "id has " + ((String) id).length() + " characters; allowed: at most " + MAX_ID_CHARS);
        }
        if (id instanceof Long || id instanceof BigInteger || id instanceof String) {
            return new RpcId(id);
        }
        throw malformed(RpcId.NULL, "id is neither an integer nor a string");
    }

    private static MalformedRequestException malformed(RpcId id, String why) {
        return new MalformedRequestException(
                id == null ? RpcId.NULL : id, ErrorCode.INVALID_REQUEST, "not a JSON-RPC 2.0 request: " + why);
    }

    /** A request's envelope; without an id it is a notification. */
    static Json.Writer envelope(Optional<RpcId> id, String method, Json.Writer params) {
        return out -> {
            out.writeStartObject();
            out.writeFieldName(EnvelopeNames.JSONRPC);
            out.writeString(EnvelopeNames.VERSION);
            if (id.isPresent()) {
                out.writeFieldName(EnvelopeNames.ID);
                id.get().writeTo(out);
            }
            out.writeFieldName(EnvelopeNames.METHOD);
            out.writeString(method);
            out.writeFieldName(EnvelopeNames.PARAMS);
            params.writeTo(out);
            out.writeEndObject();
        };
    }

    /** What a broker tells without being asked. */
    public static Json.Writer notification(String method, Json.Writer params) {
        return envelope(Optional.empty(), method, params);
    }
}
