package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Commands the {@link ClientProgram}. */
final class Clients implements AutoCloseable {
    private final Process process;
    private final Path output;
    private int asked;

    Clients(Engine engine, Path output) throws IOException {
        this.output = output;
        List<String> java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.net.hosts.file=" + engine.hosts(),
                "-Dsun.net.inetaddr.ttl=0",
                "-Dsun.net.inetaddr.negative.ttl=0",
                "-cp",
                System.getProperty("java.class.path"),
                ClientProgram.class.getName());
        process = new ProcessBuilder(engine.onHost(java))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Returns the result. */
    String ask(String command) throws IOException {
        Writer in = process.outputWriter(UTF_8);
        in.write(command + "\n");
        in.flush();
        asked++;
        await().atMost(Container.DEADLINE)
                .until(() -> !process.isAlive() || results().size() == asked);
        assertThat(results()).as("%s: %s", command, Files.readString(output)).hasSize(asked);
        return results().get(asked - 1).substring(ClientProgram.RESULT.length());
    }

    private List<String> results() throws IOException {
        String text = Files.readString(output);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(ClientProgram.RESULT))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
