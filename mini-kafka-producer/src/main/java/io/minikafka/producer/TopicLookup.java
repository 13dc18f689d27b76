package io.minikafka.producer;

import io.minikafka.common.TopicName;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds a topic for a thread of the application. Waits for the broker if the topic is not known yet.
 *
 * <p>Threads: any.
 */
final class TopicLookup {
    private final ProducerLoop loop;
    private final TopicMetadata metadata;
    private final long maxBlockMs;

    TopicLookup(ProducerLoop loop, long maxBlockMs) {
        this.loop = loop;
        this.metadata = loop.metadata();
        this.maxBlockMs = maxBlockMs;
    }

    static BrokerException noSuchPartition(String topic, int partition, int count) {
        return new BrokerException(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                "partition " + partition + " of topic " + topic + " does not exist; it has " + count + ", 0 to "
                        + (count - 1));
    }

    Cluster.Topic describe(String topic) {
        TopicName.check(topic);
        return metadata.cached(topic).orElseGet(() -> await(topic, 0));
    }

    /** Asks the broker until the topic has the partition, which that broker may not have heard of yet. */
    Cluster.Topic await(String topic, int partition) {
        if (loop.isCallersThread()) {
            metadata.requestUpdate(topic); // for the next attempt
            throw new BrokerException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "the metadata of topic " + topic
                            + " has to be asked for, and a callback cannot wait for the thread that it runs on");
        }
        long startNanos = System.nanoTime();
        CompletableFuture<Cluster.Topic> asked = metadata.await(topic, partition);
        try {
            return Waiting.await(asked, TimeUnit.MILLISECONDS.toNanos(maxBlockMs), "the metadata of topic " + topic);
        } catch (TimeoutException e) {
            throw timedOut(topic, partition);
        } finally {
            asked.cancel(false); // this thread needs no answer any more
            loop.metrics().spent(ProducerMetrics.Call.METADATA, startNanos);
        }
    }

    private BrokerException timedOut(String topic, int partition) {
        String limit = maxBlockMs + " ms (max.block.ms)";
        return metadata.cached(topic)
                .filter(known -> partition >= known.partitionCount())
                .map(known -> noSuchPartition(topic, partition, known.partitionCount()))
                .map(cause -> new BrokerException(
                        ErrorCode.REQUEST_TIMED_OUT, "after " + limit + ", " + cause.getMessage(), cause))
                .orElseGet(() -> metadata.timedOut(topic, limit));
    }
}
