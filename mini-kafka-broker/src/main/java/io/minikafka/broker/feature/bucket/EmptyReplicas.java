package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.tier.TieredPartitions;
import io.minikafka.broker.log.sync.OutOfService;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.TopicPartition;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the empty replicas of a broker in a cluster out of the elections that can lose records, while the bucket has records of their
 * partitions. Such a partition has no leader, so no client can give the saved offsets to other records.
 *
 * <p>Threads: that of the participant, unless a method says otherwise.
 */
final class EmptyReplicas {
    private final FeatureContext broker;
    private final Follower follower;
    private final BucketFile owner;
    private volatile Set<TopicPartition> candidates = Set.of(); // the metadata thread only empties it

    EmptyReplicas(FeatureContext broker, Follower follower, BucketFile owner) {
        this.broker = broker;
        this.follower = follower;
        this.owner = owner;
    }

    /** On any thread. It is false until the driver has named the newest restore point. */
    boolean mayLead(TopicPartition partition) {
        return candidates.contains(partition);
    }

    /** On the metadata thread. A broker that is not active misses restore points. */
    void metadataChanged(MetadataImage image) {
        BrokerImage self = image.brokers().get(broker.config().brokerId());
        if (self == null || self.state() != BrokerImage.State.ACTIVE) {
            candidates = Set.of();
        }
    }

    /** To be called when the catalog is that of the newest restore point. */
    void compareWithCatalog() {
        owner.acceptedLosses().stream().filter(name -> !mayStillNeed(name)).forEach(owner::forgetLoss);
        if (broker.metadata().isCluster()) {
            candidates = broker.registry().partitions().stream()
                    .filter(replica -> replica.log().logEndOffset() == 0 && !wouldReplaceBackup(replica))
                    .map(Partition::id)
                    .collect(Collectors.toSet());
        }
    }

    /** Returns the reason and the remedy if this replica keeps its partition from being saved. They name this broker. */
    Optional<String> refusal(Partition replica, boolean isLed) {
        TopicPartition id = replica.id();
        Optional<OutOfService> broken = replica.log().durability().outOfService();
        boolean isSuspect = broken.isPresent() || (!isLed && replica.log().logEndOffset() == 0);
        if (!isSuspect || !broker.metadata().isCluster() || !(isLed || isLeaderless(id))) {
            return Optional.empty();
        }
        String self = "broker " + broker.config().brokerId();
        if (broken.isPresent()) {
            return Optional.of("on " + self + ", " + broken.get().reason());
        }
        return wouldReplaceBackup(replica)
                ? Optional.of(
                        "its replica on " + self + " is empty, while the bucket has its records. Unless another replica"
                                + " comes back with them, stop " + self + ", and " + LedReplica.commands(id))
                : Optional.empty();
    }

    /** An accepted loss must not cover a later one. On the leader, the uploader forgets it when the partition is saved. */
    private boolean mayStillNeed(String acceptedLoss) {
        return broker.registry().partitions().stream()
                .filter(replica -> replica.id().toString().equals(acceptedLoss))
                .anyMatch(replica -> replica.log().logEndOffset() == 0 || !isLedByAnother(replica.id()));
    }

    private boolean wouldReplaceBackup(Partition replica) {
        Catalog catalog = follower.catalogOrEmpty();
        return (catalog.isUnreadable()
                        || catalog.range(TieredPartitions.idOf(replica)).hasRecords())
                && !owner.acceptsLoss(replica.id().toString());
    }

    private boolean isLeaderless(TopicPartition id) {
        return leaderOf(id).filter(leader -> leader == PartitionImage.NO_LEADER).isPresent();
    }

    private boolean isLedByAnother(TopicPartition id) {
        return broker.metadata().isCluster()
                && leaderOf(id)
                        .filter(leader -> leader != PartitionImage.NO_LEADER
                                && leader != broker.config().brokerId())
                        .isPresent();
    }

    private Optional<Integer> leaderOf(TopicPartition id) {
        return broker.metadata()
                .image()
                .topic(id.topic())
                .filter(topic -> id.partition() < topic.partitionCount())
                .map(topic -> topic.replicas().get(id.partition()).leader());
    }
}
