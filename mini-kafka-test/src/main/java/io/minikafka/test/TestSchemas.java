package io.minikafka.test;

import io.minikafka.broker.security.Access;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.RegistryHttpClient;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The schema registry of a test's broker. Threads: any. */
final class TestSchemas {
    private static final Pattern AVRO = Pattern.compile("^[\"\\[]|\"type\"\\s*:\\s*\"(record|enum|fixed)\"");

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
        String path = "/subjects/" + RegistryHttpClient.encoded(subject) + "/versions";
        JsonObject answer = broker.post(path, Json.text(schema));
        if (!answer.has("id")) {
            throw new IllegalStateException("the " + schema.type + " schema for subject " + subject + " is refused: "
                    + answer.string("message", ""));
        }
        return answer.int32("id");
    }

    /** JSON if the bytes name a schema and fit it, or else the bytes as text. Null for null. */
    String text(WireFormat field, byte[] bytes, List<Header> headers) {
        return field.read(bytes, headers).flatMap(this::decode).orElseGet(() -> TestRecord.text(bytes));
    }

    private Optional<String> decode(WireFormat.Framed framed) {
        try {
            return Answers.await(broker.state().schemas().get().known(Access.BROKER, framed.schema))
                    .map(schema -> schema.parsed().decode(framed.payload));
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
