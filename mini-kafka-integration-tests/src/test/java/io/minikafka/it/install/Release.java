package io.minikafka.it.install;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What {@code scripts/release.sh} builds from the last commit. That takes minutes, so all test processes and suites share the result
 * in {@code target}.
 */
public record Release(Path directory, String commit) {
    public static final String VERSION = "7.8.9-rc.1";

    /** If the release has to be built, the folder gets a clone for that. */
    public static Release ofLastCommit(Path folder) throws IOException, InterruptedException {
        Path checkout = Path.of("..").toRealPath();
        assumeTrue(Files.exists(checkout.resolve(".git")), "these sources are not in git");
        Shell shell = new Shell(folder, folder);
        Prerequisite.require(shell.has("helm"), "helm is not on the PATH");
        String commit = shell.run("git", "-C", checkout.toString(), "rev-parse", "--short=12", "HEAD")
                .strip();
        Path releases = Path.of("target/releases").toAbsolutePath();
        Path directory = releases.resolve(commit);
        try (FileChannel lock = FileChannel.open(Path.of("target/releases.lock"), CREATE, WRITE)) {
            lock.lock();
            if (!Files.exists(directory.resolve("SHA256SUMS"))) {
                shell.run("rm", "-rf", releases.toString());
                shell.run(
                        "git", "clone", "--quiet", "--depth=1", checkout.toUri().toString(), "my clone");
                shell.run("my clone/scripts/release.sh", VERSION, directory.toString());
            }
        }
        return new Release(directory, commit);
    }

    /** What {@code --version} prints. */
    public String identity() {
        return "mini-kafka " + VERSION + " (commit " + commit + ")\n";
    }
}
