package io.minikafka.producer;

import io.minikafka.common.PartitionInfo;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Cluster;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The partitions for records that may go anywhere: those that have a leader and are not stalled.
 *
 * <p>Threads: the event loop, except {@link #of}.
 */
final class AvailablePartitions {
    private final Supplier<Cluster> cluster;
    private final Map<String, int[]> restricted = new ConcurrentHashMap<>(); // written by the event loop
    private Set<TopicPartition> stalled = Set.of();

    AvailablePartitions(Supplier<Cluster> cluster) {
        this.cluster = cluster;
    }

    /** In ascending order. Null if all partitions are available, or none. Callers must not change the array. */
    int[] of(String topic) {
        return restricted.get(topic);
    }

    /** The topics of which some partitions get no such records. */
    Set<String> restrictedTopics() {
        return Set.copyOf(restricted.keySet());
    }

    /** The metadata of the topic may have changed. */
    void update(String name) {
        List<PartitionInfo> all =
                cluster.get().topic(name).map(Cluster.Topic::partitions).orElse(List.of());
        int[] led = all.stream()
                .filter(info -> info.leader().isPresent())
                .mapToInt(PartitionInfo::partition)
                .toArray();
        int[] moving = Arrays.stream(led)
                .filter(partition -> !stalled.contains(all.get(partition).topicPartition()))
                .toArray();
        int[] available = moving.length > 0 ? moving : led;
        if (available.length == 0 || available.length == all.size()) {
            restricted.remove(name);
        } else {
            restricted.put(name, available);
        }
    }

    /** These partitions have exceeded {@code partitioner.availability.timeout.ms}, and no others. */
    void setStalled(Set<TopicPartition> now) {
        Set<TopicPartition> before = stalled;
        if (!now.equals(before)) {
            stalled = now;
            Stream.concat(before.stream(), now.stream())
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(this::update);
        }
    }
}
