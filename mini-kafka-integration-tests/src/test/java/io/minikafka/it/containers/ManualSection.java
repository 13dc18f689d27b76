package io.minikafka.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads a section of docs/operate/kubernetes.md. */
final class ManualSection {
    private ManualSection() {}

    /** The lines of each indented block below the heading. */
    static List<List<String>> commands(String heading) throws IOException {
        String[] parts =
                Files.readString(Path.of("../docs/operate/kubernetes.md")).split("\n## " + heading + "\n", 2);
        assertThat(parts).as(heading).hasSize(2);
        return Stream.of(parts[1].split("\n## ", 2)[0].split("\n\n"))
                .filter(paragraph -> paragraph.startsWith("    "))
                .map(block -> block.lines().map(String::strip).toList())
                .toList();
    }
}
