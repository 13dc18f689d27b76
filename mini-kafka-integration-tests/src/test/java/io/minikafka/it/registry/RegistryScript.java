package io.minikafka.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.doubles.RawHttp.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends requests to the registry's REST API, and compares the responses. */
record RegistryScript(InetSocketAddress broker, List<String> headers) {
    static final String TYPE = "application/vnd.schemaregistry.v1+json";

    /** Each reads what the one before it wrote, but not the other way round. */
    private static final Map<String, String> SCHEMAS = Map.of(
            "$INT", "schema:'\"int\"'",
            "$LONG", "schema:'\"long\"'",
            "$DOUBLE", "schema:'\"double\"'");

    RegistryScript(InetSocketAddress broker, String... headers) {
        this(broker, List.of(headers));
    }

    /**
     * Each line is {@code METHOD TARGET [BODY] => EXPECTED}, with JSON that needs no quotes around names. An object has to have the
     * expected fields, and {@code null} says that it lacks one. {@code !40401} expects that error.
     */
    void run(String script) throws IOException {
        for (String line : script.lines().filter(each -> !each.isBlank()).toList()) {
            String filled = line;
            for (Map.Entry<String, String> schema : SCHEMAS.entrySet()) {
                filled = filled.replace(schema.getKey(), schema.getValue());
            }
            String[] sides = filled.split(" => ", 2);
            String[] request = sides[0].split(" ", 3);
            String body =
                    request.length == 3 ? RawClient.JSON.readTree(request[2]).toString() : "";
            Response response = send(request[0], request[1], TYPE, body);
            String shown = line + " gave " + response.status() + " " + response.body();
            if (sides[1].startsWith("!")) {
                assertError(response, Integer.parseInt(sides[1].substring(1)), shown);
            } else {
                assertThat(response.status()).as(shown).isEqualTo(200);
                assertThat(response.header("Content-Type")).as(shown).isEqualTo(TYPE);
                assertHas(response.json(), RawClient.JSON.readTree(sides[1]), shown);
            }
        }
    }

    /** @param type empty for none */
    Response send(String method, String target, String type, String body) throws IOException {
        List<String> all = new ArrayList<>(headers);
        all.add("Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length);
        if (!type.isEmpty()) {
            all.add("Content-Type: " + type);
        }
        try (RawHttp http = new RawHttp(broker)) {
            http.send(http.head(method, target, all.toArray(String[]::new)) + "\r\n" + body);
            return http.read();
        }
    }

    static void assertError(Response response, int code, String shown) throws IOException {
        assertThat(response.json().path("error_code").asInt()).as(shown).isEqualTo(code);
        assertThat(response.json().path("message").asText()).as(shown).isNotBlank();
        assertThat(Integer.toString(code)).as(shown).startsWith(Integer.toString(response.status()));
        assertThat(response.header("Content-Type")).as(shown).isEqualTo(TYPE);
    }

    private static void assertHas(JsonNode actual, JsonNode expected, String shown) {
        if (expected.isNull()) {
            assertThat(actual.isMissingNode()).as(shown).isTrue();
        } else if (expected.isObject() && actual.isObject()) {
            expected.properties().forEach(field -> assertHas(actual.path(field.getKey()), field.getValue(), shown));
        } else if (expected.isArray() && actual.isArray() && expected.size() == actual.size()) {
            for (int i = 0; i < expected.size(); i++) {
                assertHas(actual.get(i), expected.get(i), shown);
            }
        } else {
            assertThat(actual.toString()).as(shown).isEqualTo(expected.toString());
        }
    }
}
