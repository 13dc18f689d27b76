package io.minikafka.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The version of Mini Kafka, for clients and the broker. It is a constant because a jar's manifest changes when an
 * application repackages the jar.
 */
public final class SoftwareVersion {
    public static final String CURRENT = MavenProject.VERSION;

    private SoftwareVersion() {}

    /**
     * The version and the commit that was built, as in {@code 1.2.0 (commit 0123456789ab)}. The commit ends with {@code -dirty}
     * if files were changed, and is {@code unknown} after a build without git. Each call reads a file of the jar.
     */
    public static String withCommit() {
        return CURRENT + " (commit " + commit() + ")";
    }

    /** Only the commit of {@link #withCommit}. */
    public static String commit() {
        try (InputStream file = SoftwareVersion.class.getResourceAsStream("/META-INF/mini-kafka-common.commit")) {
            return file == null ? "unknown" : new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
