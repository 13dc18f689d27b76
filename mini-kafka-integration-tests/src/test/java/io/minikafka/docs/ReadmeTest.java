package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.SoftwareVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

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
