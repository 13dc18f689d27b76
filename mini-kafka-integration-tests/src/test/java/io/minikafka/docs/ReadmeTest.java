package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** README.md and the index in docs/README.md. {@code ArchiveTest} runs the README's commands. */
final class ReadmeTest {
    private static final String README = "README.md";

    @Test
    void thePageStaysShort() throws IOException {
        assertThat(Papers.read(README).lines()).hasSizeLessThan(130);
    }

    @Test
    void theClientJarsHaveTheCurrentVersion() throws IOException {
        assertThat(Papers.read(README).lines())
                .contains(
                        "io.minikafka:mini-kafka-producer:" + SoftwareVersion.CURRENT,
                        "io.minikafka:mini-kafka-consumer:" + SoftwareVersion.CURRENT);
    }

    @Test
    void theJavaProgramWritesAndReadsARecord(@TempDir Path folder) throws IOException {
        try (Broker broker = TestBroker.start(folder.resolve("data"))) {
            String source =
                    Papers.blocks(README, "java").get(0).replace("127.0.0.1:9092", TestBroker.addressOf(broker));
            Path file = Files.writeString(folder.resolve("Hello.java"), source);
            List<String> command = List.of("-cp", System.getProperty("java.class.path"), file.toString());
            List<String> lines = new CopyOnWriteArrayList<>();

            try (JavaProcess program = JavaProcess.start(command, folder.resolve("errors"), lines::add)) {
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> lines.contains("ann ordered one coffee") || !program.isAlive());

                assertThat(program.terminate())
                        .as(Files.readString(folder.resolve("errors")))
                        .isEqualTo(143);
            }
        }
    }

    @Test
    void theIndexLinksToEveryPageForUsers() throws IOException {
        Path docs = Papers.file("docs");
        String index = Papers.read("docs/README.md");

        try (Stream<Path> files = Files.walk(docs)) {
            assertThat(files.map(file -> docs.relativize(file).toString()))
                    .filteredOn(page -> page.endsWith(".md") && !page.equals(README) && !page.startsWith("internals/"))
                    .allMatch(page -> index.contains("](" + page + ")"), "is in docs/README.md");
        }
    }
}
