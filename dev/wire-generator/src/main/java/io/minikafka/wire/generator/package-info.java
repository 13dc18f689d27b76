/** Turns Apache Kafka's message specifications into the classes of {@code io.minikafka.wire.message}. A build tool. */
package io.minikafka.wire.generator;
