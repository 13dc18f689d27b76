package io.minikafka.broker.overload;

import java.util.function.LongSupplier;

/**
 * Thousands of things of one kind that the broker keeps, for {@link HeapChargesTest}.
 *
 * @param bytes what their budget counts for them
 * @param release makes the broker drop them. What the test itself keeps must stay reachable from this object
 */
public record Charged(int count, LongSupplier bytes, Runnable release) {}
