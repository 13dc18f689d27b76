package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.broker.topic.config.ThrottledReplicas;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.Key;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One of Kafka's two replication throttles on this broker: that of its leaders, or that of its followers. Who is held back asks again
 * soon and does not sleep for the whole time, so that a new rate applies at once.
 *
 * <p>Threads: the metadata thread calls {@link #apply} and {@link #covering}. The other methods are for any thread.
 */
final class ReplicationThrottle {
    private final Key<Long> rateKey;
    private final Key<?> replicasKey;
    private final int brokerId;
    private final LongSupplier nowMs;
    private Optional<String> rate = Optional.empty();
    private String lastText = ""; // the partitions of a topic come one after the other, and its list may be long
    private ThrottledReplicas lastReplicas = ThrottledReplicas.of("");
    private volatile Optional<TokenBucket> bucket = Optional.empty(); // written by the metadata thread

    ReplicationThrottle(Key<Long> rateKey, Key<?> replicasKey, int brokerId, LongSupplier nowMs) {
        this.rateKey = rateKey;
        this.replicasKey = replicasKey;
        this.brokerId = brokerId;
        this.nowMs = nowMs;
    }

    /** Takes the rate. A new one begins with a full bucket. */
    void apply(BrokerConfigs configs) {
        Optional<String> next = configs.value(brokerId, rateKey.name());
        if (!next.equals(rate)) {
            rate = next;
            bucket = next.map(text -> new TokenBucket(Long.parseLong(text.trim()), nowNanos()));
        }
    }

    /** This throttle, if the topic names this broker's replica of the partition. */
    Optional<ReplicationThrottle> covering(TopicImage topic, TopicPartition id) {
        String text = topic.configs().get(replicasKey.name());
        if (text == null) {
            return Optional.empty();
        }
        if (!text.equals(lastText)) {
            lastText = text;
            lastReplicas = ThrottledReplicas.of(text);
        }
        return lastReplicas.includes(id.partition(), brokerId) ? Optional.of(this) : Optional.empty();
    }

    void record(int bytes) {
        bucket.ifPresent(tokens -> tokens.take(bytes, nowNanos()));
    }

    /** Whether more was copied than the rate allows until now. */
    boolean isExceeded() {
        return bucket.filter(tokens -> tokens.take(0, nowNanos()) > 0).isPresent();
    }

    private long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs.getAsLong());
    }
}
