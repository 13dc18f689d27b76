package io.minikafka.broker.tool;

import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.ClusterKeyFiles;
import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code new-cluster-key}: makes the key by which the brokers of a cluster know each other. */
public final class NewClusterKey {
    public static final String COMMAND = "new-cluster-key";
    private static final String USAGE = """
            Usage: mini-kafka broker new-cluster-key FILE.p12
            Generates the key with which the brokers of a cluster authenticate each other, and FILE.pem, the
            certificate that clients trust. Copy FILE.p12 to each broker, and set cluster.keystore.location to it.""";

    private static final String SUFFIX = ".p12";

    private NewClusterKey() {}

    /** Returns the exit status. */
    public static int run(String[] args, PrintStream out, PrintStream err) {
        if (args.length == 1 && (args[0].equals("--help") || args[0].equals("-h"))) {
            out.println(USAGE);
            return 0;
        }
        if (args.length != 1 || !args[0].endsWith(SUFFIX)) {
            err.println(USAGE);
            return ExitStatus.USAGE;
        }
        Path file = Path.of(args[0]);
        if (Files.exists(file)) {
            err.println(
                    "new-cluster-key: " + file + " exists already; rotate-cluster-key changes the key of a cluster");
            return ExitStatus.FAILED;
        }
        Path certificate = ClusterKey.certificateOf(file);
        try {
            ClusterKeyFiles.make(file, certificate);
        } catch (IOException | ConfigException e) {
            err.println("new-cluster-key: " + e.getMessage());
            return ExitStatus.FAILED;
        }
        out.println(file + " is for the brokers, and secret; " + certificate + " is for their clients");
        return 0;
    }
}
