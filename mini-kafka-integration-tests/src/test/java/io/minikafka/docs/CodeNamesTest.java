package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes, members and tests that the pages about the code name exist. */
final class CodeNamesTest {
    private static final Pattern IN_TEXT = Pattern.compile("`([A-Z][a-z]\\w*(?:\\.\\w+)?)`");
    private static final Pattern IN_DIAGRAM = Pattern.compile("\\b([A-Z][a-z]+[A-Z]\\w*)");
    private static final Set<String> NOT_OURS = Set.of("ConcurrentModificationException", "JvmPauseMonitor");

    /** The sources of the samples are not searched. */
    private static final Set<String> IN_SAMPLES = Set.of("EffectOnceTest");

    /** The source files of all modules, by the name of their class. */
    private static final Map<String, List<Path>> SOURCES = new HashMap<>();

    @BeforeAll
    static void findSources() throws IOException {
        try (Stream<Path> modules = Files.list(Papers.file("."));
                Stream<Path> inDev = Files.list(Papers.file("dev"))) {
            for (Path sources : Stream.concat(modules, inDev)
                    .flatMap(module -> Stream.of("src", "target/generated-sources/messages")
                            .map(module::resolve))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.filter(file -> file.toString().endsWith(".java"))
                            .forEach(file -> SOURCES.computeIfAbsent(
                                            file.getFileName().toString().replace(".java", ""),
                                            name -> new ArrayList<>())
                                    .add(file));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/life-of-a-record.md",
                "docs/internals/architecture.md",
                "docs/internals/how-it-is-tested.md",
                "docs/internals/overload.md",
                "docs/internals/threads.md"
            })
    void whatAPageNamesExists(String page) throws IOException {
        List<String> names = new ArrayList<>(find(IN_TEXT, Papers.read(page)));
        Papers.blocks(page, "text").forEach(diagram -> names.addAll(find(IN_DIAGRAM, diagram)));
        names.removeAll(NOT_OURS);
        names.removeAll(IN_SAMPLES);

        List<String> missing = new ArrayList<>();
        for (String name : names) {
            if (!exists(name)) {
                missing.add(name);
            }
        }

        assertThat(names).isNotEmpty();
        assertThat(missing).as("names in %s that the code does not have", page).isEmpty();
    }

    @Test
    void eachLimitNamesItsClassAndItsTest() throws IOException {
        String text = Papers.read("mini-kafka-broker/src/main/java/io/minikafka/broker/overload/package-info.java");
        String index = text.substring(text.indexOf("</ul>"))
                .replaceAll("\\s+\\*\\s+", " ")
                .replaceAll("\\{@code ([^}]*)}", "`$1`");

        assertThat(find(Pattern.compile("<li>([^<]*) "), index))
                .isNotEmpty()
                .allMatch(limit -> limit.matches(".*: `[A-Z][^:]*` \\(`[^:]*Test`\\)"));
        assertThat(find(IN_TEXT, index)).isSubsetOf(SOURCES.keySet());
    }

    private static List<String> find(Pattern name, String text) {
        return name.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** Takes {@code Class} or {@code Class.member}. */
    private static boolean exists(String name) throws IOException {
        int dot = name.indexOf('.');
        if (dot < 0) {
            return SOURCES.containsKey(name);
        }
        Pattern declaration = Pattern.compile("[\\w>] " + name.substring(dot + 1) + "( =| \\{|;|\\()");
        for (Path source : SOURCES.getOrDefault(name.substring(0, dot), List.of())) {
            if (declaration.matcher(Files.readString(source)).find()) {
                return true;
            }
        }
        return false;
    }
}
