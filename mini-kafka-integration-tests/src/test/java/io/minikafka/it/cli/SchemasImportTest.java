package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.ScriptedServer;
import io.minikafka.doubles.ScriptedTopics;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which settings {@code schemas import} copies, and what it reports. */
final class SchemasImportTest extends CliTestBase {
    private static Ran schemas(Broker broker, String input, String... args) {
        return run(
                input,
                Terminals.NONE,
                Stream.of(
                                Stream.of("schemas"),
                                Stream.of(args),
                                Stream.of("--bootstrap-server", TestBroker.addressOf(broker)))
                        .flatMap(part -> part)
                        .toArray(String[]::new));
    }

    private static String version(String subject, int id, String avroType) {
        return "{\"subject\":\"%s\",\"version\":1,\"id\":%d,\"schema\":\"\\\"%s\\\"\"}\n"
                .formatted(subject, id, avroType);
    }

    @Test
    void theSettingsOfSubjectsWithoutVersionsAreCopiedFromAReadOnlyRegistry(@TempDir Path directory)
            throws IOException {
        try (Broker source = TestBroker.start(directory.resolve("source"));
                Broker target = TestBroker.start(directory.resolve("target"))) {
            ok(schemas(source, version("used", 1, "int"), "import", "-"));
            ok(schemas(source, "", "set", "used", "--compatibility", "none"));
            ok(schemas(source, "", "set", "planned", "--compatibility", "full"));
            ok(schemas(source, "", "set", "closed", "--mode", "readonly"));
            ok(schemas(source, "", "set", "--mode", "readonly"));

            ok(schemas(target, "", "import", "--from", "http://" + TestBroker.addressOf(source)));

            assertThat(ok(schemas(target, "", "export")).out())
                    .isEqualTo(ok(schemas(source, "", "export")).out());
        }
    }

    @Test
    void aFileThatLiftsTheGlobalModeReadOnlyAlsoChangesSubjects(@TempDir Path directory) throws IOException {
        String export = "{\"mode\":\"READWRITE\"}\n{\"subject\":\"a\",\"compatibility\":\"NONE\"}\n";
        try (Broker target = TestBroker.start(directory)) {
            ok(schemas(target, "", "set", "--mode", "readonly"));

            ok(schemas(target, export, "import", "-", "--dry-run"));
            ok(schemas(target, export, "import", "-"));

            assertThat(ok(schemas(target, "", "export")).out()).contains("\"compatibility\":\"NONE\"");
        }
    }

    @Test
    void aRefusedVersionDoesNotHideTheChangedSettings(@TempDir Path directory) throws IOException {
        String export = version("invalid", 1, "nothing") + "{\"subject\":\"ours\",\"compatibility\":\"NONE\"}\n";
        try (Broker target = TestBroker.start(directory)) {
            assertThat(schemas(target, export, "import", "-", "--dry-run", "--json")
                            .err())
                    .contains("ours", "NONE");
            for (Ran ran : List.of(
                    schemas(target, export, "import", "-", "--dry-run"), schemas(target, export, "import", "-"))) {
                assertThat(ran.status()).isEqualTo(1);
                assertThat(ran.out()).contains("ours", "NONE");
            }
        }
    }

    @Test
    void aFileChangesTheSettingsOfASubjectThatHasVersionsOnlyHere(@TempDir Path directory) throws IOException {
        try (Broker target = TestBroker.start(directory)) {
            ok(schemas(target, version("ours", 1, "int"), "import", "-"));

            Ran ran = ok(schemas(target, "{\"subject\":\"ours\",\"compatibility\":\"NONE\"}\n", "import", "-"));

            assertThat(ran.out()).contains("ours", "NONE");
            assertThat(ok(schemas(target, "", "export")).out()).contains("\"compatibility\":\"NONE\"");
        }
    }

    @Test
    void aSubjectKeepsItsSettingsIfItHasVersionsOnlyHere(@TempDir Path directory) throws IOException {
        try (Broker source = TestBroker.start(directory.resolve("source"));
                Broker target = TestBroker.start(directory.resolve("target"))) {
            ok(schemas(target, version("ours", 1, "int") + version("agreed", 2, "long"), "import", "-"));
            ok(schemas(target, "", "set", "ours", "--compatibility", "full"));
            ok(schemas(target, "", "set", "agreed", "--compatibility", "full"));
            ok(schemas(source, "", "set", "ours", "--compatibility", "none", "--mode", "readonly"));
            ok(schemas(source, "", "set", "agreed", "--compatibility", "full"));
            String before = ok(schemas(target, "", "export")).out();

            Ran ran = schemas(target, "", "import", "--from", "http://" + TestBroker.addressOf(source));

            assertThat(ok(schemas(target, "", "export")).out()).isEqualTo(before);
            assertThat(ran.status()).isZero();
            assertThat(ran.err())
                    .contains("ours: compatibility=NONE", "has versions here and none there")
                    .hasLineCount(1);
        }
    }

