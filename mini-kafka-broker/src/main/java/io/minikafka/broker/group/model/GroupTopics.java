package io.minikafka.broker.group.model;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The topics that exist at one moment. Immutable. */
public interface GroupTopics {
    GroupTopics NONE = new GroupTopics() {
        @Override
        public Optional<GroupTopic> topic(String name) {
            return Optional.empty();
        }

        @Override
        public Set<String> names() {
            return Set.of();
        }
    };

    /** Empty if there is no such topic. */
    Optional<GroupTopic> topic(String name);

    /** All topics, internal ones included. */
    Set<String> names();

    /**
     * The topics whose whole name matches a regular expression; never internal ones. On any thread.
     *
     * @throws BrokerException INVALID_REGULAR_EXPRESSION
     */
    default SortedSet<String> matching(String regex) {
        SortedSet<String> matching = new TreeSet<>();
        MatchedTopics.addMatching(regex, names(), matching);
        return Collections.unmodifiableSortedSet(matching);
    }

    /** The topic of a partition that exists. */
    default Optional<GroupTopic> topicOf(TopicPartition partition) {
        return topic(partition.topic())
                .filter(topic -> partition.partition() >= 0 && partition.partition() < topic.partitionCount());
    }

    /** The partitions of a topic, in their order; none if it does not exist. */
    default Stream<TopicPartition> partitionsOf(String name) {
        int count = topic(name).map(GroupTopic::partitionCount).orElse(0);
        return IntStream.range(0, count).mapToObj(partition -> new TopicPartition(name, partition));
    }
}
