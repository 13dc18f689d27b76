package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.failure.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A single broker reports what the check finds. */
final class TopicsCheckTest extends CliTestBase {
    @Test
    void damageIsReportedUntilTheFileIsIntactAgain() throws IOException {
        create("checked", 1);
        produce("checked", "first\n");
        Path file;
        try (Stream<Path> files = Files.walk(folder)) {
            file = files.filter(path -> path.endsWith("checked-0/00000000000000000000.log"))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] intact = Files.readAllBytes(file);
        byte[] damaged = intact.clone();
        damaged[damaged.length - 2] ^= 1;
        Files.write(file, damaged, StandardOpenOption.WRITE);

        Ran check = run("topics", "check", "--json");

        assertThat(check.status()).isEqualTo(1);
        assertThat(check.out()).contains("\"topic\":\"checked\"", "\"kind\":\"corrupt\"", "\"repairing\":false");
        assertThat(run("doctor", "--bootstrap-server", address()).out())
                .contains("offsets 0 to 0 are corrupt", "from a backup");
        assertThat(metrics()).contains("minikafka_log_damaged_partitions 1");

        Files.write(file, intact, StandardOpenOption.WRITE);
        assertThat(ok(run("topics", "check", "checked")).out()).startsWith("no damage in 1 replica");
        assertThat(metrics()).contains("minikafka_log_damaged_partitions 0");
    }

    private static String metrics() throws IOException {
        try (InputStream text =
                URI.create("http://" + address() + "/metrics").toURL().openStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void anUnknownTopicIsRefused() {
        assertFails(run("topics", "check", "nothing"), ExitCode.NOT_FOUND, "topics check: there is no topic nothing");
    }
}
