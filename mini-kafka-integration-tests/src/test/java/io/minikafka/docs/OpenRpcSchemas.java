package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.OpenRpc;
import io.minikafka.common.rpc.Json;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Checks messages against the OpenRPC document. Unlike a client, it refuses fields that the document does not describe. */
final class OpenRpcSchemas {
    static final JsonNode DOCUMENT = parse(Json.text(OpenRpc.read()));

    private static final SchemaRegistry VALIDATOR = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final JsonNode COMPONENTS = closed(DOCUMENT.get("components"));

    private OpenRpcSchemas() {}

    static JsonNode method(String name) {
        return DOCUMENT.get("methods")
                .valueStream()
                .filter(method -> method.get("name").asText().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " has no specification"));
    }

    /** Checks the params in the form in which the Java clients send them, which includes most optional fields. */
    static void assertParams(String method, String params) {
        ObjectNode schema = RawClient.JSON.createObjectNode();
        ObjectNode properties = schema.putObject("properties");
        for (JsonNode param : method(method).get("params")) {
            properties.set(param.get("name").asText(), param.get("schema"));
        }
        ApiMethod api = ApiMethod.of(method).orElseThrow();
        assertValid(
                method,
                schema,
                parse(Json.text(api.readRequest(Session.object(parse(params).toString())))));
    }

    static void assertResult(String method, JsonNode result) {
        assertValid(method, method(method).at("/result/schema"), result);
    }

    private static void assertValid(String method, JsonNode schema, JsonNode message) {
        JsonNode complete = closed(schema).set("components", COMPONENTS);
        assertThat(VALIDATOR.getSchema(complete).validate(message))
                .as("differences between the specification of %s and %s", method, message)
                .isEmpty();
    }

    private static ObjectNode closed(JsonNode schemas) {
        ObjectNode copy = schemas.deepCopy();
        copy.findParents("properties")
                .forEach(object -> ((ObjectNode) object).putIfAbsent("additionalProperties", copy.booleanNode(false)));
        return copy;
    }

    static JsonNode parse(String json) {
        try {
            return RawClient.JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
