/**
 * Apache Kafka's protocol, for every Kafka client: frames, connections, the order of responses, and fetch sessions. The
 * classes of the messages are generated, see {@code mini-kafka-wire}. {@link io.minikafka.broker.kafka.KafkaApi} is the table of
 * what is offered, and the package {@code api} has the handlers.
 */
package io.minikafka.broker.kafka;
