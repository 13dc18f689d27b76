package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.cluster.controller.ControllerRequest.BrokerGone;
import io.minikafka.broker.cluster.controller.ControllerRequest.ChangeMetadata;
import io.minikafka.broker.cluster.controller.ControllerRequest.Heartbeat;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.api.NodeRole;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DecisionTest {
    private static final int PARTITIONS = 2 * Decision.MAX_PARTITIONS_IN_ENTRY;

    private final Controller controller = new Controller(1000, ElectionConfig.DEFAULT);
    private final MetadataImage image =
            new MetadataImage(7, Map.of("t", topic()), Map.of(1, broker(1), 2, broker(2)), 0, SecurityImage.EMPTY);

    private static TopicImage topic() {
        return topic(PartitionImage.create(List.of(1, 2)));
    }

    private static TopicImage topic(PartitionImage partition) {
        return new TopicImage("t", "WrwUkTc9SXSd0ELmEDmc1A", 1, 2, Map.of(), 0)
                .withReplicas(Collections.nCopies(PARTITIONS, partition));
    }

    private static BrokerImage broker(int id) {
        return new BrokerImage(
                id,
                "folder-" + id,
                1,
                "localhost",
                9092 + id,
                "",
                PreviousRelease.METADATA_FORMAT,
                State.ACTIVE,
                false,
                List.of(),
                NodeRole.COMBINED);
    }

    /** All partitions wait for broker 1, which has started just now. Another controller began to write that. */
    private static MetadataImage afterHalfADecision() {
        PartitionImage waiting = new PartitionImage(
                List.of(1),
                List.of(),
                List.of(),
                List.of(),
                List.of(1),
                List.of(),
                PartitionImage.NO_LEADER,
                4,
                9,
                -1,
                PartitionImage.AS_TOPIC);
        MetadataImage before = new MetadataImage(
                7,
                Map.of("t", topic(waiting)),
                Map.of(1, broker(1).with(State.FENCED), 2, broker(2)),
                0,
                SecurityImage.EMPTY);
        Heartbeat started = new Heartbeat(1, 1, 7, false, Set.of(), Map.of(), Set.of(), AsideReason.NONE);
        List<MetadataEntry> entries = new Controller(1000, ElectionConfig.DEFAULT)
                .decide(before, List.of(started), 0)
                .entries(before.version());
        assertThat(entries).hasSizeGreaterThan(1);
        return entries.get(0).applyTo(before);
    }

    private static List<Integer> leaders(MetadataImage image) {
        return image.existing("t").replicas().stream()
                .map(PartitionImage::leader)
                .distinct()
                .toList();
    }

    private MetadataImage decided(MetadataImage before, List<ControllerRequest> requests) {
        MetadataImage now = before;
        for (MetadataEntry entry : controller.decide(before, requests, 0).entries(before.version())) {
            now = entry.applyTo(now);
        }
        return now;
    }

    @Test
    void noPartitionKeepsADeadLeaderThatHalfADecisionHasElected() {
        MetadataImage after = decided(afterHalfADecision(), List.of(new BrokerGone(1, 1)));

        assertThat(leaders(after)).containsExactly(PartitionImage.NO_LEADER);
    }

    @Test
    void theNextControllerElectsTheLeadersThatHalfADecisionLacks() {
        MetadataImage after = decided(afterHalfADecision(), List.of());

        assertThat(leaders(after)).containsExactly(1);
    }

    private List<MetadataEntry> decide(ControllerRequest request) {
        return controller.decide(image, List.of(request), 0).entries(image.version());
    }

    @Test
    void aBrokerWithManyPartitionsIsFencedWhenItHasLeftTheirIsrs() {
        List<MetadataEntry> entries =
                controller.decide(image, List.of(new BrokerGone(1, 1)), 0).entries(image.version(), 1);

        MetadataImage now = image;
        for (MetadataEntry entry : entries) {
            assertThat(now.brokers().get(1).state()).isEqualTo(State.ACTIVE);
            now = entry.applyTo(now);
        }
        assertThat(entries).hasSizeGreaterThan(1);
        assertThat(now.version()).isEqualTo(image.version() + entries.size());
        assertThat(now.brokers().get(1).state()).isEqualTo(State.FENCED);
        assertThat(now.topics().get("t").replicas())
                .allSatisfy(partition -> assertThat(partition.isr()).containsExactly(2));
    }

    @Test
    void aNewBrokerIsThereBeforeItGetsReplicas() {
        TopicImage topic = new TopicImage("new", "WrwUkTc9SXSd0ELmEDmc1B", 1, 3, Map.of(), 0);
        List<ControllerRequest> requests = List.of(
                TestRegistrations.of(3, "folder-3", "localhost", 9095, "", MetadataFormat.NEWEST, true),
                new ChangeMetadata(new MetadataCommand.CreateTopic(topic), false));

        MetadataImage now = image;
        for (MetadataEntry entry : controller.decide(image, requests, 0).entries(image.version(), 1)) {
            now = entry.applyTo(now);
            for (TopicImage each : now.topics().values()) {
                assertThat(now.brokers().keySet())
                        .containsAll(each.replicas().get(0).replicas());
            }
        }

        assertThat(now.existing("new").replicas().get(0).replicas()).contains(3);
    }

    @Test
    void theEpochOfABrokerIsTheVersionThatRegistersIt() {
        List<MetadataEntry> entries =
                decide(TestRegistrations.of(1, "folder-1", "localhost", 9093, "", MetadataFormat.NEWEST, true));

        MetadataImage now = image;
        for (MetadataEntry entry : entries) {
            now = entry.applyTo(now);
        }

        assertThat(now.brokers().get(1).epoch()).isEqualTo(now.version());
    }

    @Test
    void partitionsThatHaveLostTheirLeaderAreInTheFirstEntry() {
        TopicImage mixed = topic().withReplicas(IntStream.range(0, PARTITIONS)
                .mapToObj(i -> PartitionImage.create(i % 3 == 0 ? List.of(1, 2) : List.of(2, 1)))
                .toList());
        MetadataImage before = new MetadataImage(7, Map.of("t", mixed), image.brokers(), 0, SecurityImage.EMPTY);

        List<MetadataEntry> entries =
                controller.decide(before, List.of(new BrokerGone(1, 1)), 0).entries(before.version(), 1);

        assertThat(entries).hasSizeGreaterThan(1);
        assertThat(leaders(entries.get(0).applyTo(before))).containsExactly(2);
    }
}
