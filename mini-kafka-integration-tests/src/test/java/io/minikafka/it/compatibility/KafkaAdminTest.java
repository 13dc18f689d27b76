package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What tools ask through {@link Admin}. */
@ExtendWith(SharedBroker.class)
@Timeout(60)
@Tag("quick")
final class KafkaAdminTest {
    private final KafkaClients clients;
    private final Admin admin;

    KafkaAdminTest(KafkaClients clients) {
        this.clients = clients;
        this.admin = clients.admin();
    }

    @AfterEach
    void close() {
        admin.close();
    }

    @Test
    void topicsAreCreatedGrownAndDeleted() throws Exception {
        String name = KafkaClients.unique("topic");
        NewTopic topic = new NewTopic(name, 2, (short) 1).configs(Map.of("retention.ms", "5000"));

        admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                .all()
                .get();
        assertThat(admin.listTopics().names().get()).doesNotContain(name);

        CreateTopicsResult created = admin.createTopics(List.of(topic));
        assertThat(created.numPartitions(name).get()).isEqualTo(2);
        assertThat(created.replicationFactor(name).get()).isEqualTo(1);
        assertThat(created.config(name).get().get("retention.ms").value()).isEqualTo("5000");
        clients.awaitChangesInApacheKafka();
        assertThat(admin.listTopics().names().get()).contains(name);

        admin.createPartitions(Map.of(name, NewPartitions.increaseTo(5))).all().get();
        clients.awaitChangesInApacheKafka();
        TopicDescription described = describe(name);
        assertThat(described.partitions()).hasSize(5).allSatisfy(partition -> {
            assertThat(partition.leader().id()).isEqualTo(1);
            assertThat(partition.isr()).hasSize(1);
        });
        assertThat(described.topicId()).isEqualTo(created.topicId(name).get());

        admin.deleteTopics(List.of(name)).all().get();
        clients.awaitChangesInApacheKafka();
        assertFails(admin.describeTopics(List.of(name)).allTopicNames(), UnknownTopicOrPartitionException.class);
    }

    private TopicDescription describe(String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
    }

    private static void assertFails(KafkaFuture<?> future, Class<? extends Throwable> cause) {
        assertThatThrownBy(future::get).hasCauseInstanceOf(cause);
    }

    @Test
    void wrongTopicsAreRefusedWithKafkasErrors() throws Exception {
        String exists = clients.topic("exists", 2);

        assertFails(create(new NewTopic(exists, 1, (short) 1)), TopicExistsException.class);
        assertFails(create(new NewTopic("a b", 1, (short) 1)), InvalidTopicException.class);
        assertFails(create(new NewTopic("none", 0, (short) 1)), InvalidPartitionsException.class);
        assertFails(
                create(new NewTopic("bad", 1, (short) 1).configs(Map.of("no.such.config", "1"))),
                InvalidConfigurationException.class);
        assertFails(
                admin.createPartitions(Map.of(exists, NewPartitions.increaseTo(1)))
                        .all(),
                InvalidPartitionsException.class);
        assertFails(admin.deleteTopics(List.of("none")).all(), UnknownTopicOrPartitionException.class);
    }

    private KafkaFuture<Void> create(NewTopic topic) {
        return admin.createTopics(List.of(topic)).all();
    }

