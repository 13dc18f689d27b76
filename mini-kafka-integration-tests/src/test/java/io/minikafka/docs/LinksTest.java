package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("quick")
final class LinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern DOCS_PATH = Pattern.compile("(?<![\\w/])(docs/[\\w/-]+\\.\\w+)(?:#([\\w-]+))?");

    /** Covers messages, {@code --help}, the console, the launchers and the example configurations. */
    @Test
    void eachPathUnderDocsThatTheProductNamesExists() throws IOException {
        int found = 0;
        for (Path source : productFiles()) {
            Matcher path = DOCS_PATH.matcher(Files.readString(source, StandardCharsets.ISO_8859_1));
            while (path.find()) {
                assertExists(Papers.file(path.group(1)), path.group(2), path.group() + " in " + source);
                found++;
            }
        }

        assertThat(found).isPositive();
    }

    private static List<Path> productFiles() throws IOException {
        List<Path> roots =
                new ArrayList<>(Stream.of("mini-kafka", "mini-kafka-distribution/mini-kafka.cmd", "config", "scripts")
                        .map(Papers::file)
                        .toList());
        try (Stream<Path> modules = Files.list(Papers.file("."));
                Stream<Path> inDev = Files.list(Papers.file("dev"))) {
            Stream.concat(modules, inDev)
                    .map(module -> module.resolve("src/main"))
                    .filter(Files::isDirectory)
                    .forEach(roots::add);
        }
        List<Path> all = new ArrayList<>();
        for (Path root : roots) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(Files::isRegularFile).forEach(all::add);
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("io.minikafka.docs.Papers#all")
    @ValueSource(strings = {"CHANGELOG.md", "CONTRIBUTING.md"})
    void linksLeadToWhatIsThere(String paper) throws IOException {
        Matcher link = LINK.matcher(Papers.read(paper));
        while (link.find()) {
            Path target = link.group(1).isEmpty()
                    ? Papers.file(paper)
                    : Papers.file(paper).resolveSibling(link.group(1)).normalize();

            assertExists(target, link.group(2), "link " + link.group() + " in " + paper);
        }
    }

    /** The anchor may be null. */
    private static void assertExists(Path target, String anchor, String origin) throws IOException {
        assertThat(target).as(origin).exists();
        if (anchor != null) {
            assertThat(anchors(target)).as(origin).contains(anchor);
        }
    }

    /** As web sites that show Markdown make them from headings. */
    private static List<String> anchors(Path paper) throws IOException {
        return Files.readAllLines(paper).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
