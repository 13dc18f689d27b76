package io.minikafka.broker.feature.queue.api;

import io.minikafka.broker.metrics.Meters;
import io.minikafka.broker.metrics.MetricSet;
import java.util.function.LongSupplier;

/** The memory of the queues whose partitions this broker leads. */
public record QueueMemoryMetrics(LongSupplier usedBytes, long maxBytes) implements MetricSet {
    @Override
    public void addTo(Meters meters) {
        meters.gauge(
                "minikafka.queue.memory.held",
                "bytes",
                "Memory for the unfinished records of the partitions that this broker leads",
                usedBytes::getAsLong);
        meters.gauge(
                "minikafka.queue.memory.limit",
                "bytes",
                "Memory limit for unfinished records (queue.memory.max.bytes)",
                () -> maxBytes);
    }
}
