/** The command {@code restore}, which fills the data directory of a stopped broker from the bucket. */
package io.minikafka.broker.feature.bucket.restore;
