/** {@code ./mini-kafka bench}: runs the same benchmarks with Mini Kafka and its peers. */
package io.minikafka.benchmarks;
