/**
 * Mirrors: copies of another cluster's topics, with the same offsets. The leader of each partition copies it
 * ({@link io.minikafka.broker.feature.mirror.Copier}), and one broker controls all mirrors
 * ({@link io.minikafka.broker.feature.mirror.Mirrors}). The thread {@code mini-kafka-mirror} owns the state of both.
 */
package io.minikafka.broker.feature.mirror;
