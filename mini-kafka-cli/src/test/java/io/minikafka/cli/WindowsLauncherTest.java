package io.minikafka.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Reads {@code mini-kafka.cmd}, which cannot run here, and compares it with the launcher that the other tests run. */
final class WindowsLauncherTest {
    @Test
    void eachStartOfJavaYieldsToTheCollectorOfTheUser() throws IOException {
        String script = Files.readString(Path.of("../mini-kafka-distribution/mini-kafka.cmd"));
        List<String> collectors = Pattern.compile("-XX:\\+Use(\\w+)GC(?: \\||\\))")
                .matcher(Files.readString(LauncherFixture.SCRIPT))
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(script).contains("for %%c in (" + String.join(" ", collectors) + ")");
        assertThat(script.lines().filter(line -> line.startsWith("\"%java%\"")))
                .isNotEmpty()
                .allMatch(line -> line.contains(" %collector% %MINI_KAFKA_OPTS% "));
    }
}
