package io.minikafka.broker.start;

import io.minikafka.broker.network.ListenException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Optional;

/** What an operator can do about a failed start. */
public final class StartFailure {
    private StartFailure() {}

    public static Optional<String> advice(Exception failure, Path dataDir) {
        if (failure instanceof ListenException listen) {
            return Optional.of(listen.advice());
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessDeniedException denied && denied.getFile() != null) {
                return Optional.of(permissionAdvice(Path.of(denied.getFile()), dataDir.toAbsolutePath()));
            }
        }
        return Optional.empty();
    }

    /** The message of the exception is only the file's name. */
    private static String permissionAdvice(Path file, Path dataDir) {
        String user = System.getProperty("user.name").replace("?", "UID"); // an id without a name, as in containers
        String reason = "The broker's user has no permission for " + file + ".";
        boolean hasChown = dataDir.getFileSystem().supportedFileAttributeViews().contains("posix");
        boolean isOfData = file.toAbsolutePath().startsWith(dataDir) || dataDir.startsWith(file.toAbsolutePath());
        if (!hasChown || !isOfData) {
            return reason;
        }
        return reason + " The data directory and all its files must belong to that user. Run as root: "
                + (dataDir.toFile().exists() ? "chown -R " + user : "install -d -m 700 -o " + user) + " '" + dataDir
                + "/'";
    }
}
