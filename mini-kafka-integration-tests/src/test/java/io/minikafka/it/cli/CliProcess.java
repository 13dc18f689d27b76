package io.minikafka.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.cli.Main;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.common.text.StandardStreams;
import io.minikafka.doubles.Executable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A command in a process of its own, to which a test can send signals. Closing kills what still runs. */
public final class CliProcess implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Process process;
    private final Path out;
    private final Path err;

    private CliProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Standard output and standard error go to files in {@code folder}. */
    public static CliProcess start(Path folder, String bootstrap, String... args) throws IOException {
        return start(folder, bootstrap, builder -> {}, args);
    }

    /** Lets {@code adjust} redirect standard input and output, or change the environment. */
    public static CliProcess start(Path folder, String bootstrap, Consumer<ProcessBuilder> adjust, String... args)
            throws IOException {
        Consumer<ProcessBuilder> address = builder -> builder.environment().put("MINI_KAFKA_BOOTSTRAP", bootstrap);
        return start(folder, List.of(), address.andThen(adjust), args);
    }

    /** @param options for Java */
    static CliProcess start(Path folder, List<String> options, Consumer<ProcessBuilder> adjust, String... args)
            throws IOException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("os.name").equals("Linux")) {
            // A shell makes its background jobs ignore Ctrl-C, and their children inherit that.
            command.addAll(List.of("env", "--default-signal=INT"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(args));
        Path out = Files.createTempFile(folder, "out", ".txt");
        Path err = Files.createTempFile(folder, "err", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        adjust.accept(builder);
        builder.command(Executable.inPlaceOfJava(builder.command()));
        return new CliProcess(builder.start(), out, err);
    }

    /** Runs a command to its end, which takes its streams for terminals as given. */
    static Ran run(String input, Terminals terminals, String... args) {
        String streams = (terminals.in() ? "0" : "") + (terminals.out() ? "1" : "") + (terminals.err() ? "2" : "");
        List<String> options =
                List.of("-Dmini.kafka.terminals=" + streams, "-Duser.home=" + System.getProperty("user.home"));
        try {
            Path folder = Files.createTempDirectory(CliTestBase.folder, "command");
            try (CliProcess command = start(folder, options, builder -> {}, args)) {
                command.type(input);
                return command.end();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Writes all of its standard input. That is a pipe, because a command would check a file before it writes a record. */
    private void type(String input) throws IOException {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        } catch (IOException e) {
            if (!StandardStreams.isClosedPipe(e) && process.isAlive()) {
                throw e; // otherwise it has not needed the rest
            }
        }
    }

    public Process process() {
        return process;
    }

    /** Waits until the command has printed {@code text} on either stream. */
    public void awaitText(String text) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(read(out) + read(err)).contains(text));
    }

    /** Sends what Ctrl-C sends, and waits for the end. */
    public Ran interrupt() throws IOException, InterruptedException {
        signal("INT");
        return end();
    }

    /** Sends SIGTERM, and waits for the end. */
    public Ran terminate() throws IOException, InterruptedException {
        signal("TERM");
        return end();
    }

    /** Sends a signal, such as {@code INT}, without waiting for its effect. */
    public void signal(String name) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start();
        assertThat(kill.waitFor())
                .as("the command still runs: %s%s", read(out), read(err))
                .isZero();
    }

    public Ran end() throws InterruptedException {
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("the command has ended: %s", read(err))
                .isTrue();
        return new Ran(process.exitValue(), read(out), read(err));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
