package io.minikafka.broker.group.offsets;

import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds {@link CommittedOffset#firstPartitions} for the commits of one request. A new offset inherits it from the others of its topic,
 * so that it stays known when those are deleted. On the coordinator's owner only.
 */
final class FirstPartitions {
    private final GroupOffsets offsets;
    private final GroupTopics topics;
    private Map<String, Integer> byTopicId; // null until a partition of a grown topic gets its first commit

    FirstPartitions(GroupOffsets offsets, GroupTopics topics) {
        this.offsets = offsets;
        this.topics = topics;
    }

    int of(TopicPartition partition) {
        GroupTopic topic = topics.topicOf(partition).orElseThrow();
        return topic.hasGrown()
                ? offsets.of(partition).map(CommittedOffset::firstPartitions).orElseGet(() -> inherited(topic))
                : 0;
    }

    private int inherited(GroupTopic topic) {
        if (byTopicId == null) {
            byTopicId = new HashMap<>();
            Stream.concat(
                            offsets.all().stream().flatMap(partition -> offsets.of(partition).stream()),
                            offsets.pending().values().stream().flatMap(open -> open.offsets().values().stream()))
                    .forEach(commit -> byTopicId.merge(commit.topicId(), commit.firstPartitions(), Math::min));
        }
        return byTopicId.getOrDefault(topic.id(), topic.partitionCount());
    }
}
