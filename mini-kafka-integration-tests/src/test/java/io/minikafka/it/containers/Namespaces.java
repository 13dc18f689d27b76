package io.minikafka.it.containers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Commands that run as root in Linux namespaces. Any other user becomes root in a user namespace, in which the ranges of
 * {@code /etc/subuid} and {@code /etc/subgid} provide the ids of the image.
 */
final class Namespaces {
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private Namespaces() {}

    /** The arguments are options of {@code unshare}, followed by a command. */
    static List<String> create(String... arguments) {
        List<String> command = new ArrayList<>(List.of("unshare"));
        if (!IS_ROOT) {
            command.addAll(List.of("--map-auto", "--map-root-user"));
        }
        command.addAll(List.of(arguments));
        return command;
    }

    /** The start of a command that runs in those namespaces of the process that the options of {@code nsenter} select. */
    static List<String> enter(Process process, String... options) {
        List<String> command = new ArrayList<>(List.of("nsenter", "-t", Long.toString(process.pid())));
        if (!IS_ROOT) {
            command.addAll(List.of("-U", "--preserve-credentials"));
        }
        command.addAll(List.of(options));
        return command;
    }

    /** Deletes a directory, including the files that belong to users of the image. */
    static void delete(Path directory) throws IOException {
        Engine.output(create("rm", "-rf", directory.toString()));
    }
}
