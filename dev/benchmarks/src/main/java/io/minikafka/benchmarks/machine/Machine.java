package io.minikafka.benchmarks.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Describes the measured software and the machine, without names of hosts or users. */
public final class Machine {
    private static final double GIB = 1L << 30;

    private Machine() {}

    /**
     * Returns the description in the order of the report.
     *
     * @param folder the folder of the brokers' data
     * @param sources the folder in which the broker was built
     */
    public static Map<String, String> describe(Path folder, Path sources) throws IOException {
        Map<String, String> machine = new LinkedHashMap<>();
        commit(sources).ifPresent(commit -> machine.put("Mini Kafka", commit));
        machine.put(
                "CPU",
                Runtime.getRuntime().availableProcessors() + " x "
                        + field(Path.of("/proc/cpuinfo"), "model name", "unknown"));
        String memory = field(Path.of("/proc/meminfo"), "MemTotal", "0 kB").split(" ", 2)[0];
        machine.put("memory", String.format(Locale.ROOT, "%.1f GiB", Long.parseLong(memory) * 1024 / GIB));
        machine.put("system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        machine.put("file system", Files.getFileStore(existing(folder)).type());
        machine.put("Java", System.getProperty("java.vendor") + " " + System.getProperty("java.runtime.version"));
        return machine;
    }

    /**
     * Returns the commit, and whether files have changed since. Files in docs do not count, because the results go
     * there. Empty if there is no git repository.
     */
    static Optional<String> commit(Path sources) {
        return git(sources, "rev-parse", "--short", "HEAD").map(id -> isUnchanged(sources) ? id : id + " with changes");
    }

    private static boolean isUnchanged(Path sources) {
        return git(sources, "status", "--porcelain", "--", ".", ":(exclude)docs", ":(exclude)*.md")
                .equals(Optional.of(""));
    }

    /** Whether the broker and the commands have the code that they had at a commit. */
    public static boolean hasProductOf(Path sources, String commit) {
        return git(
                        sources,
                        "diff",
                        "--name-only",
                        commit,
                        "--",
                        "pom.xml",
                        "mini-kafka-*/src/main/*",
                        "*/native-image.options")
                .filter(String::isEmpty)
                .isPresent();
    }

    private static Optional<String> git(Path folder, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", folder.toString()));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return git.waitFor() == 0 ? Optional.of(said) : Optional.empty();
        } catch (IOException e) { // git is not installed
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Path existing(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        return existing;
    }

    private static String field(Path file, String name, String otherwise) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(otherwise);
    }
}
