package io.minikafka.broker.feature.bucket.core;

/**
 * The part of a tail object that has the batches of one partition.
 *
 * @param fromOffset the log had no further record between this offset and the first batch
 */
public record TailRange(String key, int position, int bytes, long fromOffset) {}
