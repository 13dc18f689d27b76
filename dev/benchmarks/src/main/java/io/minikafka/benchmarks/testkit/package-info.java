/** Measures brokers inside a test's process. This package needs Kafka's clients and a test kit, and nothing else of the module. */
package io.minikafka.benchmarks.testkit;
