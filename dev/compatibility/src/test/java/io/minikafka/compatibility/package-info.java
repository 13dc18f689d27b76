/** The broker beside Apache Kafka, and under the large programs that people run on Kafka. */
package io.minikafka.compatibility;
