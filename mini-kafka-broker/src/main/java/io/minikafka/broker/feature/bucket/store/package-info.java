/** Access to the objects of a bucket: the interface, and a store in a directory. S3 is in {@code mini-kafka-s3.jar}. */
package io.minikafka.broker.feature.bucket.store;
