package io.minikafka.broker.cluster.controller;

import static io.minikafka.broker.metadata.GroupConfigs.ACCEPTED_GROWN_TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataFormat;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.StandaloneImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A streams group's acceptance of a grown topic ends with that topic. */
final class AcceptedTopicsTest {
    private static final MetadataCommand DELETE = new MetadataCommand.DeleteTopic("orders");
    private static final BrokerImage BROKER = new BrokerImage(
            1,
            "folder",
            5,
            "host",
            9092,
            "",
            MetadataFormat.NEWEST,
            BrokerImage.State.ACTIVE,
            false,
            List.of(),
            NodeRole.COMBINED);

    private MetadataImage image = new MetadataImage(9, Map.of(), Map.of(1, BROKER), 0, SecurityImage.EMPTY);

    @Test
    void onlyTheEntriesOfTheDeletedTopicAreRemoved() {
        apply(
                create("first"),
                accept("shop", "orders:6, old-orders:6 , orders:08,orders2:3"),
                accept("audit", " orders:6"));

        apply(DELETE);

        assertThat(image.groupConfigs().byGroup())
                .isEqualTo(Map.of("shop", Map.of(ACCEPTED_GROWN_TOPICS, "old-orders:6 ,orders2:3")));
    }

    @Test
    void theOrderWithinOneDecisionCounts() {
        apply(create("first"));

        apply(accept("early", "orders:6"), DELETE, create("second"), accept("late", "orders:6"));

        assertThat(image.groupConfigs().byGroup()).containsOnlyKeys("late");
    }

    @Test
    void theTopicRemainsUntilAllLongListsAreStored() {
        String list = "other:2,".repeat(2_000) + "orders:6";
        apply(create("first"));
        apply(IntStream.range(0, 300).mapToObj(i -> accept("group" + i, list)).toArray(MetadataCommand[]::new));

        List<MetadataEntry> entries = decide(DELETE);

        assertThat(entries).as("more than 4 MiB").hasSizeGreaterThan(1);
        for (MetadataEntry entry : entries) {
            assertThat(image.topic("orders")).isPresent();
            image = entry.applyTo(image);
        }
        assertThat(image.topics()).isEmpty();
        assertThat(image.groupConfigs().toString()).doesNotContain("orders");
    }

    @Test
    void aRestoreKeepsItOnlyWithTheTopic() {
        apply(create("first"), accept("shop", "orders:6"));
        MetadataImage saved = StandaloneImage.toSave(image);

        MetadataImage with = StandaloneImage.restored(saved, 1, Map.of(new TopicPartition("orders", 0), 0), 0);
        MetadataImage without = StandaloneImage.restored(saved, 1, Map.of(), 0);

        assertThat(with.groupConfigs().of("shop")).containsEntry(ACCEPTED_GROWN_TOPICS, "orders:6");
        assertThat(without.groupConfigs().of("shop")).isEmpty();
    }

    private static MetadataCommand create(String topicId) {
        return new MetadataCommand.CreateTopic(new TopicImage("orders", topicId, 1, 1, Map.of(), 0));
    }

    private static MetadataCommand accept(String group, String list) {
        return new MetadataCommand.AlterGroupConfigs(group, Map.of(ACCEPTED_GROWN_TOPICS, list), Set.of());
    }

    private void apply(MetadataCommand... commands) {
        decide(commands).forEach(entry -> image = entry.applyTo(image));
    }

    private List<MetadataEntry> decide(MetadataCommand... commands) {
        List<ControllerRequest> requests = Stream.of(commands)
                .<ControllerRequest>map(command -> new ControllerRequest.ChangeMetadata(command, false))
                .toList();
        Decision decision = new Controller(1000, ElectionConfig.DEFAULT).decide(image, requests, 0);
        assertThat(decision.answers()).allMatch(answer -> answer.refusal().isEmpty());
        return decision.entries(image.version());
    }
}
