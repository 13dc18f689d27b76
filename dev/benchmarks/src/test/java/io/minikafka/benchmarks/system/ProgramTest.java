package io.minikafka.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgramTest {
    @TempDir
    private Path home;

    @Test
    void aReleaseInTheCacheReplacesThatOnThePath() throws IOException {
        Program program = new Program("server");
        Map<String, String> environment =
                Map.of("HOME", home.toString(), "PATH", home.resolve("bin").toString());
        Path ofSystem = install("bin");
        assertThat(program.find(environment)).contains(ofSystem);

        Path cached = install(".cache/mini-kafka/server/bin");

        assertThat(program.find(environment)).contains(cached);
    }

    private Path install(String folder) throws IOException {
        Path file =
                Files.createFile(Files.createDirectories(home.resolve(folder)).resolve("server"));
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }
}
