package io.minikafka.common.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a client's keystore or truststore was renewed, cheaply enough for each connection attempt. It reads the file if its
 * attributes have changed, and otherwise at most once a second. Not thread-safe.
 */
final class WatchedFile {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedFile.class);
    private static final long READ_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A refused certificate may become valid. */
    private static final long RETRY_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Path file;
    private final LongSupplier nanoTime;
    private List<Object> attributes;
    private long readNanos;
    private List<String> used; // the digests of the content in use
    private List<String> refused; // null unless the latest attempt has failed
    private long refusedNanos;
    private String loggedFailure = "";

    /** Reads the file and uses its content. */
    interface Change {
        void apply() throws IOException, GeneralSecurityException;
    }

    private WatchedFile(Path file, LongSupplier nanoTime) {
        this.file = file;
        this.nanoTime = nanoTime;
    }

    /** Call it before the file is read for the first time. */
    static WatchedFile of(Path file, LongSupplier nanoTime) throws IOException, GeneralSecurityException {
        WatchedFile watched = new WatchedFile(file, nanoTime);
        watched.attributes = watched.currentAttributes();
        watched.readNanos = nanoTime.getAsLong();
        watched.used = Digests.ofFiles(List.of(file));
        return watched;
    }

    /** Applies the change if the content is new. Logs each failure once. */
    void renew(Change change) {
        long now = nanoTime.getAsLong();
        List<Object> current = currentAttributes();
        if (current.equals(attributes) && now - readNanos < READ_INTERVAL_NANOS) {
            return;
        }
        attributes = current;
        readNanos = now;
        try {
            List<String> found = Digests.ofFiles(List.of(file));
            if (found.equals(used) || (found.equals(refused) && now - refusedNanos < RETRY_INTERVAL_NANOS)) {
                return;
            }
            refused = found;
            refusedNanos = now;
            change.apply();
            used = found;
            refused = null;
            loggedFailure = "";
            LOG.info("New connections use the new {}", file);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            String failure = String.valueOf(e.getMessage());
            if (!failure.equals(loggedFailure)) {
                LOG.warn("{}. New connections still use what {} had before", failure, file);
            }
            loggedFailure = failure;
        }
    }

    private List<Object> currentAttributes() {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return Arrays.asList(found.lastModifiedTime(), found.size(), found.fileKey());
        } catch (IOException e) {
            return List.of(); // whoever reads it says what is wrong
        }
    }
}
