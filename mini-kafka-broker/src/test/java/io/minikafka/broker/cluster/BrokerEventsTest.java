package io.minikafka.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.controller.AsideReason;
import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BrokerEventsTest {
    private static BrokerImage broker(int id) {
        return new BrokerImage(id, "folder", 1, "localhost", id, BrokerImage.State.ACTIVE, false);
    }

    @Test
    void aFencedBrokerGetsOneLineWithTheNumberOfLeadersThatMoved() {
        List<PartitionImage> partitions = Stream.of(List.of(1, 2), List.of(1, 2), List.of(2, 1), List.of(1))
                .map(PartitionImage::create)
                .toList();
        MetadataImage before = new MetadataImage(
                1,
                Map.of("orders", new TopicImage("orders", "id", partitions, 2, Map.of(), 0)),
                Map.of(1, broker(1), 2, broker(2)),
                0,
                MetadataImage.EMPTY.security());

        MetadataImage after = new MetadataEntry(
                        1,
                        new Controller(1000, ElectionConfig.DEFAULT)
                                .decide(before, List.of(new ControllerRequest.BrokerGone(1, 1)), 0)
                                .changes())
                .applyTo(before);

        assertThat(BrokerEvents.between(before, after, id -> AsideReason.NONE))
                .containsExactly(
                        "Broker 1 does not answer, and is fenced. Partitions with a new leader: 2, without a leader:"
                                + " 1, with one replica fewer in sync: 4");
        assertThat(BrokerEvents.between(after, after, id -> AsideReason.NONE)).isEmpty();
    }
}
