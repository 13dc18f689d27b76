package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.minikafka.broker.Broker;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which settings {@code schemas import} copies, and what it reports. */
@Tag("slow")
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
    void aRegistryThatCannotListThemIsAskedForTheSubjectsOfTheTopicsHere() throws IOException {
        Map<String, String> bodies =
                Map.of("/subjects", "[]", "/config/fees-value", "{\"compatibilityLevel\":\"FULL\"}");
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            try (exchange) {
                String body = bodies.get(exchange.getRequestURI().getPath());
                exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
                exchange.getResponseBody().write(String.valueOf(body).getBytes(UTF_8));
            }
        });
        other.start();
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
}
