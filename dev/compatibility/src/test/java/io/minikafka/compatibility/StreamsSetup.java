package io.minikafka.compatibility;

import io.minikafka.it.compatibility.KafkaClients;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Prepares and observes the topics and streams groups of one broker. */
record StreamsSetup(KafkaClients clients, Admin admin, WireQuestions wire) {
    static ConditionFactory await() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .atMost(Duration.ofSeconds(90));
    }

    /** Lets the members send heartbeats until the condition holds. */
    static void heartbeatUntil(Callable<Boolean> condition, StreamsMember... members) {
        await().until(() -> {
            for (StreamsMember member : members) {
                member.heartbeat().maybeThrow();
            }
            return condition.call();
        });
    }

    StreamsMember member(String group, String id, Subtopology... topology) {
        return new StreamsMember(wire, group, id, topology);
    }

    /** Returns a new member that has reported its first tasks. */
    StreamsMember working(String group, String id, Subtopology... topology) throws IOException {
        StreamsMember member = member(group, id, topology);
        heartbeatUntil(() -> !member.active().isEmpty(), member);
        member.heartbeat().maybeThrow();
        return member;
    }

    /** Returns when the group coordinator knows the topic. */
    void createTopic(String name, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                .all()
                .get();
        String probe = "probe-" + name;
        offsets(probe); // Apache Kafka starts its coordinator when a client first looks for it
        working(probe, "a", StreamsMember.reading("0", name)).leave();
    }

    /** Returns when the broker shows the value. */
    void configure(String group, String name, String value) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        await().until(() -> value.equals(configs(resource).get(name).value()));
    }

    Config configs(ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource)).all().get().get(resource);
    }

    StreamsGroupDescription describe(String group) throws Exception {
        return admin.describeStreamsGroups(List.of(group)).all().get().get(group);
    }

    List<String> subtopologies(String group) throws Exception {
        return describe(group).subtopologies().stream()
                .map(part -> part.subtopologyId() + " reads " + new TreeSet<>(part.sourceTopics())
                        + shown(part.repartitionSourceTopics()) + ", writes "
                        + new TreeSet<>(part.repartitionSinkTopics()) + shown(part.stateChangelogTopics()))
                .sorted()
                .toList();
    }

    private static Map<String, String> shown(Map<String, StreamsGroupSubtopologyDescription.TopicInfo> topics) {
        Map<String, String> shown = new TreeMap<>();
        topics.forEach((name, topic) -> shown.put(
                name, topic.partitions() + "x" + topic.replicationFactor() + new TreeMap<>(topic.topicConfigs())));
        return shown;
    }

    /** The partition count and the configs of each topic that is named after the group. */
    Map<String, String> internalTopics(String group) throws Exception {
        List<String> names = admin.listTopics().names().get().stream()
                .filter(name -> name.startsWith(group + "-"))
                .toList();
        Map<String, String> topics = new TreeMap<>();
        for (TopicDescription topic :
                admin.describeTopics(names).allTopicNames().get().values()) {
            List<String> own = configs(new ConfigResource(ConfigResource.Type.TOPIC, topic.name())).entries().stream()
                    .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .map(entry -> entry.name() + "=" + entry.value())
                    .sorted()
                    .toList();
            topics.put(topic.name(), topic.partitions().size() + " " + own);
        }
        return topics;
    }

    Map<String, Long> offsets(String group) throws Exception {
        Map<String, Long> offsets = new TreeMap<>();
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, offset) -> offsets.put(partition.toString(), offset.offset()));
        return offsets;
    }

    /** Commits offset 1. */
    Errors commit(String group, String member, int epoch, TopicPartition partition) throws IOException {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition.partition())
                                .setCommittedOffset(1)))));
        return error(OffsetCommitRequest.Builder.forTopicNames(request).build((short) 9));
    }

    /** Sends a request that has a single result. */
    Errors error(AbstractRequest request) throws IOException {
        return wire.send(request).errorCounts().keySet().iterator().next();
    }
}
