package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Decides which partitions this broker has, and which of them it leads.
 *
 * <p>Threads: the metadata thread, and the one that starts the broker; {@link #leads} and {@link #refusal} are for any thread.
 */
public interface ReplicaRoles {
    /** For a broker without a cluster, which has and leads all partitions. */
    ReplicaRoles ALONE = new ReplicaRoles() {
        @Override
        public void apply(MetadataImage image) {}

        @Override
        public boolean isReplica(PartitionImage partition) {
            return true;
        }

        @Override
        public boolean assign(Partition replica, TopicImage topic) {
            return true;
        }

        @Override
        public boolean leads(Partition replica) {
            return true;
        }

        @Override
        public void onDelayed(Consumer<String> listener) {}

        @Override
        public void remove(Partition replica) {}

        @Override
        public OptionalInt replicaIn(String rack, PartitionImage partition) {
            return OptionalInt.empty();
        }

        @Override
        public BrokerException refusal(TopicPartition id, PartitionImage partition) {
            return BrokerException.ofElement(ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " is not served");
        }
    };

    /** Gets each new image before the changes in it. */
    void apply(MetadataImage image);

    /** Whether this broker has a replica of the partition. */
    boolean isReplica(PartitionImage partition);

    /**
     * Gives a replica the role that its topic's image says. Returns whether it leads. A replica that waits for its disk keeps the old
     * role, in which it does nothing any more: see {@link #onDelayed}.
     */
    boolean assign(Partition replica, TopicImage topic);

    /** Whether the replica has the role of the leader. */
    boolean leads(Partition replica);

    /** {@code listener} hears the name of a topic when {@link #assign} has to be called again for it. On any thread. */
    void onDelayed(Consumer<String> listener);

    /** The replica is deleted next. */
    void remove(Partition replica);

    /** Another broker in the rack of a consumer that has all committed records. Empty if this broker is as near. */
    OptionalInt replicaIn(String rack, PartitionImage partition);

    /** Tells a client why this broker does not serve it a partition, and who leads that. */
    BrokerException refusal(TopicPartition id, PartitionImage partition);
}
