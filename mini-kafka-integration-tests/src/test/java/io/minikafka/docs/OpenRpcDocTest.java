package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.minikafka.broker.Broker;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The OpenRPC document, and the pages that are made from it. {@link PermissionTableTest} compares it with real messages. */
@Timeout(120)
final class OpenRpcDocTest {
    private static final JsonNode DOCUMENT = OpenRpcSchemas.DOCUMENT;
    private static final String SOURCES = "mini-kafka-common/src/main/";
    private static final Pattern FIELD_IN_JAVA =
            Pattern.compile("(?:\\bin\\.\\w+\\(|\\bwrite\\w*\\((?:out, )?)\"(\\w+)\"");

    @Test
    void theShippedDocumentIsTheOneThatABrokerServes(@TempDir Path folder) throws IOException {
        try (Broker broker = TestBroker.start(folder);
                RawClient client = new RawClient(broker.address())) {
            JsonNode served = client.call("rpc.discover", "{}").result();

            DefaultPrettyPrinter printer =
                    new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
            Papers.assertGenerated(
                    "docs/reference/openrpc.json",
                    new ObjectMapper().writer(printer).writeValueAsString(served) + "\n");
        }
    }

    @Test
    @Tag("foreign")
    @Tag("representative")
    void theDocumentIsValidOpenRpc() throws Exception {
        String jsonSchema = npmSchema("@json-schema-tools/meta-schema").toString();
        // The only other document that it refers to is the schema of JSON Schema, so nothing is fetched.
        Schema openRpc = SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_7, builder -> builder.schemas(address -> jsonSchema))
                .getSchema(npmSchema("@open-rpc/meta-schema"));
        JsonNode broken = DOCUMENT.deepCopy();
        ((ObjectNode) broken.at("/methods/0/result/schema")).put("type", "int32");

        assertThat(openRpc.validate(DOCUMENT)).isEmpty();
        assertThat(openRpc.validate(broken)).isNotEmpty();
    }

    /** Removes {@code $schema}, which calls draft 7 by a name that the validator does not know. */
    private static JsonNode npmSchema(String name) throws InterruptedException {
        try {
            Process node = new ProcessBuilder("node", "-p", "JSON.stringify(require('" + name + "').default)")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String schema = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Prerequisite.require(node.waitFor() == 0, name + " is not in NODE_PATH; .ci/tools.sh installs it");
            return ((ObjectNode) OpenRpcSchemas.parse(schema)).without("$schema");
        } catch (IOException e) {
            return Prerequisite.missing("node cannot be used: " + e.getMessage());
        }
    }

    @Test
    void eachMethodIsDescribedAndItsExampleFits() {
        assertThat(ApiMethod.wireNames()).allSatisfy(name -> {
            JsonNode method = OpenRpcSchemas.method(name);
            assertThat(method.get("description").asText()).as("about").isNotBlank();
            assertThat(method.path("tags")).as("tag").hasSize(1);
            method.at("/result/schema/examples").forEach(example -> OpenRpcSchemas.assertResult(name, example));
        });
        assertThat(DOCUMENT.findValuesAsText("$ref"))
                .allMatch(target -> DOCUMENT.at(target.substring(1)).isObject());
    }

    @Test
    void eachFieldOfAHandWrittenMethodIsInItsSpecification() throws IOException {
        for (String method : ApiMethod.wireNames()) {
            String name = Character.toUpperCase(method.charAt(0)) + method.substring(1);
            Path source = Papers.file(SOURCES + "java/io/minikafka/common/api/" + name + ".java");
            if (Files.exists(source)) {
                String described = withReferences(OpenRpcSchemas.method(method));
                assertThat(FIELD_IN_JAVA
                                .matcher(Files.readString(source))
                                .results()
                                .map(field -> '"' + field.group(1) + '"'))
                        .as("the fields of %s.java in %s.json", name, name)
                        .allMatch(described::contains);
            }
        }
    }

    private static String withReferences(JsonNode node) {
        return node
                + node.findValuesAsText("$ref").stream()
                        .map(target -> withReferences(DOCUMENT.at(target.substring(1))))
                        .collect(Collectors.joining());
    }

    @Test
    void thePageListsTheMethods() throws IOException {
        StringBuilder table = new StringBuilder("| group | methods |\n|---|---|\n");
        DOCUMENT.at("/components/tags")
                .fieldNames()
                .forEachRemaining(tag -> table.append(DOCUMENT.get("methods")
                        .valueStream()
                        .filter(method -> method.at("/tags/0/$ref").asText().endsWith("/" + tag))
                        .map(method -> "`" + method.get("name").asText() + "`")
                        .collect(Collectors.joining(", ", "| " + tag + " | ", " |\n"))));

        Papers.assertGeneratedPart("docs/reference/json-rpc.md", table.toString());
    }

    @Test
    void theErrorsAreThoseOfTheCode() {
        assertThat(DOCUMENT.at("/components/errors"))
                .map(error -> error.get("code") + " " + error.at("/data/error").asText() + " "
                        + error.at("/data/x-retry").asText())
                .containsExactlyElementsOf(Stream.of(ErrorCode.values())
                        .map(code -> code.number() + " " + code + " " + code.retry())
                        .toList());
    }

    @Test
    void thePageOfErrorsExplainsThoseThatDifferFromKafka() throws IOException {
        Map<String, String> chapters = new LinkedHashMap<>();
        for (JsonNode spec : OpenRpcSchemas.parse(Papers.read(SOURCES + "messages/errors.json"))
                .get("codes")) {
            ErrorCode code = ErrorCode.valueOf(spec.get("name").asText());
            if (code.number() <= -32_000) {
                chapters.merge("JSON-RPC errors", explained(code), String::concat);
            } else if (code.number() >= 40_000) {
                chapters.merge("Schema registry errors", explained(code), String::concat);
            } else if (spec.has("differs")) {
                chapters.merge("Kafka's errors with further causes", explained(code), String::concat);
            } else {
                chapters.merge("Kafka's other errors", named(code) + "\n", String::concat);
            }
        }

        StringBuilder page = new StringBuilder();
        chapters.forEach((title, list) -> page.append("\n## " + title + "\n\n" + list));
        Papers.assertGeneratedPart("docs/reference/errors.md", page.toString());
    }

    private static String named(ErrorCode code) {
        String retry = switch (code.retry()) {
            case NEVER -> "";
            case AFTER_BACKOFF -> ", retriable";
            case AFTER_METADATA -> ", refresh";
        };
        return "- " + code + " (" + code.number() + retry + ")";
    }

    private static String explained(ErrorCode code) {
        String cause = DOCUMENT.at("/components/errors/" + code + "/message").asText();
        return named(code) + ": "
                + cause.replace("\n", "\n  ").replaceAll("(\\w+) \\(docs/reference/([^)]+)\\)", "[$1]($2)") + "\n";
    }
}
