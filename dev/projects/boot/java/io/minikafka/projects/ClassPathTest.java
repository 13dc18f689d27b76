package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherFactory;

class ClassPathTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka.server.KafkaConfig",
                "org.apache.kafka.server.common.MetadataVersion",
                "org.apache.kafka.controller.QuorumController",
                "org.apache.kafka.storage.internals.log.LogConfig",
                "org.apache.zookeeper.ZooKeeper",
                "scala.Option"
            })
    void kafkasServerIsNotThere(String name) {
        assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void theTestDriverOfKafkaStreamsIsStillThere() {
        assertThat(getClass().getResource("/org/apache/kafka/streams/TopologyTestDriver.class")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "mini-kafka-test-spring, org/springframework/kafka/test/EmbeddedKafkaKraftBroker.class",
        "mini-kafka-test-testcontainers, org/testcontainers/containers/KafkaContainer.class"
    })
    void noTestRunsIfAnOriginalComesFirst(String bridge, String original, @TempDir Path earlier) throws Exception {
        Files.createDirectories(earlier.resolve(original).getParent());
        Files.createFile(earlier.resolve(original));
        List<URL> path = new ArrayList<>(List.of(earlier.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader usual = Thread.currentThread().getContextClassLoader();

        try (var loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            assertThatThrownBy(() -> loader.loadClass(LauncherFactory.class.getName()).getMethod("openSession").invoke(null))
                    .rootCause()
                    .hasMessageContainingAll(bridge + " has no effect", earlier.getFileName().toString(), "Remove that dependency");
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }
}
