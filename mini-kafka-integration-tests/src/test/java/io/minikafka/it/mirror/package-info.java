/** Mirrors and their commands. The tests that also run with Apache Kafka as the source are in {@code compatibility}. */
package io.minikafka.it.mirror;
