package io.minikafka.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.cli.connection.Contexts.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class ContextsTest {
    @TempDir
    Path folder;

    private Contexts contexts;

    @BeforeEach
    void thereAreThree() throws IOException {
        contexts = new Contexts(folder.resolve("contexts"));
        Path file = Files.writeString(
                folder.resolve("client.properties"), "bootstrap.servers=named:1\nuser=ann\npassword=secret");
        contexts.save("named", null, file);
        contexts.save("exported", "exported:1", file);
        contexts.save("current", "current:1", file);
        contexts.use("current");
    }

    @Test
    void optionsGoBeforeTheEnvironmentAndThatBeforeTheCurrentContext() throws IOException {
        Map<String, String> both = Map.of("MINI_KAFKA_BOOTSTRAP", "variable:1", "MINI_KAFKA_CONTEXT", "exported");

        assertThat(contexts.choose("option:1", "named", both).bootstrap()).isEqualTo("option:1");
        assertThat(contexts.choose(null, "named", both).bootstrap()).isEqualTo("named:1");
        assertThat(contexts.choose(null, null, both).bootstrap()).isEqualTo("variable:1");
        assertThat(contexts.choose(null, null, Map.of("MINI_KAFKA_CONTEXT", "exported"))
                        .bootstrap())
                .isEqualTo("exported:1");
        assertThat(contexts.choose(null, null, Map.of()).bootstrap()).isEqualTo("current:1");
        contexts.remove("current");
        assertThat(contexts.choose(null, null, Map.of())).isEqualTo(new Context("", "127.0.0.1:9092", Map.of()));
    }

    @Test
    void anotherAddressGetsTheSecretsOnlyIfBothAreOptions() {
        assertThat(contexts.choose("other:1", null, Map.of("MINI_KAFKA_CONTEXT", "exported"))
                        .settings())
                .isEmpty();
        assertThat(contexts.choose(null, null, Map.of("MINI_KAFKA_BOOTSTRAP", "other:1"))
                        .settings())
                .isEmpty();
        assertThat(contexts.choose("other:1", "named", Map.of()).settings())
                .isEqualTo(Map.of("user", "ann", "password", "secret"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void onlyItsOwnerCanReadAContext() throws IOException {
        assertThat(Files.getPosixFilePermissions(contexts.folder()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(contexts.folder().resolve("named.properties")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void pathsLeadToTheSameFilesFromAnyFolder() throws IOException {
        Path file = Files.writeString(
                folder.resolve("tls.properties"), "ssl.truststore.location=ca.pem\npassword=${file:secret.txt}");

        assertThat(contexts.save("tls", "a:1", file).settings())
                .containsEntry(
                        "ssl.truststore.location",
                        Path.of("ca.pem").toAbsolutePath().toString())
                .containsEntry("password", "${file:" + Path.of("secret.txt").toAbsolutePath() + "}");
    }

    @Test
    void mistakesAreRefusedAndSaveNothing() throws IOException {
        Path typo = Files.writeString(folder.resolve("typo.properties"), "security.protocl=SSL");

        assertThatThrownBy(() -> contexts.save("../up", "a:1", null)).hasMessageContaining("'../up'");
        assertThatThrownBy(() -> contexts.save("new", "a", null)).hasMessageContaining("not HOST:PORT");
        assertThatThrownBy(() -> contexts.save("new", "a:1", typo)).hasMessageContaining("security.protocl");
        assertThatThrownBy(() -> contexts.use("namde")).hasMessage("there is no context namde");
        assertThat(contexts.names()).containsExactly("current", "exported", "named");
    }
}
