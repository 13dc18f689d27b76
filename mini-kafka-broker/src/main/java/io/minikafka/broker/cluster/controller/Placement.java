package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses brokers for replicas: those that have the fewest of the topic, and among them those that have the fewest at all. The first
 * replica is preferred as leader, so these are spread, too.
 */
final class Placement {
    static final int FOLLOWS_CLUSTER = -1;

    private static final int MOST_BY_DEFAULT = 3;

    private Placement() {}

    /**
     * Returns the topic with replicas for those partitions that have none yet. Brokers that do not run now get some only if
     * there are too few others.
     *
     * @throws BrokerException {@link ErrorCode#INVALID_REPLICATION_FACTOR} if there are too few brokers; {@link
     *     ErrorCode#INVALID_REPLICA_ASSIGNMENT} if a client has chosen brokers that new partitions cannot have
     */
    static TopicImage place(TopicImage topic, Draft draft) {
        int existing = Optional.ofNullable(draft.topics().get(topic.name()))
                .map(TopicImage::partitionCount)
                .orElse(0);
        topic.replicas().stream()
                .skip(existing)
                .filter(partition -> !partition.replicas().isEmpty())
                .forEach(partition -> requireAllowed(topic, partition.replicas(), draft));
        if (topic.replicas().stream()
                .noneMatch(partition -> partition.replicas().isEmpty())) {
            return topic;
        }
        List<Integer> active = leastUsedFirst(draft);
        List<Integer> staying = draft.brokerIds(Placement::takesReplicas);
        int wanted = replicas(topic, active.size());
        if (wanted > staying.size() || active.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "topic " + topic.name() + " with " + wanted + " replicas; allowed: up to " + staying.size()
                            + ", the number of brokers, of which " + active.size() + " are active");
        }
        Map<Integer, Integer> load = new TreeMap<>(); // of this topic: clients may use it more than all others
        Map<Integer, Integer> preferred = new TreeMap<>();
        topic.replicas().stream()
                .filter(partition -> !partition.replicas().isEmpty())
                .forEach(partition -> {
                    partition.replicas().forEach(replica -> load.merge(replica, 1, Integer::sum));
                    preferred.merge(partition.replicas().get(0), 1, Integer::sum);
                });
        List<PartitionImage> partitions = new ArrayList<>();
        for (PartitionImage partition : topic.replicas()) {
            if (partition.replicas().isEmpty()) {
                List<Integer> chosen = withLeader(fill(List.of(), wanted, active, load, draft), preferred);
                partitions.add(PartitionImage.create(fill(chosen, wanted, staying, load, draft)));
            } else {
                partitions.add(partition);
            }
        }
        return topic.withReplicas(partitions);
    }

    private static void requireAllowed(TopicImage topic, List<Integer> chosen, Draft draft) {
        PartitionImage first = topic.replicas().get(0);
        int count = first.replicas().size() - first.removing().size();
        if (chosen.size() != count
                || !brokers(draft).containsAll(chosen)
                || chosen.stream().noneMatch(draft::isActive)) {
            throw new BrokerException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "replicas " + chosen + " for topic " + topic.name() + "; allowed: " + count + " of the brokers "
                            + brokers(draft) + ", of which " + hosts(draft) + " run, and one must");
        }
    }

    /** The order decides between brokers that have equally much of a topic. */
    private static List<Integer> leastUsedFirst(Draft draft) {
        Map<Integer, Integer> load = load(draft);
        Map<Integer, Integer> preferred = preferred(draft);
        return hosts(draft).stream()
                .sorted(Comparator.<Integer>comparingInt(id -> load.getOrDefault(id, 0))
                        .thenComparingInt(id -> preferred.getOrDefault(id, 0)))
                .toList();
    }

    /** How many replicas a partition of this topic should have. */
    static int replicas(TopicImage topic, int brokers) {
        if (topic.replicationFactor() == FOLLOWS_CLUSTER) {
            return Math.min(MOST_BY_DEFAULT, brokers);
        }
        // The first broker of a cluster creates internal topics before the others are there.
        return topic.isInternal() ? Math.min(topic.replicationFactor(), brokers) : topic.replicationFactor();
    }

    static boolean takesReplicas(BrokerImage broker) {
        return !broker.leaving() && broker.role().hasPartitions();
    }

    /** How many brokers accept replicas, running or not. */
    static int staying(Draft draft) {
        return draft.brokerIds(Placement::takesReplicas).size();
    }

    /** All nodes but those that are only controllers. */
    static List<Integer> brokers(Draft draft) {
        return draft.brokerIds(broker -> broker.role().hasPartitions());
    }

    /** Brokers that may get replicas. */
    static List<Integer> hosts(Draft draft) {
        return draft.brokerIds(broker -> draft.isActive(broker.id()) && takesReplicas(broker));
    }

    /** How many replicas each broker has. */
    static Map<Integer, Integer> load(Draft draft) {
        Map<Integer, Integer> load = new TreeMap<>();
        draft.forEachPartition(
                (id, partition) -> partition.replicas().forEach(replica -> load.merge(replica, 1, Integer::sum)));
        return load;
    }

    /** How many partitions prefer each broker as their leader. */
    static Map<Integer, Integer> preferred(Draft draft) {
        Map<Integer, Integer> preferred = new TreeMap<>();
        draft.forEachPartition(
                (id, partition) -> preferred.merge(partition.replicas().get(0), 1, Integer::sum));
        return preferred;
    }

    /** Puts the broker first that is preferred least, and counts it in {@code preferred}. */
    static List<Integer> withLeader(List<Integer> replicas, Map<Integer, Integer> preferred) {
        int leader = replicas.stream()
                .min(Comparator.comparingInt(id -> preferred.getOrDefault(id, 0)))
                .orElseThrow();
        preferred.merge(leader, 1, Integer::sum);
        return Stream.concat(Stream.of(leader), replicas.stream().filter(id -> id != leader))
                .toList();
    }

    /**
     * Adds brokers to {@code replicas} until there are {@code wanted}, and counts them in {@code load}. Takes brokers of other
     * racks before those that have less to do, so that a partition outlives the loss of a rack.
     */
    static List<Integer> fill(
            List<Integer> replicas, int wanted, List<Integer> brokers, Map<Integer, Integer> load, Draft draft) {
        List<Integer> chosen = new ArrayList<>(replicas);
        while (chosen.size() < wanted) {
            List<String> racks = chosen.stream().map(id -> rack(id, draft)).toList();
            Optional<Integer> next = brokers.stream()
                    .filter(id -> !chosen.contains(id))
                    .min(Comparator.<Integer>comparingInt(id -> Collections.frequency(racks, rack(id, draft)))
                            .thenComparingInt(id -> load.getOrDefault(id, 0)));
            if (next.isEmpty()) {
                break;
            }
            chosen.add(next.get());
            load.merge(next.get(), 1, Integer::sum);
        }
        return chosen;
    }

    private static String rack(int broker, Draft draft) {
        return draft.brokers().get(broker).rack();
    }
}
