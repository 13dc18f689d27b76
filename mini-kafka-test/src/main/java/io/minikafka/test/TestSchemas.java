package io.minikafka.test;

import io.minikafka.broker.security.Access;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.schema.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The schema registry of a test's broker. Threads: any. */
final class TestSchemas {
    private static final Pattern AVRO = Pattern.compile("^[\"\\[]|\"type\"\\s*:\\s*\"(record|enum|fixed)\"");
    private static final int TIMEOUT_MS = 60_000;

    private final RunningBroker broker;

    TestSchemas(RunningBroker broker) {
        this.broker = broker;
    }

    String url() {
        return "http://" + broker.bootstrapServers();
    }

    static SchemaType typeOf(String text) {
        String schema = text.strip();
        if (!schema.matches("(?s)[{\\[\"].*|true|false")) {
            return SchemaType.PROTOBUF;
        }
        return AVRO.matcher(schema).find() && !schema.contains("\"$schema\"") ? SchemaType.AVRO : SchemaType.JSON;
    }

    /** Returns the id. */
    int register(String subject, Schema schema) {
        String path = "/subjects/"
                + URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20") + "/versions";
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create(url() + path).toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(TIMEOUT_MS);
            http.setRequestProperty("Content-Type", "application/json");
            http.setRequestProperty("Connection", "close");
            http.setDoOutput(true);
            try (OutputStream out = http.getOutputStream()) {
                out.write(Json.text(schema).getBytes(StandardCharsets.UTF_8));
            }
            if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
                try (InputStream in = http.getErrorStream()) {
                    throw new IllegalStateException(
                            "the " + schema.type + " schema for subject " + subject + " is refused: "
                                    + (in == null
                                            ? http.getResponseMessage()
                                            : Json.readObject("error", in).string("message")));
                }
            }
            try (InputStream in = http.getInputStream()) {
                return Json.readObject("version", in).int32("id");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** JSON if the bytes name a schema and fit it, or else the bytes as text. Null for null. */
    String text(WireFormat field, byte[] bytes, List<Header> headers) {
        return field.read(bytes, headers).flatMap(this::decode).orElseGet(() -> TestRecord.text(bytes));
    }

    private Optional<String> decode(WireFormat.Framed framed) {
        try {
            return Answers.await(broker.schemas().get().known(Access.BROKER, framed.schema))
                    .map(schema -> schema.parsed().decode(framed.payload));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
