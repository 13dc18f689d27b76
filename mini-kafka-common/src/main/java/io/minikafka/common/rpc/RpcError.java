package io.minikafka.common.rpc;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The failure of one element of a result, or of a whole request: {@code {"code","message","data":{…}}}. */
public final class RpcError implements Json.ObjectWriter {
    public final ErrorCode code;
    public final String message;
    /** For NOT_LEADER_OR_FOLLOWER: the leader, if the broker knows it. */
    public final Optional<CurrentLeader> leader;

    private final Map<ErrorDetail, String> details;

    public RpcError(ErrorCode code, String message) {
        this(code, message, Optional.empty(), Map.of());
    }

    private RpcError(ErrorCode code, String message, Optional<CurrentLeader> leader, Map<ErrorDetail, String> details) {
        this.code = code;
        this.message = message;
        this.leader = leader;
        this.details = details;
    }

    public static RpcError of(BrokerException e) {
        return new RpcError(e.code(), e.getMessage(), e.currentLeader(), e.details());
    }

    public BrokerException exception() {
        BrokerException failure = leader.isPresent()
                ? BrokerException.notLeader(message, leader.get())
                : new BrokerException(code, message);
        details.forEach(failure::with);
        return failure;
    }

    public static void throwIf(Optional<RpcError> error) {
        if (error.isPresent()) {
            throw error.get().exception();
        }
    }

    public static RpcError read(JsonObject in) {
        int number = in.int32("code");
        String message = in.string("message", "");
        ErrorCode code = ErrorCode.of(number);
        boolean newer = code == ErrorCode.UNKNOWN_SERVER_ERROR && number != code.number();
        JsonObject data = in.has("data") ? in.object("data") : JsonObject.EMPTY;
        return new RpcError(
                code,
                newer ? "error " + number + ": " + message : message,
                code == ErrorCode.NOT_LEADER_OR_FOLLOWER ? readLeader(data) : Optional.empty(),
                readDetails(data));
    }

    private static Map<ErrorDetail, String> readDetails(JsonObject data) {
        Map<ErrorDetail, String> details = new EnumMap<>(ErrorDetail.class);
        for (ErrorDetail detail : ErrorDetail.values()) {
            if (data.has(detail.field())) {
                details.put(detail, data.string(detail.field()));
            }
        }
        return details;
    }

    private static Optional<CurrentLeader> readLeader(JsonObject data) {
        if (!data.has("leader")) {
            return Optional.empty();
        }
        JsonObject leader = data.object("leader");
        return Optional.of(new CurrentLeader(
                leader.int32("id"), leader.string("host"), leader.int32("port"), data.int32("leaderEpoch")));
    }

    /** The {@code error} of an element, absent where the element succeeded. */
    public static Optional<RpcError> readFrom(JsonObject element) {
        return element.has("error") ? Optional.of(read(element.object("error"))) : Optional.empty();
    }

    /** Writes the {@code error} field of an element, if there is one. */
    public static void writeInto(JsonGenerator out, Optional<RpcError> error) throws IOException {
        if (error.isPresent()) {
            out.writeFieldName("error");
            error.get().writeTo(out);
        }
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeNumberField("code", code.number());
        out.writeStringField("message", message);
        out.writeObjectFieldStart("data");
        out.writeStringField("error", code.name());
        out.writeBooleanField("retriable", code.retriable());
        for (Map.Entry<ErrorDetail, String> detail : details.entrySet()) {
            out.writeStringField(detail.getKey().field(), detail.getValue());
        }
        Optional<CurrentLeader> named = leader.flatMap(known -> LeaderAddresses.of(known, out));
        if (named.isPresent()) {
            writeLeader(out, named.get());
        }
        out.writeEndObject();
    }

    private static void writeLeader(JsonGenerator out, CurrentLeader leader) throws IOException {
        out.writeObjectFieldStart("leader");
        out.writeNumberField("id", leader.id);
        out.writeStringField("host", leader.host);
        out.writeNumberField("port", leader.port);
        out.writeEndObject();
        out.writeNumberField("leaderEpoch", leader.leaderEpoch);
    }

    @Override
    public String toString() {
        return code + ": " + message;
    }
}
