package io.minikafka.broker.feature.queue;

import io.minikafka.common.api.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Writes dead letters of any size, as safely as a producer with {@code acks=all} does. Threads: any that may compress. */
@FunctionalInterface
public interface Appender {
    /** How long an append waits for the disk and the in-sync replicas. */
    int TIMEOUT_MS = 5_000;

    /** Takes over {@code batch}. Throws, or fails with, a {@link io.minikafka.common.error.BrokerException}. */
    CompletableFuture<Void> append(TopicIdPartition partition, ByteBuffer batch);
}
