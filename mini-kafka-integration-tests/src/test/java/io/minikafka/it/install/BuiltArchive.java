package io.minikafka.it.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.SoftwareVersion;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The archive that {@code mvn package} has built. */
final class BuiltArchive {
    private BuiltArchive() {}

    static Path file() {
        Path archive = Path.of("../mini-kafka-distribution/target/mini-kafka-" + SoftwareVersion.CURRENT + ".tar.gz");
        Prerequisite.require(Files.exists(archive), "the archive is not built yet");
        return archive;
    }

    /** Returns a new directory with the files of the archive. Its name has characters that scripts have to quote. */
    static Path unpackInto(Path parent) throws IOException, InterruptedException {
        Path unpacked = Files.createDirectory(parent.resolve("mini kafka (1)"));
        Process tar = new ProcessBuilder("tar", "-xzf", "-", "--strip-components=1")
                .directory(unpacked.toFile())
                .redirectInput(file().toFile()) // GNU tar would take the drive in a path of Windows for a host
                .redirectErrorStream(true)
                .start();
        String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tar.waitFor()).as(output).isZero();
        return unpacked;
    }
}
