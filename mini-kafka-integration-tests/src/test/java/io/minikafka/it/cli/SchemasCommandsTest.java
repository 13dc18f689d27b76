package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemasCommandsTest extends CliTestBase {
    private static final String ORDER =
            "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"customer\",\"type\":\"string\"}%s]}";
    private static final String COUNT = ",{\"name\":\"count\",\"type\":\"int\"%s}";
    private static final String FIRST = ORDER.formatted("");
    private static final String SECOND = ORDER.formatted(COUNT.formatted(",\"default\":1"));

    @Test
    void aSchemaEvolves() throws IOException {
        String incompatible = file("bad.avsc", ORDER.formatted(COUNT.formatted("")));
        assertThat(add("evolves-value", "a.avsc", FIRST).out())
                .startsWith("the schema is version 1 of evolves-value, with id ");

        assertThat(run("schemas", "add", "evolves-value", incompatible, "--check"))
                .returns(1, Ran::status)
                .extracting(Ran::out)
                .asString()
                .contains("not compatible", "count");
        assertThat(run("schemas", "add", "evolves-value", incompatible).err())
                .contains("INCOMPATIBLE_SCHEMA")
                .hasLineCount(1);
        assertThat(ok(run("schemas", "set", "evolves-value", "--compatibility", "none"))
                        .out())
                .isEqualTo("evolves-value: compatibility=NONE mode=READWRITE\n");
        ok(run("schemas", "add", "evolves-value", incompatible));

        assertThat(ok(run("schemas", "diff", "evolves-value")).out())
                .contains(
                        "+      \"name\": \"count\",",
                        "version 2 does not read all that version 1 writes",
                        "version 1 reads all that version 2 writes");
        assertThat(ok(run("schemas", "list")).out()).containsPattern("evolves-value +2 +\\d+ +AVRO +NONE +READWRITE");
        assertThat(ok(run("schemas", "show", "evolves-value", "1")).out()).isEqualToIgnoringWhitespace(FIRST);
        assertThat(ok(run("schemas", "set", "evolves-value", "--compatibility", "default"))
                        .out())
                .contains("=BACKWARD");
        assertThat(run("doctor", "--bootstrap-server", address()).out())
                .containsPattern("ok +schemas +\\d+ subjects? with");
        assertFails(
                run("schemas", "show", "evolves-valeu"),
                4,
                "schemas show: there is no subject evolves-valeu; did you mean evolves-value?");
    }

    @Test
    void aDeleteAsksAndIsSoftUnlessPermanent() throws IOException {
        add("gone", "a.avsc", FIRST);
        add("gone", "a.avsc", SECOND);

        assertFails(run("schemas", "delete", "gone"), 2, "schemas delete: nobody can be asked");
        assertFails(run("schemas", "delete", "", "-y"), 2, "schemas delete: the name of the subject is empty");
        ok(run("schemas", "delete", "gone", "--dry-run"));
        assertThat(ok(run("schemas", "delete", "gone", "latest", "-y")).out())
                .isEqualTo("version 2 of gone soft-deleted\n");
        assertThat(ok(run("schemas", "list", "gone", "--deleted", "--json")).json())
                .map(one -> one.has("deleted"))
                .containsExactly(false, true);
        assertThat(ok(run("schemas", "delete", "gone", "--permanent", "-y")).out())
                .isEqualTo("versions 1, 2 of gone deleted for good\n");
        assertFails(run("schemas", "list", "gone", "--deleted"), 4, "schemas list: there is no subject gone");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raced", "raced-for-good --permanent"})
    void aVersionThatIsAddedDuringTheQuestionIsNotDeleted(String arguments) throws Exception {
        String subject = arguments.split(" ", 2)[0];
        add(subject, "a.avsc", FIRST);

        Ran ran = deleteAfter(() -> add(subject, "a.avsc", SECOND), arguments);

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("was added after version 1");
        assertThat(ok(run("schemas", "list", subject, "--json")).json()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reused", "reused-for-good --permanent", "reused-one 1", "reused-last latest --permanent"})
    void aVersionThatIsReplacedDuringTheQuestionIsNotDeleted(String arguments) throws Exception {
        String subject = arguments.split(" ", 2)[0];
        add(subject, "a.avsc", FIRST);

        Ran ran = deleteAfter(
                () -> {
                    ok(run("schemas", "delete", subject, "--permanent", "-y"));
                    add(subject, "a.avsc", SECOND);
                },
                arguments);

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("version 1 of subject " + subject + " has the id");
        assertThat(ok(run("schemas", "show", subject)).out()).isEqualToIgnoringWhitespace(SECOND);
    }

    @Test
    void oneVersionIsDeletedAlthoughAnotherIsAddedDuringTheQuestion() throws Exception {
        add("grown", "a.avsc", FIRST);

        Ran ran = deleteAfter(() -> add("grown", "a.avsc", SECOND), "grown latest --permanent");

        assertThat(ran.status()).isZero();
        assertThat(ok(run("schemas", "list", "grown", "--deleted", "--json")).json())
                .map(one -> one.get("version").asInt())
                .containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"avsc", "proto", "json"})
    void recordsOfEachFormatAreEncodedAndDecoded(String topic) throws IOException {
        Map<String, String> texts = Map.of(
                "avsc",
                FIRST,
                "proto",
                "syntax = \"proto3\";\r\nmessage Order { string customer = 1; }\r\n",
                "json",
                "{\"type\":\"object\",\"properties\":{\"customer\":{\"type\":\"string\"}}}");
        Path asWindowsSaves = Files.writeString(
                folder.resolve("Order." + topic.toUpperCase(Locale.ROOT)),
                "\uFEFF" + texts.get(topic),
                StandardCharsets.UTF_16LE);
        int id = ok(run("schemas", "add", topic + "-value", asWindowsSaves.toString(), "--json"))
                .json()
                .get(0)
                .get("id")
                .asInt();
        String line = "{\"customer\":\"Zoë\u202e\"}\n";
        create(topic, 1);

        produce(topic, line + "\n", "--schema");
        produce(topic, "plain");

        assertThat(ok(run("consume", topic)).out()).isEqualTo(line + "plain\n");
        assertThat(ok(run("consume", topic, "--where", "value.customer.startsWith('zo')"))
                        .out())
                .isEqualTo(line);
        assertThat(run("", PERSON, "consume", topic).out()).startsWith("{\"customer\":\"Zoë\\u202e\"}");
        assertThat(ok(run("consume", topic, "--raw")).out()).startsWith("\0\0\0\0" + (char) id);
        JsonNode record = ok(run("consume", topic, "--json")).json().get(0);
        assertThat(record.get("value").asText()).startsWith("\0\0\0\0");
        assertThat(record.at("/valueAsJson/customer").asText()).isEqualTo("Zoë\u202e");
        assertThat(record.get("valueSchemaId").asInt()).isEqualTo(id);
        assertFails(
                run("{\"customer\":[]}", Terminals.NONE, "produce", topic, "--schema"),
                2,
                "produce: line 1 does not fit " + topic + "-value: ");
    }

    @Test
    void keysMessagesAndReferencesHaveSchemas() throws IOException {
        add("money", "m.proto", "syntax = \"proto3\"; message Money { int32 cents = 1; }");
        add(
                "paid-value",
                "p.proto",
                "syntax = \"proto3\"; import \"money.proto\"; message Other {} message Paid { Money sum = 1; }",
                "--reference",
                "money.proto=money:latest");
        add("paid-key", "k.avsc", "\"long\"");

        produce(
                "paid",
                "7|{\"sum\":{\"cents\":5}}",
                "--create",
                "-k",
                "|",
                "--schema",
                "--key-schema",
                "--message",
                "Paid");
        produce("paid", "", "--key", "7", "--key-schema", "--tombstone");

        assertThat(ok(run("consume", "paid", "--format", "{key} {value.sum.cents}"))
                        .out())
                .isEqualTo("7 5\n7 null\n");
        assertFails(run("produce", "unknown", "--schema"), 4, "produce: there is no subject unknown-value");
    }

    @Test
    void defaultsAreFoundAndACopyTakesWhatWasDecoded() throws IOException {
        String bill =
                "syntax = 'proto3'; enum Kind { CASH = 0; } message Bill { string base64 = 1; bool paid = 2; Kind kind = 3; }";
        String line = "{\"base64\":\"é\",\"paid\":false,\"kind\":\"CASH\"}\n";
        add("bills-value", "b.proto", bill);
        add("bills-key", "k.avsc", "\"long\"");
        produce("bills", "700|" + line, "--create", "-k", "|", "--schema", "--key-schema");
        String read = ok(run("consume", "bills", "--json", "--where", "value.paid == false", "--search", "cash"))
                .out();

        produce(
                "bills",
                read.replace("false", "true").replace("AsJson\":700", "AsJson\":8"),
                "--json",
                "--schema",
                "--key-schema");
        Ran unencoded = run(read.replace("false", "true"), Terminals.NONE, "produce", "bills", "--json");
        assertThat(unencoded.status()).isZero();
        assertThat(unencoded.err())
                .contains("edits of keyAsJson are lost", "edits of valueAsJson are lost")
                .hasLineCount(2);
        produce(
                "bills",
                "{\"value\":{\"paid\":true},\"valueAsJson\":{}}\n{\"valueAsJson\":{}}",
                "--json",
                "--schema",
                "--key",
                "9",
                "--key-schema");

        assertThat(ok(run("consume", "bills", "--format", "{key} {value.paid}"))
                        .out()
                        .lines())
                .containsExactlyInAnyOrder("700 false", "8 true", "700 false", "9 true", "9 false");
    }

    @Test
    void aRefusedRecordNamesTheOptionThatHelps() throws IOException {
        add("strict-value", "a.avsc", FIRST);
        create("strict", 1);
        ok(run("configs", "set", "strict", "confluent.value.schema.validation=true"));

        assertThat(run("plain", Terminals.NONE, "produce", "strict").err()).contains("--schema encodes");
        produce("strict", "{\n\"customer\":\"a\"}", "--schema");
        assertThat(run("{\n", Terminals.NONE, "produce", "strict", "--schema", "--whole")
                        .err())
                .contains("not JSON")
                .doesNotContain("--whole");
        assertThat(run("{\n" + FIRST.substring(1), Terminals.NONE, "schemas", "import", "-")
                        .err())
                .contains("line 1: ", "schemas export writes")
                .doesNotContain("Source");
    }

    @Test
    void aDoubtfulSchemaGetsTheHintThatFits() throws IOException {
        Map<String, String> lackAReference =
                Map.of("i.proto", "import 'm.proto';", "i.avsc", "\"Money\"", "i.json", "{\"$ref\":\"m\"}");
        for (String name : lackAReference.keySet()) {
            assertThat(run("schemas", "add", "hints", file(name, lackAReference.get(name)))
                            .err())
                    .contains("--reference")
                    .doesNotContain("--type");
        }
        assertThat(run("schemas", "add", "hints", file("i.proto", "message {")).err())
                .contains("INVALID_SCHEMA")
                .doesNotContain("--type");
        assertThat(run("schemas", "add", "hints", file("i.json", FIRST)).err()).contains("--type");
        assertThat(run("schemas", "add", "hints", file("i.json", "{\"name\":\"a\",\"age\":3}"))
                        .err())
                .contains("sample record");
        assertThat(add("no-hints", "i.json", "{\"type\":\"object\"}").err()).isEmpty();
    }

    @Test
    void aFileWithARecordThatDoesNotFitWritesNothing() throws IOException {
        add("checked-value", "a.avsc", FIRST);
        create("checked", 1);

        Ran ran = run("produce", "checked", "--schema", "-F", file("in.jsonl", "{\"customer\":\"a\"}\n{}\n"));

        assertFails(ran, 2, "produce: line 2 does not fit checked-value");
        assertThat(ok(run("consume", "checked")).out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportKeepsAllThatTheRegistryHas(boolean overHttp) throws Exception {
        String base = "z base/" + overHttp;
        String user = "a-user-" + overHttp;
        add(base, "a.avsc", FIRST);
        add(user, "u.avsc", "{\"type\":\"array\",\"items\":\"Order\"}", "--reference", "Order=" + base + ":1");
        ok(run("schemas", "delete", user, "-y"));
        ok(run("schemas", "delete", base, "-y"));
        add(base, "a.avsc", SECOND);
        add(base, "a.avsc", FIRST);
        ok(run("schemas", "set", base, "--compatibility", "FULL", "--mode", "readonly"));
        String export = ok(run("schemas", "export")).out();

        try (Broker other = TestBroker.start(folder.resolve("other-" + overHttp))) {
            String source = overHttp ? "--from=http://" + address() : "-";
            String[] command = {"schemas", "import", source, "--bootstrap-server", TestBroker.addressOf(other)};
            ok(run(export, Terminals.NONE, command));

            assertThat(ok(run("schemas", "export", "--bootstrap-server", TestBroker.addressOf(other)))
                            .out())
                    .isEqualTo(export);
            assertThat(ok(run(export, Terminals.NONE, command)).out()).startsWith("0 versions imported, ");
        }
    }

    @Test
    void anImportThatContradictsTheRegistryChangesNothing() throws IOException {
        int id = add("taken", "a.avsc", FIRST, "--json").json().get(0).get("id").asInt();
        String good = "{\"subject\":\"new\",\"version\":1,\"id\":9000,\"schema\":\"\\\"int\\\"\"}\n";
        String before = ok(run("schemas", "export")).out();

        assertImportFails(
                good + good.replace("new", "clash").replace("9000", Integer.toString(id)),
                1,
                "its id means another schema");
        assertImportFails(good + good.replace("new", "taken"), 1, "because there is taken:1");
        assertImportFails(
                good.replace("}", ",\"references\":[{\"name\":\"a\",\"subject\":\"b\",\"version\":1}]}"),
                1,
                "has the reference a=b:1, which is missing");
        assertImportFails(
                good.replace("}", ",\"ruleSet\":{\"domainRules\":[{\"name\":\"encrypt\"}]}}"),
                2,
                "data contracts are not supported");
        assertImportFails(good + "{\"subject\":", 2, "line 2");
        assertImportFails(good.replace("int", "nothing"), 1, "INVALID_SCHEMA");
        assertThat(ok(run("schemas", "export")).out()).isEqualTo(before);
    }

    @Test
    void anotherRegistryGetsItsLoginAndNeedsNeitherGuidsNorModes() throws IOException {
        Map<String, String> answers = Map.of(
                "/api/subjects",
                "[\"a\"]",
                "/api/subjects/a/versions",
                "[3]",
                "/api/config",
                "{\"compatibilityLevel\":\"FULL\"}",
                "/api/subjects/a/versions/3",
                "{\"subject\":\"a\",\"version\":3,\"id\":8,\"schema\":\"\\\"int\\\"\",\"metadata\":null}");
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            try (exchange) {
                String answer = answers.get(exchange.getRequestURI().getPath());
                boolean isAnn = "Basic YW5uOnNlY3JldA=="
                        .equals(exchange.getRequestHeaders().getFirst("Authorization"));
                exchange.sendResponseHeaders(!isAnn ? 401 : answer == null ? 404 : 200, 0);
                exchange.getResponseBody().write(String.valueOf(answer).getBytes(UTF_8));
            }
        });
        other.start();
        try {
            String url = "http://127.0.0.1:" + other.getAddress().getPort() + "/api/";

            Ran refused = run("schemas", "export", "--from", url);
            Ran read = run(
                    "schemas",
                    "export",
                    "--from",
                    url,
                    "--from-config",
                    file("other.properties", "basic.auth.user.info=ann:secret"));

            assertThat(refused.err()).contains("it answers 401; --from-config");
            assertThat(read.status()).isZero();
            assertThat(read.err()).contains("cannot list the subjects").hasLineCount(1);
            assertThat(read.out()).isEqualTo("""
{"subject":"a","version":3,"id":8,"guid":"","schemaType":"AVRO","schema":"\\"int\\""}
{"compatibility":"FULL"}
""");
        } finally {
            other.stop(0);
        }
    }

    @Test
    void aPasswordInTheAddressIsRefusedAndNotShown() {
        Ran ran = run("schemas", "export", "--from", "http://ann:secret@" + address());

        assertFails(ran, 2, "schemas export: --from is not http://HOST:PORT");
        assertThat(ran.err()).doesNotContain("secret");
    }

    /** Runs {@code schemas delete}, and answers yes when {@code meanwhile} has run during its question. */
    private static Ran deleteAfter(Meanwhile meanwhile, String arguments) throws IOException {
        return runWithYesAfter(meanwhile, ("schemas delete " + arguments).split(" "));
    }

    private static void assertImportFails(String export, int status, String reason) {
        Ran ran = run(export, Terminals.NONE, "schemas", "import", "-");
        assertFails(ran, status, "schemas import: ");
        assertThat(ran.err()).contains(reason);
    }

    private static Ran add(String subject, String name, String text, String... options) throws IOException {
        return ok(run(Stream.concat(Stream.of("schemas", "add", subject, file(name, text)), Stream.of(options))
                .toArray(String[]::new)));
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
