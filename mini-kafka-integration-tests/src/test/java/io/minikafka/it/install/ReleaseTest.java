package io.minikafka.it.install;

import static io.minikafka.it.install.Release.VERSION;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.SoftwareVersion;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The directory that {@code scripts/release.sh} fills. The suite {@code container} installs its packages. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("install")
final class ReleaseTest {
    private static final String NAME = "mini-kafka-" + VERSION;
    private static final List<String> PUBLIC_JARS = List.of(
            "mini-kafka-admin",
            "mini-kafka-common",
            "mini-kafka-consumer",
            "mini-kafka-producer",
            "mini-kafka-serializers",
            "mini-kafka-test",
            "mini-kafka-test-quarkus",
            "mini-kafka-test-spring",
            "mini-kafka-test-testcontainers");

    @TempDir(factory = TempDirFactory.Standard.class) // too large for the memory
    private static Path folder;

    private static Release release;
    private static Shell shell;
    private static Path home;

    @BeforeAll
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    static void build() throws Exception {
        release = Release.ofLastCommit(folder);
        shell = new Shell(release.directory(), folder);
        shell.run("tar", "-xzf", NAME + ".tar.gz", "-C", folder.toString());
        home = folder.resolve(NAME);
    }

    @Test
    void itHasEachFormAndAChecksumOfEachFile() throws Exception {
        String withJava = NAME + "-linux-" + shell.run("uname", "-m").strip() + ".tar.gz";
        String files = shell.run("find", ".", "-type", "f", "!", "-name", "SHA256SUMS", "-printf", "%P: OK\\n");

        assertThat(release.directory().toFile().list())
                .containsExactlyInAnyOrder(
                        NAME + ".tar.gz",
                        withJava,
                        "mini-kafka_" + VERSION + "_all.deb",
                        NAME + ".tgz",
                        NAME + ".cdx.json",
                        "maven",
                        "SHA256SUMS");
        assertThat(shell.run("env", "LC_ALL=C", "sha256sum", "--check", "SHA256SUMS")
                        .lines())
                .hasSameElementsAs(files.lines().toList());
    }

    @Test
    void theProgramsTheManualAndTheChartHaveItsVersion() throws Exception {
        assertThat(shell.run(home + "/mini-kafka", "broker", "--version")).isEqualTo(release.identity());
        assertThat(home.resolve("docs/install.md")).content().contains(VERSION).doesNotContain(SoftwareVersion.CURRENT);
        assertThat(shell.run("helm", "show", "chart", NAME + ".tgz").lines())
                .contains("version: " + VERSION, "appVersion: " + VERSION);
        assertThat(home.resolve("runtime")).as("Java in the plain archive").doesNotExist();
    }

    @Test
    void theSbomListsTheLibrariesOfTheJars() throws IOException {
        JsonNode sbom = RawClient.JSON.readTree(
                release.directory().resolve(NAME + ".cdx.json").toFile());
        Set<String> listed = sbom.required("components")
                .valueStream()
                .map(library -> library.required("name").asText() + ":"
                        + library.required("version").asText())
                .collect(toSet());
        Set<String> contained = new HashSet<>();
        for (String module : List.of("broker", "cli", "formats", "s3")) {
            contained.addAll(librariesIn(home.resolve("lib/mini-kafka-" + module + ".jar")));
        }
        librariesIn(home.resolve("lib/mini-kafka-oidc.jar")).stream()
                .filter(library -> !library.startsWith("gson:")) // a part of nimbus-jose-jwt
                .forEach(contained::add);
        contained.removeIf(library -> library.startsWith("jctools-")); // a part of netty-common

        assertThat(sbom.required("bomFormat").asText()).isEqualTo("CycloneDX");
        assertThat(listed)
                .containsAll(contained)
                .anyMatch(library -> library.startsWith("ratis-server:"))
                .noneMatch(library -> library.startsWith("junit"));
        assertThat(listed)
                .filteredOn(library -> library.startsWith("netty-"))
                .isNotEmpty()
                .isSubsetOf(contained);
    }

    private static Set<String> librariesIn(Path file) throws IOException {
        Set<String> libraries = new HashSet<>();
        try (JarFile jar = new JarFile(file.toFile())) {
            for (JarEntry entry : jar.stream()
                    .filter(each -> each.getName().endsWith("/pom.properties"))
                    .toList()) {
                Properties pom = new Properties();
                pom.load(jar.getInputStream(entry));
                libraries.add(pom.getProperty("artifactId") + ":" + pom.getProperty("version"));
            }
        }
        return libraries;
    }

    @Test
    void theMavenRepositoryHasOnlyThePublicJarsWithSourcesAndJavadoc() {
        assertThat(release.directory().resolve("maven/io/minikafka").toFile().list())
                .hasSize(PUBLIC_JARS.size() + 1);
        for (String module : PUBLIC_JARS) {
            assertThat(List.of(".jar", "-sources.jar", "-javadoc.jar"))
                    .allSatisfy(ending -> assertThat(artifact(module, ending)).isNotEmptyFile());
            assertThat(artifact(module, ".pom")).content().doesNotContain("<parent>", "${", "mini-kafka-broker");
        }
        assertThat(artifact("mini-kafka-bom", ".pom"))
                .content()
                .contains(PUBLIC_JARS)
                .doesNotContain("<parent>", "netty");
    }

    private static Path artifact(String module, String ending) {
        return release.directory()
                .resolve(Path.of("maven/io/minikafka", module, VERSION, module + "-" + VERSION + ending));
    }

    /** The project has an empty local repository, so that it can get Mini Kafka only from the release, and leaves no copy. */
    @Test
    void aProjectOutsideTheCheckoutWritesAndReadsARecord() throws Exception {
        Path project = folder.resolve("project");
        shell.run(
                "cp",
                "-R",
                Path.of("src/test/resources/release-user").toAbsolutePath().toString(),
                project.toString());
        Path downloaded =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));

        String output = new Shell(project, folder)
                .run(
                        "mvn",
                        "-B",
                        "-q",
                        "compiler:compile",
                        "exec:exec",
                        "-Dmaven.repo.local=" + Files.createDirectory(folder.resolve("repository")),
                        "-Dmini-kafka.version=" + VERSION,
                        "-Drelease.url=" + release.directory().resolve("maven").toUri(),
                        "-Ddownloaded.url=" + downloaded.toUri());

        assertThat(output).contains("ann ordered one coffee with " + VERSION);
    }
}
