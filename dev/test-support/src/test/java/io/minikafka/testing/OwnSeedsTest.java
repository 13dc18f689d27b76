package io.minikafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A test that draws its own seed cannot be repeated. Ports and unique names may come from {@code ThreadLocalRandom}. */
final class OwnSeedsTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern OWN_SEED = Pattern.compile(String.join(
            "|",
            "new (Splittable)?Random\\((\\)|System\\.)",
            "Math\\.random\\(",
            "Collections\\.shuffle\\(\\w+\\)",
            "(seed|SEED) = .*(nanoTime|currentTimeMillis|ThreadLocalRandom)",
            "get(Long|Integer)\\(\"(?!minikafka\\.seed\")[\\w.]*[sS]eeds?\""));

    @Test
    void noTestDrawsItsOwnSeed() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path parent : List.of(ROOT, ROOT.resolve("dev"), ROOT.resolve("samples"))) {
            try (Stream<Path> modules = Files.list(parent)) {
                for (Path module : modules.toList()) {
                    sources.addAll(javaFiles(module.resolve("src/test/java")));
                }
            }
        }

        List<String> found = new ArrayList<>();
        for (Path source : sources) {
            OWN_SEED.matcher(Files.readString(source))
                    .results()
                    .forEach(match -> found.add(ROOT.relativize(source) + ": " + match.group()));
        }

        assertThat(sources).isNotEmpty();
        assertThat(found).as("seeds that must come from the class Seeds").isEmpty();
    }

    private static List<Path> javaFiles(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
