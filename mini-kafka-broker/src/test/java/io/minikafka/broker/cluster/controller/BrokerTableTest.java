package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BrokerTableTest {
    private static final BrokerImage BROKER =
            new BrokerImage(1, "folder", 5, "host", 9092, BrokerImage.State.ACTIVE, false);
    private static final MetadataImage IMAGE =
            new MetadataImage(9, Map.of(), Map.of(1, BROKER), 0, SecurityImage.EMPTY);

    private static ErrorCode refusal(int id, long epoch) {
        ControllerRequest heartbeat = new ControllerRequest.Heartbeat(
                id, epoch, epoch, false, Set.of(), Map.of(), Set.of(), AsideReason.NONE);
        return new Controller(1000, ElectionConfig.DEFAULT)
                .decide(IMAGE, List.of(heartbeat), 0)
                .answers()
                .get(0)
                .refusal()
                .orElseThrow()
                .code();
    }

    private static BrokerImage node(int id, NodeRole role) {
        return new BrokerImage(
                id,
                "folder",
                5,
                "host",
                9092,
                "",
                MetadataFormat.NEWEST,
                BrokerImage.State.ACTIVE,
                false,
                List.of(),
                role);
    }

    /** Node 1 is only a controller; node 2 is only a broker, and has a partition. */
    private static String refusalWithRoles(ControllerRequest request) {
        TopicImage orders = new TopicImage("orders", "id", List.of(PartitionImage.create(List.of(2))), 1, Map.of(), 0);
        Map<Integer, BrokerImage> nodes = Map.of(1, node(1, NodeRole.CONTROLLER), 2, node(2, NodeRole.BROKER));
        return new Controller(1000, ElectionConfig.DEFAULT)
                .decide(
                        new MetadataImage(9, Map.of("orders", orders), nodes, 0, SecurityImage.EMPTY),
                        List.of(request),
                        0)
                .answers()
                .get(0)
                .refusal()
                .orElseThrow()
                .getMessage();
    }

    @Test
    void theLastNodeOfARoleStays() {
        assertThat(refusalWithRoles(new ControllerRequest.RemoveBroker(1, DataLoss.REFUSED)))
                .contains("no other controller stays");
        assertThat(refusalWithRoles(new ControllerRequest.RemoveBroker(2, DataLoss.REFUSED)))
                .contains("no other broker stays");
    }

    @Test
    void aBrokerWithPartitionsDoesNotBecomeOnlyAController() {
        assertThat(refusalWithRoles(new ControllerRequest.RegisterBroker(
                        2,
                        "folder",
                        "host",
                        9092,
                        "",
                        MetadataFormat.NEWEST,
                        false,
                        List.of(),
                        NodeRole.CONTROLLER,
                        0)))
                .contains("process.roles is controller, and broker 2 has partitions");
    }

    /** Broker 1 had the epoch 5, and is the only replica. Returns whether it may still lead as if it had all records. */
    private static boolean isCompleteAfter(long... previousEpochs) {
        TopicImage orders = new TopicImage("orders", "id", List.of(PartitionImage.create(List.of(1))), 1, Map.of(), 0);
        MetadataImage image = new MetadataImage(9, Map.of("orders", orders), Map.of(1, BROKER), 0, SecurityImage.EMPTY);
        Controller controller = new Controller(1000, ElectionConfig.DEFAULT);
        for (long previous : previousEpochs) {
            ControllerRequest request = new ControllerRequest.RegisterBroker(
                    1,
                    "folder",
                    "host",
                    9092,
                    "",
                    MetadataFormat.NEWEST,
                    false,
                    List.of(),
                    NodeRole.COMBINED,
                    previous);
            image = controller
                    .decide(image, List.of(request), 0)
                    .entries(image.version())
                    .get(0)
                    .applyTo(image);
        }
        return image.existing("orders").replicas().get(0).elr().contains(1);
    }

    @Test
    void aDirectoryFromBeforeTheLastStartMayLackRecords() {
        assertThat(isCompleteAfter(5)).isTrue();
        assertThat(isCompleteAfter(5, 5))
                .as("the response to the first request was lost")
                .isTrue();
        assertThat(isCompleteAfter(3)).isFalse();
        assertThat(isCompleteAfter(0)).as("the copy is older than the upgrade").isFalse();
    }

    /** Such a broker ends its process. */
    @Test
    void onlyABrokerThatHasStartedAgainOrWasRemovedHearsThatItIsOutdated() {
        assertThat(refusal(1, 4)).isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        assertThat(refusal(2, 4)).isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED);
    }

    @Test
    void aControllerThatWasReplacedSendsNobodyAway() {
        assertThat(refusal(1, 10)).isEqualTo(ErrorCode.NOT_CONTROLLER);
        assertThat(refusal(2, 12)).isEqualTo(ErrorCode.NOT_CONTROLLER);
    }
}
