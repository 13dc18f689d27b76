/**
 * The continuous backup into a bucket. This package runs the rules of {@code core} on the broker's threads, logs and metadata. {@code
 * store} reaches the objects, and {@code restore} is the command for a stopped broker.
 *
 * <p>{@code BucketFeature} starts the backup if {@code bucket.url} is set. The core calls it only through {@code Tier},
 * which limits compaction to what is saved, and keeps an empty replica from being elected. {@code PartitionRecords}
 * joins the local log of a tiered partition with the {@code RemoteLog} that {@code Tier} provides.
 */
package io.minikafka.broker.feature.bucket;
