package io.minikafka.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.storage.FolderFeature;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.config.Key;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MetadataFeaturesTest {
    /** Those of commit 7656b216. This list never grows. */
    private static final Set<String> CONFIGS_OF_FORMAT_1 = Set.of("""
            max.message.bytes compression.type compression.gzip.level compression.lz4.level compression.zstd.level
            message.timestamp.type message.timestamp.before.max.ms message.timestamp.after.max.ms segment.bytes segment.ms
            index.interval.bytes segment.index.bytes cleanup.policy retention.ms retention.bytes delete.retention.ms
            min.cleanable.dirty.ratio min.compaction.lag.ms max.compaction.lag.ms flush.policy flush.ms flush.messages
            """.split("\\s+"));

    private static TopicImage topic(Map<String, String> configs) {
        return new TopicImage("orders", "id", 1, 1, configs, 0);
    }

    @Test
    void eachNewerTopicConfigHasAFeature() {
        Map<String, String> defaults = TopicConfig.defaults(Map.of());

        for (Key<?> key : TopicConfig.KEYS) {
            assertThat(MetadataFeatures.of(Map.of(key.name(), defaults.get(key.name())))
                            .isEmpty())
                    .as("whether format 1 has %s", key.name())
                    .isEqualTo(CONFIGS_OF_FORMAT_1.contains(key.name()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, '', NEWER_TOPIC_CONFIGS",
        "cleanup.policy, ' , ', NEWER_TOPIC_CONFIGS",
        "max.message.bytes, 127, KAFKA_TOPIC_CONFIGS",
        "segment.index.bytes, ' 1023', KAFKA_TOPIC_CONFIGS",
        "retention.bytes, -2, KAFKA_TOPIC_CONFIGS",
        "remote.storage.enable, false, KAFKA_TOPIC_CONFIGS",
        "flush.ms, 0, IMMEDIATE_FLUSH",
        "flush.ms, ' +00', IMMEDIATE_FLUSH"
    })
    void aValueThatOlderVersionsRefuseHasAFeature(String name, String value, FolderFeature feature) {
        MetadataEntry entry = new MetadataEntry(0, List.of(new MetadataChange.PutTopic(topic(Map.of(name, value)))));

        assertThat(MetadataFeatures.of(entry)).containsExactly(feature);
        assertThat(MetadataFeatures.of(entry.applyTo(MetadataImage.EMPTY))).containsExactly(feature);
    }

    @Test
    void settingsOfBrokersHaveAFeature() {
        MetadataEntry entry =
                new MetadataEntry(0, List.of(new MetadataChange.PutBrokerConfigs(1, Map.of("log.roll.ms", "5"))));

        assertThat(MetadataFeatures.of(entry)).containsExactly(FolderFeature.BROKER_CONFIGS);
        assertThat(MetadataFeatures.of(entry.applyTo(MetadataImage.EMPTY)))
                .containsExactly(FolderFeature.BROKER_CONFIGS);
    }

    /** Commit 26a612fe gave such a folder format 1 again. */
    @Test
    void aSingleBrokerThatHasLeftAClusterIsFoundOut() {
        TopicImage left = topic(Map.of()).withReplicas(List.of(PartitionImage.create(List.of(1))));

        assertThat(MetadataFeatures.of(MetadataImage.EMPTY.with(left))).containsExactly(FolderFeature.CLUSTER);
    }

    @Test
    void aClusterRefusesNewerConfigsUntilAllBrokersKnowThem() {
        Map<Integer, BrokerImage> older = Map.of(
                2,
                new BrokerImage(
                        2,
                        "folder",
                        1,
                        "host",
                        9092,
                        "",
                        MetadataFormat.USERS_WITH_ACLS,
                        BrokerImage.State.ACTIVE,
                        false));
        Map<String, String> immediate = Map.of("flush.ms", "0");
        MetadataCommand known = new MetadataCommand.AlterConfigs("orders", Map.of("flush.ms", "10"), Set.of());

        for (MetadataCommand command : List.of(
                new MetadataCommand.CreateTopic(topic(immediate)),
                new MetadataCommand.CreateTopic(
                        new TopicImage(TopicNames.SCHEMAS, TopicNames.SCHEMAS_ID, 1, 1, Map.of(), 0)),
                new MetadataCommand.CreateTopic(topic(Map.of("confluent.value.schema.validation", "true"))),
                new MetadataCommand.CreateTopic(topic(Map.of("local.retention.ms", "-2"))),
                new MetadataCommand.AlterBrokerConfigs(BrokerConfigs.ALL, Map.of("log.roll.ms", "5"), Set.of()),
                new MetadataCommand.AlterConfigs("orders", immediate, Set.of()))) {
            assertThatThrownBy(() -> MetadataFormat.requireAll(older, command))
                    .hasMessageContaining("the brokers [2] have to be upgraded");
        }
        assertThat(MetadataFormat.requireAll(older, known)).isSameAs(known);
    }

    @Test
    void acceptedGrownTopicsNeedNewerFormats() {
        MetadataCommand command =
                new MetadataCommand.AlterGroupConfigs("app", Map.of(GroupConfigs.ACCEPTED_GROWN_TOPICS, "*"), Set.of());

        assertThat(command.format()).isEqualTo(MetadataFormat.GROWN_TOPICS);
        assertThat(MetadataFeatures.of(command.applyTo(MetadataImage.EMPTY))).contains(FolderFeature.GROWN_TOPICS);
    }

    @Test
    void tieredStorageNeedsTheFormatsOfTheBucket() {
        Map<String, String> tiered =
                Map.of("remote.storage.enable", " TRUE", "confluent.key.schema.validation", "true");
        Map<String, String> defaults = Map.of("log.local.retention.ms", "5");

        for (MetadataCommand command : List.of(
                new MetadataCommand.CreateTopic(new TopicImage("clicks", "other", 1, 1, tiered, 0)),
                new MetadataCommand.AlterConfigs("orders", tiered, Set.of()),
                new MetadataCommand.AlterBrokerConfigs(1, Map.of("log.local.retention.bytes", "5"), Set.of()),
                new MetadataCommand.AlterBrokerConfigs(BrokerConfigs.ALL, defaults, Set.of()))) {
            assertThat(command.format()).isEqualTo(MetadataFormat.BUCKET);
            assertThat(MetadataFeatures.of(command.applyTo(MetadataImage.EMPTY.with(topic(Map.of())))))
                    .contains(FolderFeature.BUCKET);
        }
        assertThat(MetadataFeatures.of(new MetadataEntry(0, List.of(new MetadataChange.PutBrokerConfigs(1, defaults)))))
                .contains(FolderFeature.BUCKET);
    }
}
