package io.minikafka.broker.feature.queue.core;

/** Dead records from {@code first} to {@code last}, both included, that are not yet in the dead-letter topic. */
public record DeadRun(long first, long last, int deliveryCount, String reason) {}
