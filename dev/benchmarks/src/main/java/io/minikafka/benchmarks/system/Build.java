package io.minikafka.benchmarks.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An installation of Mini Kafka, with the variables that its launcher gets. */
public record Build(Path home, Map<String, String> environment) {
    /** The one that runs the benchmarks. */
    static Build own() {
        return new Build(Home.folder(), Map.of());
    }

    /** Another one. Its startup cache is kept in {@code cache}. */
    public static Build other(Path home, Path cache) {
        return new Build(
                home.toAbsolutePath(),
                Map.of("MINI_KAFKA_CACHE", cache.toAbsolutePath().toString()));
    }

    /** The layout of a newly unpacked archive, with the files of {@link #own}. It has no startup cache. */
    static Build unpackedIn(Path folder) {
        Build unpacked = new Build(folder, Map.of());
        try {
            Files.copy(own().launcher(), unpacked.launcher(), StandardCopyOption.COPY_ATTRIBUTES);
            Files.createSymbolicLink(folder.resolve("config"), Home.folder().resolve("config"));
            Files.createSymbolicLink(folder.resolve("lib"), Home.folder().resolve(".build"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return unpacked;
    }

    public Path launcher() {
        return home.resolve("mini-kafka");
    }

    /** Has the launcher make what is missing of the jars and the startup cache, so that no measured start does. Prints the version. */
    public void prepare() throws IOException, InterruptedException {
        ProcessBuilder builder = command(List.of("broker", "--version")).inheritIO();
        builder.environment().put("MINI_KAFKA_TRAINING", "foreground");
        int status = builder.start().waitFor();
        if (status != 0) {
            throw new IOException(launcher() + " broker --version ended with " + status);
        }
    }

    ProcessBuilder command(List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(launcher().toString()));
        words.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        return builder;
    }
}
