/** Testcontainers' Kafka containers on Mini Kafka. Tests create the subclasses that this jar has in Testcontainers' own packages. */
package io.minikafka.bridge.testcontainers;
