package io.minikafka.producer;

import io.minikafka.common.TopicName;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds the queues of a topic for a sending thread. Waits for the broker if the topic is not known yet.
 *
 * <p>Threads: any.
 */
final class TopicLookup {
    private final ProducerLoop loop;
    private final long maxBlockMs;

    TopicLookup(ProducerLoop loop, long maxBlockMs) {
        this.loop = loop;
        this.maxBlockMs = maxBlockMs;
    }

    /** Asks the broker for the topic, and returns the queues of its partitions. */
    PartitionQueue[] ask(String topic) {
        describe(topic);
        return loop.accumulator().queues(topic);
    }

    /** Asks the broker for the topic. */
    Cluster.Topic describe(String topic) {
        TopicName.check(topic);
        if (loop.isCallersThread()) {
            loop.requestMetadata(topic); // for the next attempt
            throw new BrokerException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "the metadata of topic " + topic
                            + " has to be asked for, and a callback cannot wait for the thread that it runs on");
        }
        CompletableFuture<Cluster.Topic> asked = loop.topic(topic);
        try {
            return Waiting.await(asked, TimeUnit.MILLISECONDS.toNanos(maxBlockMs), "the metadata of topic " + topic);
        } catch (TimeoutException e) {
            throw new BrokerException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "no metadata of topic " + topic + " within " + maxBlockMs + " ms (max.block.ms); last error: "
                            + loop.lastMetadataError(),
                    e);
        } finally {
            asked.cancel(false); // this thread needs no answer any more
        }
    }
}
