package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** An address of one listener of a broker. Immutable. */
public final class Endpoint {
    private static final String LIST = "endpoints";

    /** The name of the listener; empty for the only one of a broker that does not name it. */
    public final String listener;

    /** A name or an IP address, without brackets. */
    public final String host;

    public final int port;

    public Endpoint(String listener, String host, int port) {
        this.listener = Objects.requireNonNull(listener, "listener");
        this.host = Objects.requireNonNull(host, "host");
        this.port = port;
    }

    /** Reads the field {@code endpoints} of a broker, which may be absent. */
    public static List<Endpoint> readAll(JsonObject broker) {
        return broker.listOrEmpty(
                LIST, in -> new Endpoint(in.string("listener"), in.string("host"), in.int32("port", 1, 65_535)));
    }

    /** Writes that field, unless there are none. */
    public static void writeAll(JsonGenerator out, List<Endpoint> endpoints) throws IOException {
        if (!endpoints.isEmpty()) {
            Json.writeObjects(out, LIST, endpoints, (fields, endpoint) -> {
                fields.writeStringField("listener", endpoint.listener);
                fields.writeStringField("host", endpoint.host);
                fields.writeNumberField("port", endpoint.port);
            });
        }
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof Endpoint)) {
            return false;
        }
        Endpoint that = (Endpoint) other;
        return listener.equals(that.listener) && host.equals(that.host) && port == that.port;
    }

    @Override
    public int hashCode() {
        return Objects.hash(listener, host, port);
    }

    /** As the setting {@code listeners} has it. */
    @Override
    public String toString() {
        return (listener.isEmpty() ? "" : listener + "://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + port;
    }
}
