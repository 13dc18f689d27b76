package io.minikafka.it.executable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.Executable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("native")
final class GlibcTest {
    @Test
    void theExecutableNeedsNoNewerGlibcThanTheManualPromises() throws Exception {
        Process check = new ProcessBuilder(
                        "../mini-kafka-native/check-glibc.sh",
                        Executable.file().orElseThrow().toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(check.getInputStream().readAllBytes(), UTF_8);

        assertThat(check.waitFor()).as(said).isZero();
    }
}
