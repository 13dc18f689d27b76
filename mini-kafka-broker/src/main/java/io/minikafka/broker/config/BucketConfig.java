package io.minikafka.broker.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the bucket.
 *
 * @param url without a trailing slash. It contains no credential
 * @param directory for a {@code file:} URL
 */
public record BucketConfig(
        String url,
        Optional<Path> directory,
        Optional<URI> endpoint,
        Optional<String> region,
        Optional<Encryption> encryption,
        Duration interval,
        Duration history,
        long cacheBytes) {
    /** What each upload asks of S3. */
    public record Encryption(String algorithm, Optional<String> kmsKeyId) {}
}
