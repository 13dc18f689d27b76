package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The package's {@code postrm} below a temporary root, in the order of dpkg, which deletes the settings before it purges. */
final class PurgeScriptTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data.dir=/srv/a                     | ''                                                | /srv/a
            '#data.dir=/srv/a'                  | '#MINI_KAFKA_DATA_DIR=/srv/b'                     | /var/lib/mini-kafka
            data.dir=/srv/a;data.dir=           | ''                                                | /var/lib/mini-kafka
            data.dir=/srv/a; data.dir : /srv/b  | ''                                                | /srv/b
            log.dirs /srv/a b;log.dirs.other=1  | ''                                                | /srv/a b
            data.dir=/srv/a                     | KAFKA_LOG_DIRS=/srv/b                             | /srv/b
            data.dir=/srv/a                     | MINI_KAFKA_DATA_DIR="/srv/c";KAFKA_LOG_DIR=/srv/b | /srv/c
            data.dir=/srv/$(id)                 | ''                                                | /srv/$(id)
            """)
    void aPurgeNamesTheConfiguredDirectory(String properties, String environment, String expected) throws Exception {
        Path settings = Files.createDirectories(root.resolve("etc/mini-kafka"));
        Files.writeString(settings.resolve("broker.properties"), properties.replace(';', '\n'));
        Files.writeString(settings.resolve("environment"), environment.replace(';', '\n'));

        postrm("remove");
        Files.delete(settings.resolve("broker.properties"));
        Files.delete(settings.resolve("environment"));

        assertThat(postrm("purge")).isEqualTo("The data of Mini Kafka in " + expected + " was not deleted.\n");
        assertThat(settings).isEmptyDirectory();
    }

    private String postrm(String action) throws Exception {
        String script = Files.readString(Path.of("../mini-kafka-distribution/debian/control/postrm"))
                .replaceAll("(?=/etc/|/run/|/var/cache/)", Matcher.quoteReplacement(root.toString()))
                .replace("dpkg-statoverride", "true");
        Process process = new ProcessBuilder("sh", "-c", script, "postrm", action)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
