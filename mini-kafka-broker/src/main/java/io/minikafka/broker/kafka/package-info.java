/**
 * Apache Kafka's protocol, for every Kafka client. One class translates the requests of a few related APIs; the classes of
 * the messages are generated, see {@code mini-kafka-wire}. {@link io.minikafka.broker.kafka.KafkaApi} is the table of what
 * is offered.
 *
 * <p>Produce and Fetch share with JSON-RPC what writes and reads the logs. Most classes for groups, offsets and transactions, and those
 * that describe configs, call a coordinator or a view directly, and have to audit their changes themselves. The others go through the
 * handlers of the JSON-RPC methods, see {@link io.minikafka.broker.kafka.KafkaCall#ask}.
 */
package io.minikafka.broker.kafka;
