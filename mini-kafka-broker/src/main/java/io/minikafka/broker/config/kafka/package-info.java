/**
 * Translates the settings of Apache Kafka, and the variables of its container images. Everything here is immutable, or is
 * used by the thread that starts the broker.
 */
package io.minikafka.broker.config.kafka;
