/**
 * The handlers of Kafka's APIs. One class translates the requests of a few related APIs, and
 * {@link io.minikafka.broker.kafka.api.KafkaService} registers them all.
 *
 * <p>Produce and Fetch share with JSON-RPC what writes and reads the logs. Most classes for groups, offsets and transactions, and those
 * that describe configs, call a coordinator or a view directly, and have to audit their changes themselves. The others go through the
 * handlers of the JSON-RPC methods, see {@link io.minikafka.broker.kafka.KafkaCall#ask}.
 */
package io.minikafka.broker.kafka.api;
