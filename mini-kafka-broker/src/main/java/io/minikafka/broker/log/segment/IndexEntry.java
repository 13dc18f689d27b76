package io.minikafka.broker.log.segment;

/** An entry of the offset index: the batch that ends with record {@code lastOffset} begins at {@code position}. */
public record IndexEntry(long lastOffset, int position) {}
