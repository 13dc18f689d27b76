package io.minikafka.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutputTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void aPipeWithoutAReaderIsASuccess() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();

        try (OutputStream closed = Channels.newOutputStream(pipe.sink())) {
            assertThat(run(closed, "consume", "--help")).isZero();
        }

        assertThat(err.toString(UTF_8)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"No space left on device", "Input/output error", "Resource temporarily unavailable"})
    void anyOtherErrorFailsTheCommandWithItsReason(String reason) {
        assertThat(run(failingOnce(reason), "consume", "--help")).isEqualTo(ExitCode.FAILED);

        assertThat(err.toString(UTF_8))
                .startsWith("mini-kafka: standard output cannot be written (" + reason + ")")
                .hasLineCount(1);
    }

    @Test
    void nothingIsWrittenAfterAFailure() {
        Output out = new Output(failingOnce("No space left on device"), false);
        out.line("lost");

        assertThatThrownBy(out::flush).isInstanceOf(CliException.class);

        assertThatThrownBy(() -> out.line("after a gap")).isInstanceOf(CliException.class);
        assertThatThrownBy(out::flush).isInstanceOf(CliException.class);
    }

    private int run(OutputStream out, String... args) {
        Streams streams = new Streams(
                InputStream.nullInputStream(),
                new Output(out, false),
                new PrintStream(err, true, UTF_8),
                Terminals.NONE,
                new Interrupts());
        return new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar")).run(args);
    }

    private static OutputStream failingOnce(String reason) {
        return new OutputStream() {
            private boolean hasFailed;

            @Override
            public void write(int next) throws IOException {
                if (!hasFailed) {
                    hasFailed = true;
                    throw new IOException(reason);
                }
            }
        };
    }
}
