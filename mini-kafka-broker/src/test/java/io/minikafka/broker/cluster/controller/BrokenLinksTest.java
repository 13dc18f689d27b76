package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.replica.IsrProposal;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Broker 1 is the controller, and leads a partition with three replicas. */
final class BrokenLinksTest {
    private static final long SESSION_MS = 3_000;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Controller controller = new Controller(SESSION_MS, ElectionConfig.DEFAULT);
    private long nowMs;
    private MetadataImage image = new MetadataImage(
            1,
            Map.of(
                    "orders",
                    new TopicImage("orders", "id", List.of(PartitionImage.create(List.of(1, 2, 3))), 3, Map.of(), 0)),
            Map.of(1, broker(1), 2, broker(2), 3, broker(3)),
            0,
            SecurityImage.EMPTY);

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9092, State.ACTIVE, false);
    }

    private void decide(ControllerRequest request) {
        controller.setVoters(Set.of(1, 2, 3));
        Decision decision = controller.decide(image, List.of(request), nowMs);
        assertThat(decision.wakeUpMs()).isGreaterThan(nowMs);
        if (!decision.changes().isEmpty()) {
            image = new MetadataEntry(image.version(), decision.changes()).applyTo(image);
        }
    }

    private void heartbeat(int broker, AsideReason aside) {
        decide(new ControllerRequest.Heartbeat(broker, 1, image.version(), false, Set.of(), Map.of(), Set.of(), aside));
    }

    private void hearUntil(long endMs, int... brokers) {
        for (; nowMs <= endMs; nowMs += 100) {
            IntStream.of(brokers).forEach(broker -> heartbeat(broker, AsideReason.NONE));
        }
    }

    private void propose(Map<Integer, Long> isr) {
        decide(new ControllerRequest.AlterPartition(
                1,
                1,
                ORDERS,
                new IsrProposal(partition().leaderEpoch(), partition().partitionEpoch(), isr)));
    }

    private PartitionImage partition() {
        return image.existing("orders").replicas().get(0);
    }

    @Test
    void aControllerThatHearsNoMajorityResignsAndFencesNobody() {
        hearUntil(0, 1, 2, 3);
        hearUntil(500, 1, 2);
        hearUntil(SESSION_MS, 1);
        assertThat(controller.shouldResign(nowMs)).isFalse();

        hearUntil(2 * SESSION_MS, 1);

        assertThat(controller.shouldResign(nowMs)).isTrue();
        assertThat(partition().isr()).containsExactly(1, 2, 3);
    }

    @Test
    void aControllerThatHearsAMajorityFencesTheRest() {
        hearUntil(SESSION_MS, 1, 2);

        assertThat(controller.shouldResign(nowMs)).isFalse();
        assertThat(image.brokers().get(3).state()).isEqualTo(State.FENCED);
    }

    @Test
    void aLeaderThatHasLostItsFollowersHandsOverOnlyToOneWithAllCommittedRecords() {
        propose(Map.of(1, 1L, 3, 1L));
        propose(Map.of(1, 1L));

        heartbeat(1, AsideReason.NETWORK);

        assertThat(partition().leader()).isEqualTo(3);
        assertThat(partition().isr()).containsExactly(3);
        assertThat(image.brokers().get(1).state()).isEqualTo(State.FENCED);
    }

    @Test
    void aBrokerThatStandsAsideKeepsNoOtherOutOfTheIsr() {
        propose(Map.of(1, 1L));
        heartbeat(3, AsideReason.NETWORK);

        propose(Map.of(1, 1L, 2, 1L, 3, 1L));

        assertThat(partition().isr()).containsExactly(1, 2);
    }

    @Test
    void aLeaderKeepsThePartitionIfTheEligibleReplicaIsDown() {
        propose(Map.of(1, 1L, 3, 1L));
        decide(new ControllerRequest.BrokerGone(3, 1));

        heartbeat(1, AsideReason.NETWORK);

        assertThat(partition().leader()).isEqualTo(1);
    }
}
