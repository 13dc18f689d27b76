package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The Dockerfile of the archive builds an image that works. */
@Tag("container")
@Timeout(600)
@Tag("black-box")
final class DockerfileTest {
    @RegisterExtension
    private static final BuiltImage IMAGE = new BuiltImage();

    @Test
    void theImageRunsABrokerThatStoresARecordAsAnUnprivilegedUser(@TempDir Path folder) throws IOException {
        try (Engine engine = new Engine(IMAGE, folder)) {
            Map<String, String> volumes = ComposeService.anonymousVolumes("broker", IMAGE);
            Container broker = engine.start(
                    new ContainerSpec("broker", Map.of(), volumes, List.of("--set", "protected.mode=false")));
            broker.awaitHealthy(IMAGE.healthCheck());

            shell(broker, "mini-kafka topics create orders && echo 'one record' | mini-kafka produce orders");

            assertThat(shell(broker, "mini-kafka consume orders").lines()).containsOnlyOnce("one record");
            assertThat(shell(broker, "stat -c %u:%U /data/orders-0")).isEqualTo("10001:mini-kafka\n");
        }
    }

    @Test
    void withoutLoginsOrConsentItRefusesToStart(@TempDir Path folder) throws Exception {
        try (Engine engine = new Engine(IMAGE, folder)) {
            Map<String, String> volumes = ComposeService.anonymousVolumes("broker", IMAGE);

            Container broker = engine.start(new ContainerSpec("broker", Map.of(), volumes, List.of()));

            assertThat(broker.process().waitFor()).isEqualTo(2);
            assertThat(broker.log()).contains("docker run -p 127.0.0.1:9092:9092", "mini-kafka --secure");
        }
    }

    @Test
    void theTrainingLeavesNoTemporaryFilesInTheImage() {
        assertThat(IMAGE.root().resolve("tmp").toFile().list())
                .containsExactlyInAnyOrder("kafka-logs", "kraft-combined-logs");
        assertThat(IMAGE.root().resolve("var/tmp")).isEmptyDirectory();
    }

    private static String shell(Container container, String command) throws IOException {
        return Engine.output(container.exec(List.of("sh", "-c", command)));
    }
}
