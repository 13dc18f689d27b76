package io.minikafka.cli.topics;

import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.PartitionNumber;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.StartPlace;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Which records {@code topics trim} deletes. */
record TrimPlan(Session session, StartPlace before) {
    /** The offset of the first record of a partition, before and after. */
    record Cut(TopicPartition partition, String topicId, long oldStart, long newStart) {
        DeleteRecords.Partition element() {
            return new DeleteRecords.Partition(partition, newStart, Optional.of(topicId));
        }

        long records() {
            return newStart - oldStart;
        }
    }

    /**
     * Returns the cuts of one topic.
     *
     * @param chosen the partitions to trim; empty for all
     */
    List<Cut> of(String topic, List<Integer> chosen) {
        TopicDescription described = session.topic(topic);
        int count = described.partitions().size();
        chosen.forEach(partition -> PartitionNumber.check(topic, partition, count));
        List<TopicPartition> partitions = IntStream.range(0, count)
                .filter(partition -> chosen.isEmpty() || chosen.contains(partition))
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        Map<TopicPartition, Long> starts = offsets(partitions, ListOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = offsets(partitions, ListOffsets.LATEST);
        Map<TopicPartition, Long> ofTime =
                before.kind() == StartPlace.Kind.TIME ? offsets(partitions, before.number()) : Map.of();
        return partitions.stream()
                .map(partition -> {
                    long start = starts.get(partition);
                    long wanted = switch (before.kind()) {
                        case EARLIEST -> start;
                        case OFFSET -> before.number();
                        case LATEST -> Long.MAX_VALUE;
                        case TIME -> ofTime.get(partition);
                    };
                    return new Cut(
                            partition,
                            described.topicId(),
                            start,
                            Math.min(ends.get(partition), Math.max(start, wanted)));
                })
                .toList();
    }

    /** @param timestamp of a record, or a constant of {@link ListOffsets} */
    private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, long timestamp) {
        List<ListOffsets.Partition> asked = partitions.stream()
                .map(partition -> new ListOffsets.Partition(partition, Optional.empty(), timestamp))
                .toList();
        return session.retrying(() -> ask(asked, timestamp)); // a leader may be changing
    }

    private Map<TopicPartition, Long> ask(List<ListOffsets.Partition> asked, long timestamp) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (ListOffsets.Found found :
                session.call(new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, asked)).partitions) {
            if (found.error.isEmpty()) {
                offsets.put(found.partition, found.offset < 0 ? Long.MAX_VALUE : found.offset); // -1: all are older
            } else if (timestamp == ListOffsets.EARLIEST
                    && found.error.get().exception().code() == ErrorCode.OFFSET_NOT_AVAILABLE) {
                offsets.put(found.partition, 0L); // the bucket cannot be read, but a trim still frees the disk
            } else {
                throw session.failure(found.error.get().exception());
            }
        }
        return offsets;
    }
}
