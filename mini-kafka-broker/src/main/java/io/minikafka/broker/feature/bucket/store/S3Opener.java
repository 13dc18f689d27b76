package io.minikafka.broker.feature.bucket.store;

import io.minikafka.broker.config.BucketConfig;

/** The service that {@code mini-kafka-s3.jar} provides. */
public interface S3Opener {

    /**
     * Creates a client without sending a request.
     *
     * @param prefix empty, or a path that ends with a slash
     * @param config has the endpoint, the region and the encryption
     */
    ObjectStore open(String bucket, String prefix, BucketConfig config);
}
