/** Runs the tests that Apache Kafka publishes against our broker. {@code KafkaSuite} is the program that does it. */
package io.minikafka.compatibility.suite;
