package io.minikafka.it.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.docs.ShownCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive of {@code mvn package}, unpacked where there are no sources. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("quick")
final class ArchiveTest {
    private static final Pattern READY = Pattern.compile("ready: broker 1 at (\\S+),");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]+)(#[^)]*)?\\)");
    /** The column "Package" of the table in NOTICE. */
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\S.{24} ([a-z][\\w.]+)  ");

    /** The columns "Licence" and "Text in licenses". */
    private static final Pattern LICENCE = Pattern.compile("(?m)^.{50}(\\S.{24}) (\\S+) +https://\\S+$");

    @TempDir
    private static Path folder;

    private static Path home;
    private static Shell shell;

    @BeforeAll
    static void unpack() throws Exception {
        home = BuiltArchive.unpackInto(folder);
        shell = new Shell(home, folder);
        Files.createFile(home.resolve(".build")); // as in a folder of root's: nothing can be prepared in it
    }

    @Test
    @Tag("install")
    void itRunsTheDemo() throws Exception {
        assertThat(shell.run("./mini-kafka", "demo")).containsPattern("lost +nothing");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a POSIX shell and SIGTERM")
    void itRunsABrokerAndTheCommandLine() throws Exception {
        Path out = folder.resolve("broker.out");
        Process broker =
                shell.start(out, "./mini-kafka", "broker", "--config", "config/broker.properties", "--port", "0");
        try {
            String address = awaitAddress(out);

            assertThat(shell.run("./mini-kafka", "broker", "--check", "--config", "config/broker.properties"))
                    .contains("mini-kafka would start: broker 1, data in ");
            shell.run("./mini-kafka", "topics", "create", "orders", "--bootstrap-server", address);
            assertThat(shell.run("./mini-kafka", "topics", "list", "--bootstrap-server", address))
                    .contains("orders");
        } finally {
            stop(broker);
        }
        assertThat(broker.exitValue()).isEqualTo(143);
        assertThat(home.resolve("data/broker-1/topics.json")).exists();
    }

    @Test
    @Tag("install")
    void itRunsTheCommandsOfTheReadmeAndTheTour(@TempDir Path parent) throws Exception {
        follow(parent, "./mini-kafka broker --broker-id 1", "README.md", "docs/tour.md");
    }

    @Test
    @Tag("install")
    @Tag("representative")
    void itsBrokerRunsWithoutTheLauncherAsInTheReadme(@TempDir Path parent) throws Exception {
        follow(parent, "java -jar lib/mini-kafka-broker.jar --broker-id 1", "README.md");
    }

    /** Unpacks the archive anew, starts a broker as the pages say, but on a free port, and runs their commands. */
    private static void follow(Path parent, String start, String... pages) throws Exception {
        Path unpacked = BuiltArchive.unpackInto(parent);
        Path out = parent.resolve("broker.out");
        Process broker = new Shell(unpacked, parent)
                .start(out, "sh", "-c", "PATH=$JAVA_HOME/bin:$PATH; exec " + start + " --port 0");
        try {
            ShownCommands commands = new ShownCommands(unpacked, awaitAddress(out));
            for (String page : pages) {
                assertThat(Files.readAllLines(unpacked.resolve(page))).contains(start);
                commands.run(page);
            }
        } finally {
            stop(broker);
        }
    }

    static String awaitAddress(Path out) {
        Matcher ready = READY.matcher("");
        await().atMost(60, TimeUnit.SECONDS)
                .until(() -> ready.reset(Files.readString(out)).find());
        return ready.group(1);
    }

    private static void stop(Process broker) throws InterruptedException {
        broker.destroy();
        assertThat(broker.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void itsScriptsSuitTheirSystems() throws IOException {
        assertThat(home.resolve("config/backup.sh")).isExecutable();
        assertThat(home.resolve("config/training.sh")).exists();
        assertThat(Files.readString(home.resolve("mini-kafka.cmd")))
                .startsWith("@echo off\r\n")
                .doesNotContainPattern("[^\r]\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker", "cli", "quorum", "formats", "s3", "oidc"})
    void eachJarNamesItsCommitAndItsLibraries(String module) throws IOException {
        String notice = Files.readString(home.resolve("NOTICE"));
        List<String> packages = Stream.concat(
                        Stream.of("io.minikafka"),
                        PACKAGE.matcher(notice).results().map(row -> row.group(1)))
                .toList();

        try (JarFile jar =
                new JarFile(home.resolve("lib/mini-kafka-" + module + ".jar").toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("SCM-Revision"))
                    .matches("[0-9a-f]{12,}(-dirty)?|unknown");
            assertThat(jar.getInputStream(jar.getEntry("META-INF/NOTICE")))
                    .asString(StandardCharsets.UTF_8)
                    .startsWith(notice)
                    .satisfiesAnyOf(
                            text -> assertThat(text).containsAnyOf("Jackson JSON processor", "Apache Ratis Server"),
                            text -> assertThat(module)
                                    .as("its libraries have no notices")
                                    .isEqualTo("oidc"));
            assertThat(jar.stream().map(JarEntry::getName).filter(name -> name.endsWith(".class")))
                    .map(name ->
                            name.replaceFirst("^META-INF/versions/\\d+/", "").replace('/', '.'))
                    .filteredOn(name -> packages.stream().noneMatch(known -> name.startsWith(known + ".")))
                    .as("classes of libraries that NOTICE does not name")
                    .isEmpty();
            assertThat(jar.stream().map(JarEntry::getName))
                    .as("the versions of libraries, for vulnerability scanners")
                    .anyMatch(name -> name.matches("META-INF/maven/(?!io.minikafka).*/pom.properties"));
        }
        assertThat(home.resolve("licenses/jackson-core/META-INF/NOTICE")).exists();
    }

    @Test
    void itHasTheLicenceTextOfEachLibrary() throws IOException {
        String notice = Files.readString(home.resolve("NOTICE"));
        String table = notice.substring(notice.indexOf("\nLibrary "));
        List<MatchResult> rows = LICENCE.matcher(table).results().toList();
        Map<String, String> phrases = Map.of(
                "Apache", "Apache License",
                "BSD", "Redistribution and use in source and binary forms",
                "MIT", "Permission is hereby granted",
                "EPL", "Eclipse Public License - v 2.0");

        assertThat(rows)
                .hasSameSizeAs(
                        table.lines().filter(line -> line.contains("https://")).toList());
        for (MatchResult row : rows) {
            StringBuilder text = new StringBuilder();
            try (Stream<Path> files = Files.walk(home.resolve("licenses").resolve(row.group(2)))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
            assertThat(text.toString().replaceAll("\\s+", " "))
                    .as(row.group())
                    .contains(phrases.get(row.group(1).split("[- ]", 2)[0]))
                    .containsIgnoringCase("copyright");
        }
    }

    @Test
    void itHasTheReadmeOfTheRepository() {
        assertThat(home.resolve("README.md")).hasSameBinaryContentAs(Path.of("../README.md"));
    }

    @Test
    void itHasAllPagesButOfTheInternalsOnlyTheFileFormats() throws IOException {
        List<Path> expected = pages(Path.of("..")).stream()
                .filter(page -> !page.startsWith("docs/internals") || page.endsWith("file-formats.md"))
                .toList();

        assertThat(pages(home))
                .contains(Path.of("docs/internals/file-formats.md"))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void theLinksOfItsPagesLeadToItsFiles() throws IOException {
        for (Path page : pages(home)) {
            Path file = home.resolve(page);
            Matcher link = LINK.matcher(Files.readString(file));
            while (link.find()) {
                if (page.endsWith("life-of-a-record.md") && link.group(1).contains("/src/main/java/")) {
                    continue; // the page says that these work only in a clone, where LinksTest checks them
                }
                assertThat(file.resolveSibling(link.group(1)))
                        .as("link %s in %s", link.group(), page)
                        .exists();
            }
        }
    }

    /** The README, the changelog and the pages at any depth of docs, relative to the root. */
    private static List<Path> pages(Path root) throws IOException {
        try (Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            return Stream.concat(Stream.of(root.resolve("README.md"), root.resolve("CHANGELOG.md")), docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .map(root::relativize)
                    .toList();
        }
    }
}
