package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Broker 1 leads a partition, and brokers 2 and 3 follow it. */
final class DamagedReplicasTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Controller controller = new Controller(600_000, ElectionConfig.DEFAULT);
    private MetadataImage image = new MetadataImage(
            1,
            Map.of(
                    "orders",
                    new TopicImage("orders", "id", List.of(PartitionImage.create(List.of(1, 2, 3))), 3, Map.of(), 0)),
            Map.of(1, broker(1), 2, broker(2), 3, broker(3)),
            0,
            SecurityImage.EMPTY);
    private long nowMs;

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9092, BrokerImage.State.ACTIVE, false);
    }

    /** Enough time passes for a preferred election. */
    private PartitionImage decide(ControllerRequest... requests) {
        nowMs += 20_000;
        Decision decision = controller.decide(image, List.of(requests), nowMs);
        if (!decision.changes().isEmpty()) {
            image = new MetadataEntry(image.version(), decision.changes()).applyTo(image);
        }
        return image.existing("orders").replicas().get(0);
    }

    private PartitionImage report(int broker, TopicPartition... damaged) {
        return decide(new ControllerRequest.Heartbeat(
                broker, 1, image.version(), false, Set.of(), Map.of(), Set.of(damaged), AsideReason.NONE));
    }

    @Test
    void aDamagedReplicaLeadsAgainOnlyAfterItsRepair() {
        decide();
        PartitionImage handedOver = report(1, ORDERS);
        assertThat(handedOver.leader()).isEqualTo(2);
        assertThat(decide(new ControllerRequest.ElectPreferred(ORDERS))).isEqualTo(handedOver);
        assertThat(decide()).isEqualTo(handedOver);

        report(1);

        assertThat(decide().leader()).isEqualTo(1);
    }

    @Test
    void aFailoverChoosesADamagedReplicaLast() {
        report(2, ORDERS);

        assertThat(decide(new ControllerRequest.BrokerGone(1, 1)).leader()).isEqualTo(3);
        assertThat(decide(new ControllerRequest.BrokerGone(3, 1)).leader()).isEqualTo(2);
    }

    @Test
    void aNewControllerEndsNoMoveBeforeTheRemainingReplicasHaveReported() {
        assertThat(decide(new ControllerRequest.ReassignPartition(ORDERS, List.of(3), true))
                        .replicas())
                .hasSize(3);
        assertThat(decide().replicas()).hasSize(3);

        assertThat(report(3).replicas()).containsExactly(3);
    }

    @Test
    void aMoveKeepsTheIntactReplicasUntilTheRepair() {
        report(3, ORDERS);

        assertThat(decide(new ControllerRequest.ReassignPartition(ORDERS, List.of(3), true))
                        .replicas())
                .hasSize(3);
        assertThat(report(3).replicas()).containsExactly(3);
    }
}
