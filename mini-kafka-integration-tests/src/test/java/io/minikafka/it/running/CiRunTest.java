package io.minikafka.it.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class CiRunTest {
    @Test
    void rootWithoutALoopDeviceLeavesOutTheRealDisk() throws IOException {
        String script = """
                id() { echo 0; }
                losetup() { return 1; }
                install_tools_of() { :; }
                suites=(standard) representatives=' | representative'
                eval "$(sed -n '/^if .. -n $representatives/,/^fi/p' ../.ci/run)"
                echo "$representatives"
                """;

        Process shell = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).contains("leaves out", "& !disk");
    }
}
