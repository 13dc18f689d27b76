/** Starts the brokers and Kafka's tools as processes, and reads their CPU time and memory. */
package io.minikafka.benchmarks.system;