    private static String proto(String subject, int id, String fields) {
        return ("{\"subject\":\"%s\",\"version\":1,\"id\":%d,\"schemaType\":\"PROTOBUF\","
                        + "\"schema\":\"syntax = 'proto3'; message M { %s }\"}\n")
                .formatted(subject, id, fields);
    }

    private static String with(String version, String field) {
        return version.replace("}\n", "," + field + "}\n");
    }

    private static String referring(String version, String subject) {
        return with(version, "\"references\":[{\"name\":\"n\",\"subject\":\"" + subject + "\",\"version\":1}]");
    }

    @Test
    void invalidFilesAreListedAndShownWithTheirReasons() {
        String export = proto("twice", 11, "int32 a = 1; int32 b = 1;")
                + proto("option", 12, "int32 a = 1 [(gogo.x) = 1];")
                + proto("valid", 13, "int32 a = 1;");

        Ran dry = run(export, Terminals.NONE, "schemas", "import", "-", "--dry-run");
        Ran real = run(export, Terminals.NONE, "schemas", "import", "-");

        assertThat(real.status()).isZero();
        assertThat(real.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("twice:1", "cannot be decoded, written or validated", "number"),
                        line -> assertThat(line).contains("option:1", "gogo.x").doesNotContain("cannot be decoded"));
        assertThat(dry.err()).isEqualTo(real.err());
        assertThat(run("schemas", "show", "twice").err()
                        + run("schemas", "show", "--id", "12").err())
                .isEqualTo(real.err());
        assertThat(ok(run("schemas", "show", "twice", "--json")).json().get(0).has("unusable"))
                .isTrue();
        ok(run("schemas", "show", "valid"));
    }

    @Test
    void aDryRunNamesTheRefusalsThatTheImportMeets(@TempDir Path directory) throws IOException {
        String large =
                "{\"subject\":\"%s\",\"version\":1,\"id\":%d,\"schemaType\":\"JSON\",\"schema\":\"{\\\"title\\\":\\\""
                        + "x".repeat(600_000) + "\\\"}\"}\n";
        try (Broker target = TestBroker.start(directory, "schema.registry.max.bytes=1048576")) {
            String used = version("used", 2, "long");
            ok(schemas(
                    target,
                    version("gone", 1, "int") + used + referring(version("user", 3, "int"), "used"),
                    "import",
                    "-"));
            ok(schemas(target, "", "delete", "gone", "--yes"));
            ok(schemas(target, "", "delete", "gone", "--permanent", "--yes"));
            ok(schemas(target, "", "set", "closed", "--mode", "readonly"));
            String before = ok(schemas(target, "", "export")).out();
            String export = version("reused", 1, "float")
                    + with(used, "\"deleted\":true")
                    + version("invalid", 4, "nothing")
                    + referring(version("dependent", 5, "int"), "invalid")
                    + version("valid", 6, "double")
                    + referring(version("outer", 7, "int"), "valid")
                    + version("high", 2_000_000_001, "bytes")
                    + large.formatted("large", 8)
                    + large.formatted("same-id", 8)
                    + large.formatted("no-room", 9)
                    + "{\"subject\":\"closed\",\"compatibility\":\"NONE\"}\n";

            Ran dry = schemas(target, export, "import", "-", "--dry-run");
            assertThat(ok(schemas(target, "", "export")).out()).isEqualTo(before);
            Ran real = schemas(target, export, "import", "-");

            for (Ran ran : List.of(dry, real)) {
                assertThat(ran.status()).isEqualTo(1);
                assertThat(ran.err().lines().map(line -> line.split(":", 2)[0]))
                        .containsExactlyInAnyOrder(
                                "reused",
                                "used",
                                "invalid",
                                "dependent",
                                "high",
                                "no-room",
                                "the settings of closed",
                                "mini-kafka schemas import");
            }
        }
    }

