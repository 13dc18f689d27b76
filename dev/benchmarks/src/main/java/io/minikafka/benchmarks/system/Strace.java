package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs Mini Kafka under {@code strace}, with the data and the trace in {@code folder}. */
public record Strace(Path folder) {
    private static final Program PROGRAM = new Program("strace");

    public static Optional<String> missing() {
        return PROGRAM.missing();
    }

    /**
     * Begins a new trace. Does not wait until the broker is ready.
     *
     * @param calls the value of {@code strace --trace}
     */
    public Server start(String calls, String setting) {
        int port = Ports.free();
        // With -D the process is the broker itself, so that it can be killed.
        ProcessBuilder builder = PROGRAM.command(
                "-Dfy", "--seccomp-bpf", "--trace=" + calls, "--signal=none", "-qq", "-o", trace().toString());
        builder.command()
                .addAll(List.of(
                        Home.folder().resolve("mini-kafka").toString(),
                        "broker",
                        "--broker-id",
                        "1",
                        "--port",
                        Integer.toString(port),
                        "--data-dir",
                        folder.resolve("data").toString(),
                        "--set",
                        setting));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("MINI_KAFKA_TRAINING", "off");
        return new Server(builder, port, folder.resolve("data.log"));
    }

    /** A line for each call so far, with the paths of its file descriptors. */
    public List<String> calls() throws IOException {
        try (Stream<String> lines = Files.lines(trace())) {
            return lines.filter(line -> !line.contains(" resumed>")).toList();
        }
    }

    private Path trace() {
        return folder.resolve("trace");
    }
}
