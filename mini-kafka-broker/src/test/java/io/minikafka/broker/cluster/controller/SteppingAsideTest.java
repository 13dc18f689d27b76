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
import org.junit.jupiter.api.Test;

/** Broker 1 leads two partitions. The second one has no other replica. */
final class SteppingAsideTest {
    private static final long SESSION_MS = 3_000;

    private long ownDelayMs;
    private long nowMs;
    private final Controller controller = new Controller(SESSION_MS, ElectionConfig.DEFAULT, () -> ownDelayMs);
    private MetadataImage image = new MetadataImage(
            1,
            Map.of(
                    "orders",
                    new TopicImage(
                            "orders",
                            "id",
                            List.of(PartitionImage.create(List.of(1, 2)), PartitionImage.create(List.of(1))),
                            1,
                            Map.of(),
                            0)),
            Map.of(1, broker(1), 2, broker(2)),
            0,
            SecurityImage.EMPTY);

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9092, State.ACTIVE, false);
    }

    private void decide(ControllerRequest... requests) {
        Decision decision = controller.decide(image, List.of(requests), nowMs);
        if (!decision.changes().isEmpty()) {
            image = new MetadataEntry(image.version(), decision.changes()).applyTo(image);
        }
    }

    private void heartbeat(int broker, boolean diskHangs) {
        decide(new ControllerRequest.Heartbeat(
                broker,
                1,
                image.version(),
                false,
                Set.of(),
                Map.of(),
                Set.of(),
                diskHangs ? AsideReason.DISK : AsideReason.NONE));
    }

    private PartitionImage partition(int number) {
        return image.existing("orders").replicas().get(number);
    }

    private void proposeBoth() {
        IsrProposal both =
                new IsrProposal(partition(0).leaderEpoch(), partition(0).partitionEpoch(), Map.of(1, 1L, 2, 1L));
        decide(new ControllerRequest.AlterPartition(2, 1, new TopicPartition("orders", 0), both));
    }

    @Test
    void aBrokerKeepsOnlyWhatNobodyElseCanLeadUntilItsDiskHasRecovered() {
        heartbeat(1, true);
        proposeBoth();

        assertThat(partition(0).leader()).isEqualTo(2);
        assertThat(partition(0).isr()).containsExactly(2);
        assertThat(partition(1).leader()).isEqualTo(1);

        heartbeat(1, false);
        proposeBoth();

        assertThat(partition(0).isr()).containsExactly(1, 2);
    }

    @Test
    void aBrokerWithoutSuchPartitionsIsFencedMeanwhile() {
        heartbeat(2, true);
        heartbeat(2, true);
        assertThat(image.brokers().get(2).state()).isEqualTo(State.FENCED);

        heartbeat(1, true);
        assertThat(partition(0).leader()).isEqualTo(1);

        heartbeat(2, false);
        assertThat(image.brokers().get(2).state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void sessionsLastLongerByTheTimeForWhichTheControllerWasHeldUp() {
        decide();

        ownDelayMs = 60_000;
        nowMs = ownDelayMs + SESSION_MS - 1;
        decide();
        assertThat(image.brokers().get(2).state()).isEqualTo(State.ACTIVE);

        nowMs++;
        decide();
        assertThat(image.brokers().get(2).state()).isEqualTo(State.FENCED);
    }
}
