package io.minikafka.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An argument arrives as it was typed, or is refused. The command repeats it in an error, so it needs no broker. */
@Timeout(60)
@Tag("process")
@EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere, Java does not decode its arguments by the locale")
final class LocaleTest {
    private static final String COMMAND = " configs set orders \"$(printf 'M\\303\\274ller')\"";

    @TempDir
    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        Files.copy(Path.of("..", "mini-kafka"), home.resolve("mini-kafka"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createFile(home.resolve(".build")); // no folder, so nothing is prepared
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Main.class.getName());
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        Path jar = Files.createDirectory(home.resolve("lib")).resolve("mini-kafka-cli.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    private String run(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script)
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LANG") || name.startsWith("LC_"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        String screen = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(screen).isEqualTo(2);
        return screen;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "LC_ALL=C", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8", "LANG=C.UTF-8"})
    void theLauncherKeepsTheCharacters(String locale) throws Exception {
        assertThat(run(locale + " ./mini-kafka" + COMMAND)).contains("'Müller' is not KEY=VALUE");
    }

    @Test
    void theLauncherKeepsTheCharactersOfVariables() throws Exception {
        assertThat(run("MINI_KAFKA_CONTEXT=\"$(printf 'M\\303\\274ller')\" ./mini-kafka topics list"))
                .contains("Müller");
    }

    @Test
    void theJarAloneRefusesAndNamesTheLocale() throws Exception {
        assertThat(run("LANG=POSIX \"$JAVA_HOME/bin/java\" -jar lib/mini-kafka-cli.jar" + COMMAND))
                .contains("argument 4 has characters that Java cannot read, because the locale (LANG=POSIX)");
    }
}
