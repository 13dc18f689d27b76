package io.minikafka.common.api;

import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** The OpenRPC document that the build generates from the message specifications. */
public final class OpenRpc {
    private static final String FILE = "openrpc.json";

    private OpenRpc() {}

    /** Reads the document from the jar. It is not cached, because it is large and rarely needed. */
    public static JsonObject read() {
        try (InputStream in = OpenRpc.class.getResourceAsStream(FILE)) {
            return Json.readTrustedObject(FILE, Objects.requireNonNull(in, FILE + " is missing from the jar"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
