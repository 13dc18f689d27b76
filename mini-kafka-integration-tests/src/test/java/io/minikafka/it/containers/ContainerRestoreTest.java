package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of docs/operate/containers.md restore the brokers of the Compose files and of the manifest. */
@Tag("container")
@Timeout(600)
final class ContainerRestoreTest {
    @RegisterExtension
    private static final BuiltImage IMAGE = new BuiltImage();

    @TempDir
    private Path folder;

    private final Map<String, String> variables = new HashMap<>(Map.of("MINI_KAFKA_BUCKET_URL", "file:///backup"));
    private Engine engine;

    @BeforeEach
    void startTheEngine() throws IOException {
        engine = new Engine(IMAGE, folder);
        engine.volume("backup");
    }

    @AfterEach
    void stopIt() throws IOException {
        engine.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose.yaml", "compose-cluster.yaml"})
    void composeIsRestored(String file) throws Exception {
        assertRestored(
                ComposeService.read(file, IMAGE).stream()
                        .map(ComposeService::spec)
                        .toList(),
                19092);
    }

    @Test
    void theManifestIsRestored() throws Exception {
        StatefulSet set = StatefulSet.read();

        assertRestored(IntStream.range(0, set.replicas()).mapToObj(set::pod).toList(), set.port("clients"));
    }

    private void assertRestored(List<ContainerSpec> specs, int port) throws Exception {
        String server = " -b " + specs.get(0).host() + ":" + port;
        List<Container> lost = start(specs, "lost");
        run(lost, "mini-kafka topics create orders -p 1" + server);
        run(lost, "echo first | mini-kafka produce orders" + server + " && mini-kafka bucket save" + server);
        lost.forEach(Container::kill);

        List<Container> refused = start(specs, "new");
        assertThat(refused.get(0).process().waitFor()).isNotZero();
        String log = refused.get(0).log();
        Matcher id = Pattern.compile("bucket\\.restore=([\\w-]+)").matcher(log);
        assertThat(id.find()).as(log).isTrue();
        refused.forEach(Container::kill);
        variables.put("MINI_KAFKA_BUCKET_RESTORE", id.group(1));

        assertThat(run(start(specs, "new"), "mini-kafka consume orders" + server))
                .contains("first\n");
    }

    /** Containers with the same {@code generation} have the same volumes. */
    private List<Container> start(List<ContainerSpec> specs, String generation) throws IOException {
        List<Container> containers = new ArrayList<>();
        for (ContainerSpec spec : specs) {
            Map<String, String> environment = new HashMap<>(spec.environment());
            environment.putAll(variables);
            Map<String, String> mounts = new HashMap<>(Map.of("/backup", "backup"));
            spec.mounts().forEach((path, volume) -> mounts.put(path, generation + "-" + volume));
            containers.add(engine.start(new ContainerSpec(spec.host(), environment, mounts, spec.arguments())));
        }
        return containers;
    }

    /** Runs the command in the first container, once all are in sync. */
    private static String run(List<Container> brokers, String command) throws IOException {
        brokers.forEach(broker -> broker.awaitHealthy(List.of("container-health.sh", "in-sync")));
        return Engine.output(brokers.get(0).exec(List.of("sh", "-c", command)));
    }
}
