/** The {@code queues} commands: share groups with their topics, workers and dead letters. */
package io.minikafka.cli.queues;
