/**
 * Turns Apache Kafka's message specifications into the classes of {@code io.minikafka.wire.message}. A build tool.
 *
 * <p>{@code Generator} writes them. {@code RpcGenerator} writes the message classes of {@code mini-kafka-common}.
 */
package io.minikafka.wire.generator;