    private static Broker startWithAcls(Path directory) throws IOException {
        return TestBroker.start(
                directory,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
    }

    @Test
    void anotherErrorDoesNotHideTheRefusalsBeforeIt(@TempDir Path directory) throws IOException {
        try (Broker target = startWithAcls(directory);
                RawClient client = new RawClient(target.address())) {
            client.call("createAcls", "{acls:[{type:'TOPIC',name:'secret',principal:'User:ann',operation:'ALL'}]}")
                    .result();
            String export = version("invalid", 1, "nothing") + version("secret-value", 2, "int");

            for (Ran ran : List.of(
                    schemas(target, export, "import", "-", "--dry-run"), schemas(target, export, "import", "-"))) {
                assertThat(ran.status()).isNotZero();
                assertThat(ran.err()).contains("invalid:1 (id 1): ", "secret", "permission");
            }

            Ran withoutPermission = schemas(target, version("secret-value", 2, "int"), "import", "-", "--dry-run");
            assertThat(withoutPermission.err()).contains("cannot tell what else the registry would refuse", "secret");
            assertThat(withoutPermission.status()).isZero();
        }
    }

    @Test
    void aDryRunGoesOnAfterADenialAndNamesWhatItHasNotChecked(@TempDir Path directory) throws IOException {
        try (Broker target = startWithAcls(directory);
                RawClient client = new RawClient(target.address())) {
            client.call(
                            "createAcls",
                            "{acls:[{type:'TOPIC',name:'secret',principal:'User:ann',operation:'ALL'},"
                                    + "{type:'TOPIC',name:'viewed',principal:'User:*',operation:'DESCRIBE'}]}")
                    .result();
            String denied = version("secret-value", 1, "int")
                    + with(version("viewed-value", 2, "long"), "\"guid\":\"" + new UUID(1, 2) + "\"")
                    + referring(version("hidden", 3, "float"), "secret-value")
                    + referring(version("open", 4, "double"), "viewed-value");
            String invalid = referring(version("invalid", 5, "nothing"), "viewed-value");

            Ran partly = schemas(target, denied, "import", "-", "--dry-run", "--json");
            Ran refused = schemas(target, denied + invalid, "import", "-", "--dry-run");
            Ran fully = schemas(target, version("open", 4, "int"), "import", "-", "--dry-run", "--json");

            assertThat(partly.status()).isZero();
            assertThat(partly.err().lines())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("permission").endsWith(" for secret-value"),
                            line -> assertThat(line).contains("permission").endsWith(" for viewed-value"),
                            line -> assertThat(line).contains("permission").endsWith(" for hidden"));
            assertThat(partly.out()).contains("\"imported\":4", "\"checked\":false");
            assertThat(refused.status()).isEqualTo(1);
            assertThat(refused.err()).contains(partly.err(), "invalid:1 (id 5): invalid AVRO schema");
            assertThat(ok(fully).out()).contains("\"checked\":true");
        }
    }

    @Test
    void aCommandStopsIfTheBrokerLacksTheMethodOfItsCheck() {
        try (ScriptedServer old = new ScriptedServer()) {
            new ScriptedTopics(old);
            old.serveOthers(call -> {
                String result = switch (call.method()) {
                    case "listSchemas" -> "{\"versions\":[]}";
                    case "describeSubjects" ->
                        "{\"compatibility\":\"BACKWARD\",\"mode\":\"READWRITE\",\"subjects\":[],\"idJumpedAt\":0}";
                    default -> throw new BrokerException(ErrorCode.METHOD_NOT_FOUND, call.method());
                };
                call.result(json -> json.writeRawValue(result));
            });
            old.listen();
            String export = version("a", 1, "int") + version("b", 2, "long") + "{\"compatibility\":\"NONE\"}\n";

            Ran ran = run(
                    export,
                    Terminals.NONE,
                    "schemas",
                    "import",
                    "-",
                    "--dry-run",
                    "--json",
                    "--bootstrap-server",
                    old.address());

            assertThat(ran.err())
                    .contains("a broker is too old for this command: checkSchemaImport", "nothing was changed");
            assertThat(ran.out()).isEmpty();
            assertThat(ran.status()).isEqualTo(1);
        }
    }

    @Test
    void aRegistryThatCannotListThemIsAskedForTheSubjectsOfTheTopicsHere() throws IOException {
        Map<String, String> bodies =
                Map.of("/subjects", "[]", "/config/fees-value", "{\"compatibilityLevel\":\"FULL\"}");
        HttpServer other = serve(bodies);
        try {
            create("fees", 1);

            Ran ran = run(
                    "schemas",
                    "import",
                    "--from",
                    "http://127.0.0.1:" + other.getAddress().getPort());

            assertThat(ran.out()).contains("fees-value: compatibility=FULL");
            assertThat(ran.err()).contains("cannot list the subjects that have a config or a mode but no version");
            assertThat(ran.status()).isZero();
        } finally {
            other.stop(0);
        }
    }

    @Test
    void aResponseMayHaveAByteOrderMarkAndBeLargerThanAMirrorAllows() throws IOException {
        Map<String, String> bodies =
                Map.of("/marked/subjects", "\uFEFF[]", "/long/subjects", "[]" + " ".repeat(4 << 20));
        HttpServer other = serve(bodies);
        try {
            String url = "http://127.0.0.1:" + other.getAddress().getPort();

            Ran marked = run("schemas", "import", "--from", url + "/marked");
            Ran large = run("schemas", "import", "--from", url + "/long");

            assertThat(marked.status()).as(marked.err()).isZero();
            assertThat(large.status()).as(large.err()).isZero();
        } finally {
            other.stop(0);
        }
    }

    /** Starts a server that responds with these bodies by path, and otherwise with 404. */
    private static HttpServer serve(Map<String, String> bodies) throws IOException {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            try (exchange) {
                String body = bodies.get(exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
                exchange.getResponseBody().write(String.valueOf(body).getBytes(UTF_8));
            }
        });
        other.start();
        return other;
    }
}
