package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Endpoint;
import io.minikafka.common.api.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What brokers and administrators ask of the controller. */
public sealed interface ControllerRequest {
    /**
     * A broker has started.
     *
     * @param tailLost whether the ends of its logs may be missing, because the machine has stopped or the disk is new
     * @param previousEpoch of the last start with this data directory; 0 if it is not known
     */
    record RegisterBroker(
            int id,
            String folderId,
            String host,
            int port,
            String rack,
            int format,
            boolean tailLost,
            List<Endpoint> endpoints,
            NodeRole role,
            long previousEpoch)
            implements ControllerRequest {}

    /**
     * A broker is alive.
     *
     * @param version the metadata that it has applied
     * @param offline its replicas that it cannot serve, because their disk has failed
     * @param logEnds the last epochs and the ends of its replicas that have no leader
     * @param damaged its replicas that wait for a repair
     * @param aside why other replicas should take over from all of its own
     */
    record Heartbeat(
            int id,
            long epoch,
            long version,
            boolean stopping,
            Set<TopicPartition> offline,
            Map<TopicPartition, EpochEnd> logEnds,
            Set<TopicPartition> damaged,
            AsideReason aside)
            implements ControllerRequest {}

    /** Nobody listens on the port of a broker any more. */
    record BrokerGone(int id, long epoch) implements ControllerRequest {}

    /** The leader of a partition wants another ISR. */
    record AlterPartition(int id, long epoch, TopicPartition partition, IsrProposal proposal)
            implements ControllerRequest {}

    /**
     * A client changes topics, or a broker needs producer ids.
     *
     * @param repeated whether an earlier controller may have decided the command
     */
    record ChangeMetadata(MetadataCommand command, boolean repeated) implements ControllerRequest {}

    /**
     * Moves a partition to other brokers.
     *
     * @param target the new replicas, the preferred leader first; empty to take back a move
     * @param mayResize whether the number of replicas may change
     */
    record ReassignPartition(TopicPartition partition, List<Integer> target, boolean mayResize)
            implements ControllerRequest {}

    /**
     * The replicas of a broker move away. Then it is no part of the cluster any more.
     *
     * @param loss whether it may be down with the only complete replica of a partition
     */
    record RemoveBroker(int id, DataLoss loss) implements ControllerRequest {}

    /** An administrator wants the first replica to lead again. */
    record ElectPreferred(TopicPartition partition) implements ControllerRequest {}

    /** An administrator accepts that committed records are lost. */
    record ElectUnclean(TopicPartition partition) implements ControllerRequest {}
}
