/** Fills a data directory from the bucket, for the command {@code restore} and the setting {@code bucket.restore}. */
package io.minikafka.broker.feature.bucket.restore;
