package io.minikafka.producer;

import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.netty.channel.EventLoop;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Applies metadata to the queues, the available partitions and the metrics. Refreshes all topics after {@code metadata.max.age.ms},
 * and those with unavailable partitions each second, because no record would notice that a leader is back.
 *
 * <p>Threads: the event loop.
 */
final class KnownTopics {
    private static final long RESTRICTED_MAX_AGE_MS = 1000;

    private final ClusterClient cluster;
    private final Accumulator accumulator;
    private final AvailablePartitions available;
    private final SenderMetrics metrics;
    private final EventLoop loop;
    private boolean watchesRestricted;
    private boolean closed;

    KnownTopics(
            ClusterClient cluster,
            Accumulator accumulator,
            AvailablePartitions available,
            SenderMetrics metrics,
            EventLoop loop) {
        this.cluster = cluster;
        this.accumulator = accumulator;
        this.available = available;
        this.metrics = metrics;
        this.loop = loop;
    }

    /** Refreshes all topics at regular intervals from now on. Any thread may call it, once. */
    void start(long maxAgeMs) {
        refreshAfter(maxAgeMs, accumulator::topicNames, () -> start(maxAgeMs));
    }

    /** A broker has answered for this topic. */
    void update(String name, Cluster view) {
        int count = view.topic(name).map(Cluster.Topic::partitionCount).orElse(0);
        available.update(name); // first, because other threads use the topic as soon as it has queues
        metrics.metadataUpdated();
        if (count > 0) {
            metrics.addTopic(name);
            accumulator.update(name, count, view.topic(name).orElseThrow().maxBatchBytes());
        } else {
            metrics.removeTopic(name);
        }
        watchRestricted();
    }

    /** Ends the regular refreshes. */
    void close() {
        closed = true;
    }

    private void watchRestricted() {
        if (!watchesRestricted && !available.restrictedTopics().isEmpty()) {
            watchesRestricted = true;
            refreshAfter(RESTRICTED_MAX_AGE_MS, available::restrictedTopics, () -> {
                watchesRestricted = false;
                watchRestricted();
            });
        }
    }

    private void refreshAfter(long delayMs, Supplier<Set<String>> topics, Runnable then) {
        loop.schedule(() -> refresh(topics.get(), then), delayMs, TimeUnit.MILLISECONDS);
    }

    /** Does not create topics: a deleted topic without new records stays deleted. */
    private void refresh(Set<String> topics, Runnable then) {
        if (closed) {
            return;
        }
        if (topics.isEmpty()) {
            then.run();
            return;
        }
        cluster.refresh(topics, false).whenComplete((view, failure) -> {
            if (failure == null) {
                topics.forEach(name -> update(name, view));
                accumulator.wakeSender();
            }
            then.run();
        });
    }
}
