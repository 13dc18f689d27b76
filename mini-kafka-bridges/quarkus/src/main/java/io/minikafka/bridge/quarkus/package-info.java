/** Mini Kafka in place of the Dev Service for Kafka, which Quarkus does not start once the configuration has a broker. */
package io.minikafka.bridge.quarkus;
