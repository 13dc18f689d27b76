package io.minikafka.it.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs commands in a folder, as a user does. The test's own timeout limits the waiting. */
final class Shell {
    private final Path folder;
    private final Path outputs;

    /** @param outputs gets a file for what each command prints */
    Shell(Path folder, Path outputs) {
        this.folder = folder;
        this.outputs = outputs;
    }

    /** Returns what the command has printed. It has to succeed. */
    String run(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(outputs, "command", ".out");
        Process process = start(output, command);
        try {
            int status = process.waitFor();
            assertThat(status)
                    .as("%s: %s", String.join(" ", command), Files.readString(output))
                    .isZero();
            return Files.readString(output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    boolean has(String program) throws IOException, InterruptedException {
        return !run("sh", "-c", "command -v \"$0\" || true", program).isEmpty();
    }

    Process start(Path output, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("MINI_KAFKA_TRAINING", "off"); // it would outlive the test
        String repository =
                System.getProperty("localRepository"); // of the running build, which has fetched all libraries
        environment.merge(
                "MAVEN_OPTS",
                "-XX:TieredStopAtLevel=1" + (repository == null ? "" : " -Dmaven.repo.local=" + repository),
                (given, ours) -> given + " " + ours);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }
}
