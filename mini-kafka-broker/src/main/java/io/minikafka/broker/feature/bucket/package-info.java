/**
 * The continuous backup into a bucket. This package runs the rules of {@code core} on the broker's threads, logs and metadata. {@code
 * store} reaches the objects, and {@code restore} is the command for a stopped broker.
 */
package io.minikafka.broker.feature.bucket;
