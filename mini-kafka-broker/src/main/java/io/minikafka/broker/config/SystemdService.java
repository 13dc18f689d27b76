package io.minikafka.broker.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The systemd service to which this process belongs, and what systemd does to its directories.
 *
 * @param isTheBroker false if the service is another program that has started the broker, such as a build server
 * @param mounts in the order in which they were mounted, so each covers the earlier ones
 */
record SystemdService(boolean isTheBroker, List<Mount> mounts, List<String> runtimeDirectories) {
    /** The most symbolic links that are followed from one name. */
    private static final int MAX_LINKS = 8;

    /** Why a directory is no place for data. */
    enum Risk {
        PRIVATE_TMP("is deleted by systemd whenever the service stops (PrivateTmp)"),
        RUNTIME_DIRECTORY("is deleted by systemd whenever the service stops (RuntimeDirectory)"),
        HIDDEN("is hidden from the service by systemd (ProtectHome or InaccessiblePaths)"),
        TEMPORARY("is among the temporary files, which the system may delete");

        final String description;

        Risk(String description) {
            this.description = description;
        }
    }

    /** @param source the directory of its file system that appears at {@code point} */
    record Mount(String source, String point) {
        /** Parses a line of {@code /proc/self/mountinfo}, which has a blank in octal. */
        static Mount of(String line) {
            String[] fields = line.split(" ", -1);
            return new Mount(fields[3], fields[4].replace("\\040", " "));
        }
    }

    /**
     * Empty unless systemd has started this process or one of its ancestors.
     *
     * @param hasOwnUnit whether the options are those of {@code mini-kafka.service}. Older releases of systemd do not name the process
     *     that they have started
     */
    static Optional<SystemdService> of(Map<String, String> environment, boolean hasOwnUnit) {
        if (!environment.containsKey("INVOCATION_ID")) {
            return Optional.empty();
        }
        String self = Long.toString(ProcessHandle.current().pid());
        return Optional.of(new SystemdService(
                hasOwnUnit || self.equals(environment.get("SYSTEMD_EXEC_PID")),
                readMounts(),
                Arrays.stream(environment.getOrDefault("RUNTIME_DIRECTORY", "").split(":", -1))
                        .filter(directory -> !directory.isEmpty())
                        .toList()));
    }

    private static List<Mount> readMounts() {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), StandardCharsets.UTF_8)
                    .lines()
                    .map(Mount::of)
                    .toList();
        } catch (IOException e) {
            return List.of(); // a private /tmp then counts as merely temporary
        }
    }

    Optional<Risk> riskOf(Path directory) {
        String path = withoutLinks(directory.toAbsolutePath(), MAX_LINKS).toString();
        Mount mount = mounts.stream()
                .filter(candidate -> isIn(path, candidate.point()))
                .reduce(new Mount("/", "/"), (earlier, later) -> later);
        if (mount.source().matches(".*/systemd-private-[^/]+/tmp")) {
            return Optional.of(Risk.PRIVATE_TMP);
        }
        if (mount.source().endsWith("/inaccessible/dir")) {
            return Optional.of(Risk.HIDDEN);
        }
        if (runtimeDirectories.stream().anyMatch(runtime -> isIn(path, runtime))) {
            return Optional.of(Risk.RUNTIME_DIRECTORY);
        }
        // A disk that is mounted below them is not cleaned up.
        boolean isTemporary =
                Stream.of("/tmp", "/var/tmp").anyMatch(tmp -> isIn(path, tmp) && isIn(tmp, mount.point()));
        return isTheBroker && isTemporary ? Optional.of(Risk.TEMPORARY) : Optional.empty();
    }

    /** Compares texts, because Java refuses a path that the locale cannot encode. */
    private static boolean isIn(String path, String directory) {
        return directory.equals("/") || (path + "/").startsWith(directory + "/");
    }

    /** Unlike {@link Path#toRealPath}, it also follows a link whose target is missing or hidden. */
    private static Path withoutLinks(Path path, int maxLinks) {
        if (path.getParent() == null) {
            return path;
        }
        Path resolved = withoutLinks(path.getParent(), maxLinks)
                .resolve(path.getFileName())
                .normalize();
        try {
            return maxLinks > 0 && Files.isSymbolicLink(resolved)
                    ? withoutLinks(resolved.resolveSibling(Files.readSymbolicLink(resolved)), maxLinks - 1)
                    : resolved;
        } catch (IOException e) {
            return resolved; // the link was just removed
        }
    }
}
