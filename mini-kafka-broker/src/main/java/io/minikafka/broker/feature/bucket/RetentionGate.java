package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.core.StepResult;
import io.minikafka.broker.feature.bucket.tier.TieredPartitions;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Lets local retention delete segments only shortly after this broker has seen the newest restore point in the bucket. The catalog in
 * memory is no proof, because an idle broker would not notice that its bucket is gone.
 *
 * <p>Threads: that of the participant. Any thread may call {@link #isOpen}.
 */
final class RetentionGate {
    /** Longer than the upload of a round. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final TopicRegistry registry;
    private final Bucket bucket;
    private final Follower follower;
    private final Duration validity;
    private volatile OptionalLong openedNanos = OptionalLong.empty();

    RetentionGate(TopicRegistry registry, Bucket bucket, Follower follower, Duration interval) {
        this.registry = registry;
        this.bucket = bucket;
        this.follower = follower;
        this.validity = interval.plus(GRACE);
    }

    /** Runs the upload of a round. It asks the store first only if a segment is due, so an idle broker sends no request. */
    StepResult upload(Supplier<StepResult> upload) {
        OptionalLong opened = OptionalLong.empty();
        try {
            Catalog catalog = follower.catalogOrEmpty();
            boolean isDue = registry.partitions().stream().anyMatch(replica -> isDue(replica, catalog));
            if (isDue) {
                bucket.requireNewest(catalog.head().id());
            }
            StepResult result = upload.get();
            opened = isDue ? OptionalLong.of(System.nanoTime()) : opened;
            return result;
        } finally {
            openedNanos = opened;
        }
    }

    private boolean isDue(Partition replica, Catalog catalog) {
        TopicPartition id = replica.id();
        return replica.records().isTiered()
                && !replica.isOutOfService()
                && registry.find(Access.BROKER, AclOperation.DELETE, id.topic(), id.partition())
                        .isPresent()
                && replica.records()
                        .isLocalRetentionDue(
                                catalog.range(TieredPartitions.idOf(replica)).segmentEnd());
    }

    /** A step has failed, perhaps because the bucket is gone. */
    void close() {
        openedNanos = OptionalLong.empty();
    }

    boolean isOpen() {
        OptionalLong opened = openedNanos;
        return opened.isPresent() && System.nanoTime() - opened.getAsLong() < validity.toNanos();
    }
}
