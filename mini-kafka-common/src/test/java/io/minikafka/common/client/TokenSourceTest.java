package io.minikafka.common.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokenSourceTest {
    private static Supplier<Secret> source(Settings settings) {
        return TokenSource.of(settings, Map.of());
    }

    @Test
    void theFileMayBeSavedByPowerShell(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "a.b.c\r\n", StandardCharsets.UTF_16);

        Supplier<Secret> source = source(Settings.parse(
                TokenSource.KEYS,
                Map.of("sasl.oauthbearer.token.endpoint.url", file.toUri().toString())));

        assertThat(source.get().value()).isEqualTo("a.b.c");
    }

    /** An identity provider that cannot be reached. */
    public static final class Unreachable implements Supplier<String> {
        @Override
        public String get() {
            throw new IllegalStateException("connection refused");
        }
    }

    @Test
    void aProviderThatDoesNotAnswerIsAskedAgain() {
        Supplier<Secret> source = source(Settings.parse(
                TokenSource.KEYS, Map.of("sasl.oauthbearer.jwt.retriever.class", Unreachable.class.getName())));

        assertThatThrownBy(source::get)
                .hasMessageContaining("connection refused")
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        failure -> assertThat(failure.retriable()).isTrue());
    }

    @Test
    void kafkasRetrieverForFilesReadsTheFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), "a.b.c");

        Supplier<Secret> source = source(Settings.parse(
                TokenSource.KEYS,
                Map.of(
                        "sasl.oauthbearer.token.endpoint.url",
                        file.toUri().toString(),
                        "sasl.oauthbearer.jwt.retriever.class",
                        "org.apache.kafka.common.security.oauthbearer.FileJwtRetriever")));

        assertThat(source.get().value()).isEqualTo("a.b.c");
    }

    @Test
    void aRefusedUrlIsShownWithoutItsSecrets() {
        Settings settings = Settings.parse(
                TokenSource.KEYS,
                Map.of("sasl.oauthbearer.token.endpoint.url", "https://ann:pw@idp.invalid/token?key=pw"));

        assertThatThrownBy(() -> source(settings))
                .hasMessageContaining("\"https://[hidden]@idp.invalid/token?[hidden]\"")
                .hasNoCause();
    }
}
