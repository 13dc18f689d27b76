package io.minikafka.cli.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PasswordInputTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAPersonIsToldThatThePasswordWillBeVisible(boolean isTyped) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(
                new ByteArrayInputStream("its password\n".getBytes(UTF_8)),
                new Output(new ByteArrayOutputStream(), false),
                new PrintStream(err, true, UTF_8),
                new Terminals(isTyped, false, true),
                new Interrupts());

        assertThat(PasswordInput.fromInput(streams, "login")).isEqualTo("its password");
        assertThat(err.toString(UTF_8).contains("The terminal will show it")).isEqualTo(isTyped);
    }
}
