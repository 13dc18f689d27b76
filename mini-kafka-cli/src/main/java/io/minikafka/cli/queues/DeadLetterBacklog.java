package io.minikafka.cli.queues;

import io.minikafka.cli.connection.Session;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.OffsetFetch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The records of a queue's dead-letter topic that no redrive of it has passed. If several queues share the topic, those of the others
 * count too.
 */
record DeadLetterBacklog(String topic, long records) {
    /** Empty if the queue has no such topic, or the user may not see it. */
    static Optional<DeadLetterBacklog> of(Session session, String groupId) {
        return session.getIfAllowed(session.admin().describeGroupConfigs(groupId))
                .map(configs -> QueueQuery.value(configs, QueueQuery.DEAD_LETTER_TOPIC))
                .filter(topic -> !topic.isEmpty())
                .flatMap(topic -> session.get(
                        session.admin().describeTopic(topic).handle((found, failure) -> Optional.ofNullable(found))))
                .map(topic -> {
                    List<TopicPartition> partitions = topic.partitions().stream()
                            .map(one -> new TopicPartition(topic.name(), one.partition()))
                            .toList();
                    return new DeadLetterBacklog(topic.name(), count(session, groupId, partitions));
                });
    }

    private static long count(Session session, String groupId, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> from = offsets(session, partitions, ListOffsets.EARLIEST);
        OffsetFetch.Request redriven = new OffsetFetch.Request(QueuesRedrive.idOf(groupId), Optional.of(partitions));
        session.getIfAllowed(session.calling(redriven))
                .ifPresent(
                        result -> result.partitions.forEach(one -> from.merge(one.partition, one.offset, Math::max)));
        return offsets(session, partitions, ListOffsets.LATEST).entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - from.get(end.getKey())))
                .sum();
    }

    private static Map<TopicPartition, Long> offsets(Session session, List<TopicPartition> partitions, long timestamp) {
        List<ListOffsets.Partition> asked = partitions.stream()
                .map(one -> new ListOffsets.Partition(one, Optional.empty(), timestamp))
                .toList();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        session.call(new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, asked))
                .partitions
                .forEach(found -> offsets.put(found.partition, found.offset));
        return offsets;
    }
}
