package io.minikafka.wire.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the generated classes do is tested in mini-kafka-wire, which compares them with kafka-clients. */
final class GeneratorTest {
    @TempDir
    Path sources;

    @Test
    void leavesTheClassesOfTheNamedApisOnly() throws IOException, URISyntaxException {
        Generator.main(sources.toString(), "12,18", "RequestHeader", "18");

        Generator.main(sources.toString(), "12", "RequestHeader", "18");

        assertThat(names())
                .containsExactlyInAnyOrder(
                        "ApiSpecs.java", "HeartbeatRequest.java", "HeartbeatResponse.java", "RequestHeader.java");
    }

    @Test
    void doesNotTouchAClassThatStaysTheSame() throws IOException, URISyntaxException {
        Generator.main(sources.toString(), "12", "RequestHeader", "18");
        Path source = folder().resolve("HeartbeatRequest.java");
        FileTime time = FileTime.fromMillis(1_000_000);
        Files.setLastModifiedTime(source, time);

        Generator.main(sources.toString(), "12", "RequestHeader", "18");

        assertThat(Files.getLastModifiedTime(source)).isEqualTo(time);
    }

    @Test
    void refusesAnApiThatThisKafkaDoesNotHave() {
        assertThatThrownBy(() -> Generator.main(sources.toString(), "12,4", "RequestHeader", "18"))
                .hasMessage("This version of Apache Kafka has no API or message [4]");
    }

    private Path folder() {
        return sources.resolve(Path.of("io", "minikafka", "wire", "message"));
    }

    private Stream<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(file -> file.getFileName().toString()).toList().stream();
        }
    }
}
