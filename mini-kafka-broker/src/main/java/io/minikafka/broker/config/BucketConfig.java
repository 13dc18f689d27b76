package io.minikafka.broker.config;

import io.minikafka.common.config.Settings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the bucket.
 *
 * @param url without a trailing slash. It contains no credential
 * @param directory for a {@code file:} URL
 * @param verifyBytesPerSecond 0 if the broker does not verify the backup
 * @param restore what a new broker restores at its start
 */
public record BucketConfig(
        String url,
        Optional<Path> directory,
        Optional<URI> endpoint,
        Optional<String> region,
        Optional<Encryption> encryption,
        Duration interval,
        Duration history,
        long cacheBytes,
        Duration verifyInterval,
        long verifyBytesPerSecond,
        Optional<Restore> restore) {
    /** What each upload asks of S3. */
    public record Encryption(String algorithm, Optional<String> kmsKeyId) {}

    /**
     * The value of {@code bucket.restore}.
     *
     * @param newestId the id that the newest restore point must have
     * @param options those of the command {@code restore} that choose the state
     */
    public record Restore(String newestId, List<String> options) {}

    /** Parses only the settings of the bucket, for a command without a data directory. Returns empty without {@code bucket.url}. */
    public static Optional<BucketConfig> of(Map<String, String> properties) {
        Map<String, String> own = new HashMap<>(properties);
        own.keySet().removeIf(name -> !name.startsWith("bucket."));
        return BucketKeys.of(Settings.parse(BucketKeys.KEYS, own), own.keySet(), Optional.empty());
    }

    /** The URL and the endpoint, which together identify the bucket. */
    public String location() {
        return url + endpoint.map(address -> " at " + address).orElse("");
    }
}
