package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Questions about topics and groups. The error of an element fails the question. */
record Lookups(QueueCalls calls) {

    static boolean is(Optional<RpcError> error, ErrorCode code) {
        return error.isPresent() && error.get().code == code;
    }

    /** Empty if there is no share group with this id. */
    Optional<DescribeQueues.Group> findQueue(String groupId) {
        DescribeQueues.Group queue = describe(groupId);
        if (is(queue.error, ErrorCode.GROUP_ID_NOT_FOUND)) {
            return Optional.empty();
        }
        RpcError.throwIf(queue.error);
        return Optional.of(queue);
    }

    DescribeQueues.Group queue(String groupId) {
        DescribeQueues.Group queue = describe(groupId);
        RpcError.throwIf(queue.error);
        return queue;
    }

    private DescribeQueues.Group describe(String groupId) {
        return calls.call(new DescribeQueues.Request(List.of(groupId))).groups.get(0);
    }

    /** Whether the queue has read the topic, or has a worker that subscribes to it. */
    static boolean reads(DescribeQueues.Group queue, String topic) {
        return queue.partitions.stream().anyMatch(one -> one.partition.topic().equals(topic))
                || queue.members.stream().anyMatch(member -> member.subscribedTopics.contains(topic));
    }

    Optional<Metadata.Topic> findTopic(String name) {
        Metadata.Topic topic = topics(List.of(name)).get(0);
        if (is(topic.error, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                || is(topic.error, ErrorCode.INVALID_TOPIC_EXCEPTION)) {
            return Optional.empty();
        }
        RpcError.throwIf(topic.error);
        return Optional.of(topic);
    }

    Metadata.Topic topic(String name) {
        return findTopic(name)
                .orElseThrow(
                        () -> new BrokerException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "there is no topic " + name));
    }

    /** The elements may have errors. */
    List<Metadata.Topic> topics(List<String> names) {
        return calls.call(new Metadata.Request(Optional.of(names), false)).topics;
    }

    static List<TopicPartition> partitions(Metadata.Topic topic) {
        return topic.partitions.stream()
                .map(one -> new TopicPartition(topic.name, one.partition))
                .sorted()
                .toList();
    }

    List<DescribeConfigs.Entry> groupConfigs(String groupId) {
        DescribeConfigs.Topic group = groupConfigs(List.of(groupId)).get(0);
        RpcError.throwIf(group.error);
        return group.configs;
    }

    /** The elements may have errors. */
    List<DescribeConfigs.Topic> groupConfigs(List<String> ids) {
        return calls.call(new DescribeConfigs.Request(List.of(), false, DescribeConfigs.View.SETTINGS, ids)).groups;
    }

    List<DescribeConfigs.Entry> topicConfigs(String topic) {
        DescribeConfigs.Topic described = calls.call(new DescribeConfigs.Request(List.of(topic), false))
                .topics
                .get(0);
        RpcError.throwIf(described.error);
        return described.configs;
    }

    /** The groups that must finish a record of the topic before it is deleted. */
    List<String> consumedBy(String topic) {
        return SettingText.elements(value(topicConfigs(topic), QueueDefaults.CONSUMED_BY));
    }

    /** Empty text if there is no such config. */
    static String value(List<DescribeConfigs.Entry> configs, String name) {
        return configs.stream()
                .filter(config -> config.name.equals(name))
                .map(config -> config.value)
                .findFirst()
                .orElse("");
    }

    /** Where the committed records of partitions begin or end. The elements may have errors. */
    Map<TopicPartition, ListOffsets.Found> offsets(List<TopicPartition> partitions, long timestamp) {
        return offsets(partitions, timestamp, IsolationLevel.READ_COMMITTED);
    }

    Map<TopicPartition, ListOffsets.Found> offsets(
            List<TopicPartition> partitions, long timestamp, IsolationLevel isolation) {
        List<ListOffsets.Partition> asked = partitions.stream()
                .map(one -> new ListOffsets.Partition(one, Optional.empty(), timestamp))
                .toList();
        Map<TopicPartition, ListOffsets.Found> offsets = new HashMap<>();
        calls.call(new ListOffsets.Request(isolation, asked))
                .partitions
                .forEach(found -> offsets.put(found.partition, found));
        return offsets;
    }
}
