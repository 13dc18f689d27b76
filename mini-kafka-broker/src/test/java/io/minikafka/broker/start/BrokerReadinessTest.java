package io.minikafka.broker.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.metadata.TopicNames;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which partitions keep broker 3 from being in sync. */
final class BrokerReadinessTest {
    private static final List<Integer> NONE = List.of();

    private static PartitionImage partition(List<Integer> adding, List<Integer> isr, int leader) {
        return new PartitionImage(
                List.of(1, 2, 3), adding, NONE, isr, NONE, NONE, leader, 0, 0, -1, PartitionImage.AS_TOPIC);
    }

    private static List<String> behind(String topic, PartitionImage... partitions) {
        TopicImage image = new TopicImage(topic, "id", List.of(partitions), 3, Map.of(), 0);
        return BrokerReadiness.behind(new MetadataImage(Map.of(topic, image), 0), 3);
    }

    @Test
    void onlyItsOwnReplicasCount() {
        assertThat(behind(
                        "orders",
                        partition(NONE, List.of(1, 3), 1),
                        partition(NONE, List.of(1, 2), 1),
                        PartitionImage.create(List.of(1, 2))))
                .containsExactly("orders-1");
    }

    @Test
    void aPartitionWithoutALeaderDoesNotBlockTheStartOfThatLeader() {
        assertThat(behind("orders", partition(NONE, NONE, PartitionImage.NO_LEADER)))
                .isEmpty();
    }

    @Test
    void aMoveOnlyCountsForAnInternalTopic() {
        PartitionImage moving = partition(List.of(3), List.of(1, 2), 1);

        assertThat(behind("orders", moving)).isEmpty();
        assertThat(behind(TopicNames.CONSUMER_OFFSETS, moving)).containsExactly("__consumer_offsets-0");
    }
}
