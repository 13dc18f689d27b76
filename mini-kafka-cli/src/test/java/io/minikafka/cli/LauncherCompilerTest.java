package io.minikafka.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("install")
final class LauncherCompilerTest extends LauncherFixture {
    @Test
    void commandsForLargeFilesGetTheOptimizingCompiler() throws Exception {
        Path home = project(BUILDS);

        for (String command : new String[] {"produce", "consume"}) {
            assertThat(run(home.resolve("mini-kafka"), folder, tools(), command, "orders")
                            .out())
                    .containsPattern("-XX:CompileThresholdScaling=3 [^\n]*-Dmini.kafka.terminals= [^\n]* " + command
                            + " orders\n$");
        }
    }
}
