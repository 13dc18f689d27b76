package io.minikafka.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A program that the machine has, or has not: then its test is skipped, unless {@code -Dminikafka.tools=required}. */
final class Program {
    private final List<String> command;
    private final Map<String, String> environment;

    private Program(List<String> command, Map<String, String> environment) {
        this.command = command;
        this.environment = environment;
    }

    /** {@code probe} are arguments with which the program ends well where all that it needs is installed. */
    static Program find(List<String> command, List<String> probe) throws IOException, InterruptedException {
        return find(command, Map.of(), probe);
    }

    static Program find(List<String> command, Map<String, String> environment, List<String> probe)
            throws IOException, InterruptedException {
        Program program = new Program(command, environment);
        try {
            Ran ran = program.new Running(command.subList(0, 1), probe).await("");
            return ran.status == 0 ? program : program.missing(ran.errors);
        } catch (IOException e) {
            return program.missing(e.getMessage());
        }
    }

    private Program missing(String why) {
        return Prerequisite.missing(command.get(0) + " cannot be used: " + why);
    }

    /** Its standard output, line by line. It has a minute, and has to end with 0. */
    List<String> run(String input, String... args) throws IOException, InterruptedException {
        return start(args).end(input);
    }

    Running start(String... args) throws IOException {
        return new Running(command, Arrays.asList(args));
    }

    private record Ran(int status, String output, String errors) {}

    /** It runs until it ends by itself, or is closed. */
    final class Running implements AutoCloseable {
        private final Path output = Files.createTempFile("program", ".out");
        private final Path errors = Files.createTempFile("program", ".err");
        private final List<String> words;
        private final Process process;

        private Running(List<String> program, List<String> args) throws IOException {
            words = new ArrayList<>(program);
            words.addAll(args);
            ProcessBuilder builder =
                    new ProcessBuilder(words).redirectOutput(output.toFile()).redirectError(errors.toFile());
            builder.environment().putAll(environment);
            process = builder.start();
        }

        boolean isAlive() {
            return process.isAlive();
        }

        /** Gives it this input, and the end of it. Returns the lines that it has printed when it has ended well. */
        List<String> end(String input) throws IOException, InterruptedException {
            Ran ran = await(input);
            assertThat(ran.status).as(words + ": " + ran.errors).isZero();
            return ran.output.lines().toList();
        }

        private Ran await(String input) throws IOException, InterruptedException {
            try (this) {
                send(input);
                assertThat(process.waitFor(60, TimeUnit.SECONDS))
                        .as(words + " ends; it said " + Files.readString(output) + Files.readString(errors))
                        .isTrue();
                return new Ran(process.exitValue(), Files.readString(output), Files.readString(errors));
            }
        }

        private void send(String input) throws IOException {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            } catch (IOException e) {
                throw new IOException(words + " has ended before its input: " + Files.readString(errors), e);
            }
        }

        @Override
        public void close() throws IOException {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.deleteIfExists(output);
            Files.deleteIfExists(errors);
        }
    }
}
