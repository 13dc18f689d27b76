package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.EpochEnd;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 has died, which alone was in sync. Broker 2 has fewer records. */
final class UncleanElectionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static int leaderAfterTenSeconds(boolean unclean, Map<String, String> configs) {
        PartitionImage partition = new PartitionImage(
                List.of(1, 2),
                List.of(),
                List.of(),
                List.of(1),
                List.of(),
                List.of(),
                1,
                0,
                0,
                -1,
                PartitionImage.AS_TOPIC);
        MetadataImage image = new MetadataImage(
                1,
                Map.of("orders", new TopicImage("orders", "id", List.of(partition), 2, configs, 0)),
                Map.of(1, broker(1), 2, broker(2)),
                0,
                SecurityImage.EMPTY);
        Controller controller = new Controller(60_000, new ElectionConfig(unclean, true));

        image = decide(controller, image, new ControllerRequest.BrokerGone(1, 1), 0);
        assertThat(leader(image)).isEqualTo(PartitionImage.NO_LEADER);
        for (int ms = 0; ms <= 10_000; ms += 500) {
            ControllerRequest alive = new ControllerRequest.Heartbeat(
                    2,
                    1,
                    image.version(),
                    false,
                    Set.of(),
                    Map.of(ORDERS, new EpochEnd(0, 5)),
                    Set.of(),
                    AsideReason.NONE);
            image = decide(controller, image, alive, ms);
        }
        return leader(image);
    }

    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder " + id, 1, "host", 9092, BrokerImage.State.ACTIVE, false);
    }

    private static int leader(MetadataImage image) {
        return image.existing("orders").replicas().get(0).leader();
    }

    private static MetadataImage decide(
            Controller controller, MetadataImage image, ControllerRequest request, long nowMs) {
        Decision decision = controller.decide(image, List.of(request), nowMs);
        return new MetadataEntry(image.version(), decision.changes()).applyTo(image);
    }

    @Test
    void aReplicaThatLacksRecordsLeadsOnlyIfThatIsAllowed() {
        assertThat(leaderAfterTenSeconds(false, Map.of())).isEqualTo(PartitionImage.NO_LEADER);
        assertThat(leaderAfterTenSeconds(true, Map.of())).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "power cut, folder 1, 1, 13, false, false",
        "reported as incomplete, folder 1, 1, 13, true, true",
        "new directory, other, 1, 13, false, true",
        "old copy, folder 1, 0, 13, false, true",
        "earlier release, folder 1, 1, 12, false, true"
    })
    void theLongestLogLeadsAndLacksNothingOnlyAfterAPowerCutWithSyncedCommits(
            String cause, String folder, long previousEpoch, int lastFormat, boolean isReported, boolean isLossy) {
        PartitionImage partition = new PartitionImage(
                List.of(1, 2),
                List.of(),
                List.of(),
                List.of(),
                List.of(1),
                List.of(),
                -1,
                0,
                0,
                -1,
                PartitionImage.AS_TOPIC);
        BrokerImage last = new BrokerImage(
                1,
                "folder 1",
                1,
                "host",
                9092,
                "",
                lastFormat,
                BrokerImage.State.FENCED,
                false,
                List.of(),
                NodeRole.COMBINED);
        MetadataImage image = new MetadataImage(
                1,
                Map.of("orders", new TopicImage("orders", "id", List.of(partition), 2, Map.of(), 0)),
                Map.of(1, last, 2, broker(2)),
                0,
                SecurityImage.EMPTY);
        Controller controller = new Controller(60_000, ElectionConfig.DEFAULT);

        for (ControllerRequest request : List.of(
                new ControllerRequest.RegisterBroker(
                        1,
                        folder,
                        "host",
                        9092,
                        "",
                        MetadataFormat.NEWEST,
                        true,
                        List.of(),
                        NodeRole.COMBINED,
                        previousEpoch),
                new ControllerRequest.Heartbeat(
                        1,
                        2,
                        2,
                        false,
                        isReported ? Set.of(ORDERS) : Set.of(),
                        Map.of(ORDERS, new EpochEnd(0, 3)),
                        Set.of(),
                        AsideReason.NONE),
                new ControllerRequest.Heartbeat(
                        2, 1, 2, false, Set.of(), Map.of(ORDERS, new EpochEnd(0, 5)), Set.of(), AsideReason.NONE))) {
            image = decide(controller, image, request, 0);
        }

        assertThat(leader(image)).isEqualTo(2);
        assertThat(image.existing("orders").replicas().get(0).lossyEpoch() >= 0)
                .as(cause)
                .isEqualTo(isLossy);
    }

    @Test
    void theTopicDecidesIfItHasTheConfig() {
        String name = "unclean.leader.election.enable";

        assertThat(leaderAfterTenSeconds(false, Map.of(name, "true"))).isEqualTo(2);
        assertThat(leaderAfterTenSeconds(true, Map.of(name, "false"))).isEqualTo(PartitionImage.NO_LEADER);
    }
}
