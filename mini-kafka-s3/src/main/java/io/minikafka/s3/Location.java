package io.minikafka.s3;

import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.regions.Region;

/**
 * Where the objects are.
 *
 * @param prefix empty, or a path that ends with a slash
 * @param endpoint empty for Amazon's
 */
record Location(String bucket, String prefix, Optional<URI> endpoint, Region region) {

    /** Names the server, for messages. */
    String server() {
        return endpoint.map(URI::toString).orElse("Amazon S3 in " + region.id());
    }
}
