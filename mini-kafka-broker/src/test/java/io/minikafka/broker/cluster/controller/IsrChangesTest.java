package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.controller.ControllerRequest.AlterPartition;
import io.minikafka.broker.cluster.controller.ControllerRequest.Heartbeat;
import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Broker 1 leads a partition, and broker 2 follows it. */
final class IsrChangesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Controller controller = new Controller(60_000, ElectionConfig.DEFAULT);
    private MetadataImage image = new MetadataImage(
            1,
            Map.of(
                    "orders",
                    new TopicImage("orders", "id", List.of(PartitionImage.create(List.of(1, 2))), 2, Map.of(), 0)),
            Map.of(1, broker(1), 2, broker(2)),
            0,
            SecurityImage.EMPTY);

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9092, BrokerImage.State.ACTIVE, false);
    }

    private Optional<ErrorCode> refusal(ControllerRequest request) {
        Decision decision = controller.decide(image, List.of(request), 0);
        image = new MetadataEntry(image.version(), decision.changes()).applyTo(image);
        return decision.answers().get(0).refusal().map(BrokerException::code);
    }

    private Heartbeat heartbeat(Set<TopicPartition> offline) {
        return new Heartbeat(2, 1, image.version(), false, offline, Map.of(), Set.of(), AsideReason.NONE);
    }

    /** The leader believes for a moment that the follower is in sync, because it had all records just before. */
    private AlterPartition proposalOfBoth() {
        PartitionImage partition = partition();
        IsrProposal proposal =
                new IsrProposal(partition.leaderEpoch(), partition.partitionEpoch(), Map.of(1, 0L, 2, 1L));
        return new AlterPartition(1, 1, ORDERS, proposal);
    }

    private PartitionImage partition() {
        return image.existing("orders").replicas().get(0);
    }

    @Test
    void aProposalCountsOnlyForThePartitionAndTheBrokerThatTheLeaderKnew() {
        AlterPartition outdated = proposalOfBoth();
        assertThat(refusal(heartbeat(Set.of(ORDERS)))).isEmpty();
        assertThat(refusal(heartbeat(Set.of()))).isEmpty();
        IsrProposal beforeRestart =
                new IsrProposal(partition().leaderEpoch(), partition().partitionEpoch(), Map.of(1, 0L, 2, 0L));

        assertThat(refusal(outdated)).contains(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(refusal(new AlterPartition(1, 1, ORDERS, beforeRestart))).contains(ErrorCode.INELIGIBLE_REPLICA);
        assertThat(partition().isr()).containsExactly(1);
    }

    @Test
    void aReplicaWithAFailedDiskDoesNotComeBackBeforeItsDiskWorks() {
        assertThat(refusal(heartbeat(Set.of(ORDERS)))).isEmpty();
        assertThat(partition().isr()).containsExactly(1);

        assertThat(refusal(proposalOfBoth())).contains(ErrorCode.INELIGIBLE_REPLICA);
        assertThat(partition().isr()).containsExactly(1);

        assertThat(refusal(heartbeat(Set.of()))).isEmpty();
        assertThat(refusal(proposalOfBoth())).isEmpty();
        assertThat(partition().isr()).containsExactly(1, 2);
    }
}
