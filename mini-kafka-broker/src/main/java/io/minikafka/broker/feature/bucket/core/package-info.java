/**
 * The format of a bucket, and the rules of backup and restore. The classes see the broker only through the interfaces of this package,
 * so a simulation runs them on one thread.
 *
 * <p>Failures are {@code BrokerException}s with the codes that {@link io.minikafka.broker.feature.bucket.core.Failures} lists.
 */
package io.minikafka.broker.feature.bucket.core;
