package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataCommand.CreatePartitions;
import io.minikafka.broker.metadata.MetadataCommand.CreateTopic;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlacementTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    private static MetadataImage cluster(int size) {
        Map<Integer, BrokerImage> brokers = new TreeMap<>();
        IntStream.rangeClosed(1, size)
                .forEach(id -> brokers.put(
                        id, new BrokerImage(id, "folder " + id, 1, "host", 9092, BrokerImage.State.ACTIVE, false)));
        return new MetadataImage(1, Map.of(), brokers, 0, SecurityImage.EMPTY);
    }

    private static MetadataImage withOrders(int brokers, int partitions, int replicationFactor) {
        TopicImage topic = new TopicImage("orders", "id", partitions, replicationFactor, Map.of(), 0);
        return Controller.preview(cluster(brokers), new CreateTopic(topic));
    }

    private static Map<Integer, Long> counts(MetadataImage image, Function<PartitionImage, List<Integer>> brokers) {
        return image.existing("orders").replicas().stream()
                .flatMap(partition -> brokers.apply(partition).stream())
                .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
    }

    @Test
    void leadersAndReplicasAreSpreadOverTheBrokers() {
        MetadataImage three = withOrders(3, 6, -1);
        MetadataImage four = withOrders(4, 8, 2);

        assertThat(counts(three, partition -> List.of(partition.leader()))).isEqualTo(Map.of(1, 2L, 2, 2L, 3, 2L));
        assertThat(counts(three, PartitionImage::replicas)).isEqualTo(Map.of(1, 6L, 2, 6L, 3, 6L));
        assertThat(counts(four, partition -> List.of(partition.leader())))
                .isEqualTo(Map.of(1, 2L, 2, 2L, 3, 2L, 4, 2L));
        assertThat(counts(four, PartitionImage::replicas)).isEqualTo(Map.of(1, 4L, 2, 4L, 3, 4L, 4, 4L));
    }

    @Test
    void anInternalTopicGrowsToItsReplicationFactor() {
        TopicImage offsets = new TopicImage("__consumer_offsets", "id", 1, 4, Map.of(), 0);
        MetadataImage alone = Controller.preview(cluster(1), new CreateTopic(offsets));
        Draft draft = new Draft(new MetadataImage(1, alone.topics(), cluster(5).brokers(), 0, SecurityImage.EMPTY), 0);

        new Reassignments(false, new DamagedReplicas()).advance(Set.of(), draft);

        assertThat(alone.existing(offsets.name()).replicas().get(0).replicas()).hasSize(1);
        assertThat(draft.partition(new TopicPartition(offsets.name(), 0)).replicas())
                .hasSize(4);
    }

    /** Otherwise all records of a new topic would go to one broker until it has as many partitions as the others. */
    @Test
    void aNewTopicIsSpreadAlsoIfABrokerHasLessThanTheOthers() {
        TopicImage others = new TopicImage("others", "other id", 4, 2, Map.of(), 0)
                .withReplicas(Collections.nCopies(4, PartitionImage.create(List.of(2, 3))));
        MetadataImage uneven =
                new MetadataImage(1, Map.of("others", others), cluster(3).brokers(), 0, SecurityImage.EMPTY);

        for (int replicationFactor : List.of(1, 3)) {
            TopicImage topic = new TopicImage("orders", "id", 3, replicationFactor, Map.of(), 0);
            MetadataImage image = Controller.preview(uneven, new CreateTopic(topic));
            assertThat(counts(image, partition -> List.of(partition.leader()))).isEqualTo(Map.of(1, 1L, 2, 1L, 3, 1L));
        }
    }

    @Test
    void thePartitionsOutliveTheLossOfARack() {
        Map<Integer, BrokerImage> brokers = new TreeMap<>();
        List.of("a", "a", "a", "b", "b", "c")
                .forEach(rack -> brokers.put(
                        brokers.size() + 1,
                        new BrokerImage(
                                brokers.size() + 1,
                                "folder",
                                1,
                                "host",
                                9092,
                                rack,
                                MetadataFormat.NEWEST,
                                BrokerImage.State.ACTIVE,
                                false,
                                List.of(),
                                NodeRole.COMBINED)));

        for (int replicationFactor : List.of(2, 3)) {
            TopicImage topic = new TopicImage("orders", "id", 12, replicationFactor, Map.of(), 0);
            MetadataImage image = Controller.preview(
                    new MetadataImage(1, Map.of(), brokers, 0, SecurityImage.EMPTY), new CreateTopic(topic));
            assertThat(image.existing("orders").replicas())
                    .allSatisfy(partition -> assertThat(partition.replicas().stream()
                                    .map(id -> brokers.get(id).rack()))
                            .doesNotHaveDuplicates());
        }
    }

    @Test
    void newPartitionsGetTheBrokersThatTheClientHasChosen() {
        MetadataImage image = withOrders(3, 1, 2);

        MetadataImage grown =
                Controller.preview(image, new CreatePartitions("orders", 3, List.of(List.of(3, 1), List.of(2, 3))));

        assertThat(grown.existing("orders").replicas().subList(1, 3))
                .extracting(PartitionImage::replicas)
                .containsExactly(List.of(3, 1), List.of(2, 3));
        for (List<List<Integer>> wrong : List.of(
                List.of(List.of(1, 2)), // one too few
                List.of(List.of(1, 2), List.of(1)),
                List.of(List.of(1, 2), List.of(1, 9)),
                List.of(List.of(1, 2), List.of(1, 1)),
                List.of(List.of(1, 2), List.<Integer>of()))) {
            assertThatThrownBy(() -> Controller.preview(image, new CreatePartitions("orders", 3, wrong)))
                    .as("%s", wrong)
                    .extracting(refusal -> ((BrokerException) refusal).code())
                    .isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        }
    }

    /** In the old epoch, a broker that has not heard of it yet could join the ISR again, and then delete what it has. */
    @Test
    void aNewLeaderEpochBeginsWhenReplicasLeave() {
        MetadataImage image = withOrders(3, 1, 2);
        PartitionImage before = image.existing("orders").replicas().get(0);
        Draft draft = new Draft(image, 0);

        draft.change(FIRST, change -> change.beginMove(before.replicas().subList(0, 1)));
        draft.change(FIRST, change -> change.endMove(id -> true));

        PartitionImage after = draft.partition(FIRST);
        assertThat(after.replicas()).isEqualTo(before.replicas().subList(0, 1));
        assertThat(after.leader()).isEqualTo(before.leader());
        assertThat(after.leaderEpoch()).isEqualTo(before.leaderEpoch() + 1);
    }
}
