package io.minikafka.s3;

import io.minikafka.broker.config.BucketConfig;
import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.regions.Region;

/**
 * Where the objects are.
 *
 * @param prefix empty, or a path that ends with a slash
 * @param endpoint empty for Amazon's
 */
record Location(
        String bucket,
        String prefix,
        Optional<URI> endpoint,
        Region region,
        Optional<BucketConfig.Encryption> encryption) {
    /** The address for messages about a proxy. That of Amazon is only the usual one. */
    URI address() {
        return endpoint.orElseGet(() -> URI.create("https://s3." + region.id().replace('_', '-') + ".amazonaws.com"));
    }

    /** Names the server, for messages. */
    String server() {
        return endpoint.map(URI::toString).orElse("Amazon S3 in " + region.id());
    }
}
