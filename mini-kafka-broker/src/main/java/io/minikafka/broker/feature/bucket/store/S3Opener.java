package io.minikafka.broker.feature.bucket.store;

import java.net.URI;
import java.util.Optional;

/** The service that {@code mini-kafka-s3.jar} provides. */
public interface S3Opener {

    /**
     * Creates a client without sending a request.
     *
     * @param prefix empty, or a path that ends with a slash
     * @param endpoint empty for Amazon's. With another one, requests use path style
     * @param region empty for that of the SDK's configuration, or else {@code us-east-1}
     */
    ObjectStore open(String bucket, String prefix, Optional<URI> endpoint, Optional<String> region);
}
