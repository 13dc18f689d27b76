package io.minikafka.benchmarks.system;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program that a package of the same name installs. The name may also be an absolute path. */
public record Program(String name) {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    public Optional<String> missing() {
        return find().isPresent()
                ? Optional.empty()
                : Optional.of(name + " is not on the PATH; install the package " + name + " of Debian or conda-forge");
    }

    public ProcessBuilder command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(find().orElseThrow().toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    String version() {
        try {
            byte[] output = command("--version").start().getInputStream().readAllBytes();
            Matcher version = VERSION.matcher(new String(output, StandardCharsets.UTF_8));
            return version.find() ? version.group() : "unknown";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Path> find() {
        return find(System.getenv());
    }

    /**
     * A release in the cache comes first, since it is there to replace an older one of the system. Debian puts some servers into /usr/sbin,
     * which only root has on the PATH.
     */
    Optional<Path> find(Map<String, String> environment) {
        String cache = environment.getOrDefault("XDG_CACHE_HOME", environment.getOrDefault("HOME", "") + "/.cache");
        String folders = String.join(
                File.pathSeparator,
                cache + "/mini-kafka/" + name + "/bin",
                environment.getOrDefault("PATH", ""),
                "/usr/sbin");
        return Arrays.stream(folders.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder).resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
