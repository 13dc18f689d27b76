package io.minikafka.it.ledger;

import static java.util.stream.Collectors.joining;

import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.it.cli.Ran;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs commands in this process, as a script does, and keeps the transcript of a run. Threads: any. */
final class Shell {
    private final Site site;
    private final Path folder;
    private final List<String> transcript = new CopyOnWriteArrayList<>();

    Shell(Site site, Path folder) {
        this.site = site;
        this.folder = folder;
    }

    /** Runs a command as the administrator. Its words are separated by spaces, and contain none. */
    Ran run(String command) {
        return runAs(site.login(), command);
    }

    boolean succeeds(String command) {
        return run(command).status() == 0;
    }

    Ran runAs(Map<String, String> login, String command) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        String shown = words.stream()
                .map(word -> word.matches(".*[*\"].*") ? "'" + word + "'" : word.replace(folder + "/", ""))
                .collect(joining(" ", "mini-kafka ", ""));
        if (!login.equals(site.login())) {
            shown += " --command-config " + login.get("user") + ".properties";
        }
        int line = transcript.size();
        transcript.add(shown);
        String properties = login.entrySet().stream().map(Object::toString).collect(joining("\n"));
        words.addAll(List.of(
                "-b",
                site.address(),
                "--command-config",
                write("login", properties).toString()));
        if (!words.contains("--timeout")) {
            words.addAll(List.of("--timeout", "1m"));
        }
        Ran ran = execute(words);
        if (ran.status() != 0) {
            transcript.set(
                    line,
                    shown + "  # exit code " + ran.status() + ": " + ran.err().strip());
        }
        return ran;
    }

    private static Ran execute(List<String> words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Interrupts interrupts = new Interrupts();
        Streams streams = new Streams(
                InputStream.nullInputStream(),
                new Output(out, false),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Terminals.NONE,
                interrupts);
        int status = new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar"))
                .run(words.toArray(String[]::new));
        interrupts.ended(status);
        return new Ran(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Creates a file for the next command. */
    Path file(String name, String line) {
        transcript.add("echo '" + line.replace(folder + "/", "") + "' > " + name);
        return write(name, line);
    }

    private Path write(String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds what happens without a command to the transcript. */
    void note(String event) {
        transcript.add("# " + event);
    }

    List<String> transcript() {
        return List.copyOf(transcript);
    }
}
