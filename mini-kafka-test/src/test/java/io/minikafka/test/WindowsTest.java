package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.JavaProcess;
import io.minikafka.doubles.windows.WindowsProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The kit and its broker in a process whose files follow the rules of Windows. */
@Timeout(400)
@Tag("install")
final class WindowsTest {
    @TempDir
    private Path folder;

    @Test
    void aBrokerLivesAWholeLifeAndLeavesNothing() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Path errors = folder.resolve("errors");
        List<String> words = new ArrayList<>(WindowsProvider.OPTIONS);
        words.addAll(List.of("-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path")));
        words.add(BrokerLife.class.getName());

        try (JavaProcess life = JavaProcess.start(words, errors, line -> {})) {
            life.letRun(Duration.ofMinutes(5));

            assertThat(life.awaitEnd()).as(problems(errors)).isZero();
        }
        assertThat(Files.readAllLines(errors))
                .filteredOn(line -> line.startsWith(WindowsProvider.REFUSED))
                .isNotEmpty()
                .allMatch(line -> line.contains("/" + BrokerLife.DELETED + "-0"));
        assertThat(temporary).isEmptyDirectory();
    }

    private static String problems(Path errors) throws IOException {
        return Files.readAllLines(errors).stream()
                .filter(line -> !line.contains(" INFO "))
                .collect(Collectors.joining("\n"));
    }
}
