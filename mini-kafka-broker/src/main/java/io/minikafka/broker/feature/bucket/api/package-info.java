/** The JSON-RPC methods and the metrics of the bucket. */
package io.minikafka.broker.feature.bucket.api;
