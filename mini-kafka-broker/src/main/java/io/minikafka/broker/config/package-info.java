/**
 * Where the settings of a broker come from, and what becomes of those of Apache Kafka. Everything here is immutable, or is
 * used by the thread that starts the broker.
 */
package io.minikafka.broker.config;
