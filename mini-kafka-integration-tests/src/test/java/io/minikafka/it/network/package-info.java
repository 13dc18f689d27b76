/**
 * The suite {@code network}: broker processes on hosts of their own, between which packets are dropped while Kafka's clients and ours
 * work. Start with {@code NetworkTestBase}.
 */
package io.minikafka.it.network;