    @Test
    void configsAreDescribedAndAltered() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, clients.topic("configs", 1));

        alter(topic, new ConfigEntry("retention.ms", "7000"), OpType.SET);
        alter(topic, new ConfigEntry("cleanup.policy", "compact"), OpType.APPEND);
        assertThat(config(topic, "retention.ms"))
                .returns("7000", ConfigEntry::value)
                .returns(ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigEntry::source);
        assertThat(config(topic, "cleanup.policy").value()).isEqualTo("delete,compact");

        alter(topic, new ConfigEntry("retention.ms", ""), OpType.DELETE);
        assertThat(config(topic, "retention.ms"))
                .returns("604800000", ConfigEntry::value)
                .returns(true, ConfigEntry::isDefault);
        assertThatThrownBy(() -> alter(topic, new ConfigEntry("retention.ms", "soon"), OpType.SET))
                .hasCauseInstanceOf(InvalidConfigurationException.class);

        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        assertThat(config(broker, "num.partitions").value()).isEqualTo("1");
        assertThat(config(broker, "num.partitions").isReadOnly()).isTrue();
    }

    private void alter(ConfigResource resource, ConfigEntry entry, OpType operation) throws Exception {
        admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(entry, operation))))
                .all()
                .get();
        clients.awaitChangesInApacheKafka();
    }

    private ConfigEntry config(ConfigResource resource, String name) throws Exception {
        Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
        return config.get(name);
    }

    @Test
    void offsetsAreListedAndRecordsDeleted() throws Exception {
        String topic = clients.topic("offsets", 1);
        clients.write(topic, 1, 10);
        TopicPartition partition = new TopicPartition(topic, 0);

        ListOffsetsResultInfo newest = offset(partition, OffsetSpec.maxTimestamp());
        assertThat(offset(partition, OffsetSpec.forTimestamp(newest.timestamp()))
                        .offset())
                .isEqualTo(newest.offset());
        assertThat(newest.leaderEpoch()).isEqualTo(Optional.of(0));

        assertThat(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(4)))
                        .lowWatermarks()
                        .get(partition)
                        .get()
                        .lowWatermark())
                .isEqualTo(4);

        assertThat(offset(partition, OffsetSpec.earliest()).offset()).isEqualTo(4);
        assertThat(offset(partition, OffsetSpec.earliestLocal()).offset()).isEqualTo(4);
        assertThat(offset(partition, OffsetSpec.latest()).offset()).isEqualTo(10);
        assertThat(offset(partition, OffsetSpec.latestTiered()).offset()).isEqualTo(-1);
    }

    private ListOffsetsResultInfo offset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec)).all().get().get(partition);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void groupsAreDescribedTheirOffsetsMovedAndTheyAreDeleted(String protocol) throws Exception {
        String topic = clients.topic("groups", 2);
        clients.write(topic, 1, 10);
        String group = KafkaClients.unique("group");
        TopicPartition partition = new TopicPartition(topic, 0);

        try (KafkaConsumer<String, String> consumer =
                clients.consumer("group.id=" + group, "client.id=reader", "group.protocol=" + protocol)) {
            consumer.subscribe(List.of(topic));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(2)));

            ConsumerGroupDescription described = describeGroup(group);
            assertThat(described.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(described.type()).isEqualTo(GroupType.parse(protocol));
            assertThat(described.partitionAssignor()).isEqualTo(protocol.equals("classic") ? "range" : "uniform");
            assertThat(described.members()).singleElement().satisfies(member -> {
                assertThat(member.clientId()).isEqualTo("reader");
                assertThat(member.host()).isEqualTo("/127.0.0.1");
                assertThat(member.assignment().topicPartitions()).hasSize(2);
            });
            assertFails(admin.deleteConsumerGroups(List.of(group)).all(), GroupNotEmptyException.class);
        }

        assertThat(describeGroup(group).groupState()).isEqualTo(GroupState.EMPTY);
        assertThat(admin.listGroups().all().get())
                .filteredOn(GroupListing::groupId, group)
                .singleElement()
                .matches(listed -> listed.type().equals(Optional.of(GroupType.parse(protocol))));
        admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(1, "back")))
                .all()
                .get();
        assertThat(offsets(group)).containsEntry(partition, new OffsetAndMetadata(1, "back"));
        admin.deleteConsumerGroupOffsets(group, Set.of(partition)).all().get();
        assertThat(offsets(group)).doesNotContainKey(partition);
        admin.deleteConsumerGroups(List.of(group)).all().get();
        assertFails(admin.describeConsumerGroups(List.of(group)).all(), GroupIdNotFoundException.class);
    }

    private ConsumerGroupDescription describeGroup(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata(group)
                .get();
    }

    @Test
    void theClusterAndItsFoldersAreDescribed() throws Exception {
        String topic = clients.topic("folders", 1);
        clients.write(topic, 1, 10);

        assertThat(admin.describeCluster().clusterId().get()).hasSize(22);
        assertThat(admin.describeCluster().controller().get().id()).isEqualTo(1);
        assertThat(admin.describeCluster().nodes().get())
                .singleElement()
                .matches(node -> (node.host() + ":" + node.port()).equals(clients.address()));
        assertThat(admin.describeLogDirs(List.of(1))
                        .allDescriptions()
                        .get()
                        .get(1)
                        .values())
                .singleElement()
                .satisfies(folder -> {
                    assertThat(folder.totalBytes().orElseThrow()).isPositive();
                    assertThat(folder.replicaInfos()
                                    .get(new TopicPartition(topic, 0))
                                    .size())
                            .isPositive();
                });
        assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
        assertThat(admin.describeFeatures().featureMetadata().get()).isNotNull();
    }

    @Test
    void aTopicMayAskForTheBrokersDefaults() throws Exception {
        String name = KafkaClients.unique("defaults");

        create(new NewTopic(name, Optional.empty(), Optional.empty())).get();
        clients.awaitChangesInApacheKafka();

        assertThat(describe(name).partitions()).hasSize(1);
    }
}
