package io.minikafka.executable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InvocationTest {
    @ParameterizedTest
    @CsvSource({
        "'', COMMAND_LINE, --help",
        "--version, BROKER, --version",
        "broker, BROKER, ''",
        "broker restore --take-over, BROKER, restore --take-over",
        "dump-log data, BROKER, dump-log data",
        "bucket verify file:///b, BROKER, verify-bucket file:///b",
        "bucket describe verify, COMMAND_LINE, bucket describe verify",
        "demo --queue, COMMAND_LINE, demo --broker-class-path /bin/mini-kafka --queue",
        "consume broker -Dx, COMMAND_LINE, consume broker -Dx",
        "--keytool -list, KEYTOOL, -list",
    })
    void itChoosesAsTheLauncherDoes(String line, Invocation.Program program, String arguments) {
        assertThat(Invocation.of(words(line), "/bin/mini-kafka")).isEqualTo(new Invocation(program, words(arguments)));
    }

    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
    }
}
