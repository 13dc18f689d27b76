package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokenLink;
import io.minikafka.common.api.LinkReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the reports about the links mean for the cluster. Each node that has the same reports comes to the same results. Pure. */
final class LinkComparison {
    /** Bounds the search, which doubles with each node. */
    private static final int MAX_MISFITS = 8;

    private final MetadataImage image;
    private final Map<Integer, LinkReport> reports = new TreeMap<>();

    private record Link(int from, int to) {}

    LinkComparison(MetadataImage image, List<LinkReport> reports) {
        this.image = image;
        reports.forEach(report -> this.reports.put(report.brokerId, report));
    }

    /**
     * The fewest nodes without which all others reach each other: a minimum vertex cover of the broken links. Among equally few, the
     * controller stays, and then the brokers that lead more. Empty if less than half of the brokers would be left. A node that was held up is
     * suspected first, and then spared, because that explains its failed checks.
     */
    Set<Integer> misfits(int controller) {
        List<Link> broken = new ArrayList<>();
        for (LinkReport report : reports.values()) {
            for (BrokenLink link : report.unreachable) {
                if (counts(report.brokerId, controller) && counts(link.brokerId, controller)) {
                    broken.add(new Link(report.brokerId, link.brokerId));
                }
            }
        }
        if (broken.isEmpty()) {
            return Set.of();
        }
        Map<Integer, Long> led = image.partitions()
                .filter(partition -> partition.replicas().size() > 1)
                .collect(Collectors.groupingBy(PartitionImage::leader, Collectors.counting()));
        return covers(broken, Set.of())
                .min(Comparator.<Set<Integer>>comparingInt(Set::size)
                        .thenComparingLong(
                                cover -> -cover.stream().filter(this::isBusy).count())
                        .thenComparing(cover -> cover.contains(controller))
                        .thenComparingLong(cover -> cover.stream()
                                .mapToLong(id -> led.getOrDefault(id, 0L))
                                .sum())
                        .thenComparing(
                                cover -> cover.stream()
                                        .mapToInt(id -> id)
                                        .sorted()
                                        .toArray(),
                                (one, other) -> Arrays.compare(other, one)))
                .filter(this::leavesHalf)
                .stream()
                .flatMap(Set::stream)
                .filter(id -> !isBusy(id))
                .collect(Collectors.toSet());
    }

    /** A node that is only a standby controller needs no link to a broker. */
    private boolean counts(int id, int controller) {
        BrokerImage node = image.brokers().get(id);
        return node != null && (node.role().hasPartitions() || id == controller) && runs(node);
    }

    private boolean isBusy(int id) {
        return reports.containsKey(id) && reports.get(id).busy;
    }

    private boolean runs(BrokerImage node) {
        return node.state() == BrokerImage.State.ACTIVE || reports.containsKey(node.id());
    }

    private static Stream<Set<Integer>> covers(List<Link> broken, Set<Integer> chosen) {
        Optional<Link> open = broken.stream()
                .filter(link -> !chosen.contains(link.from) && !chosen.contains(link.to))
                .findFirst();
        if (open.isEmpty()) {
            return Stream.of(chosen);
        }
        return Stream.of(open.get().from, open.get().to)
                .filter(id -> chosen.size() < MAX_MISFITS)
                .flatMap(id -> covers(
                        broken, Stream.concat(chosen.stream(), Stream.of(id)).collect(Collectors.toSet())));
    }

    private boolean leavesHalf(Set<Integer> misfits) {
        List<BrokerImage> brokers = image.brokers().values().stream()
                .filter(node -> node.role().hasPartitions())
                .toList();
        long left = brokers.stream()
                .filter(node -> runs(node) && !misfits.contains(node.id()))
                .count();
        return 2 * left >= brokers.size();
    }

    /** The partitions that have a leader, but too few in-sync replicas, or one that cannot copy from the leader. */
    List<TopicPartition> blocked() {
        List<TopicPartition> blocked = new ArrayList<>();
        for (TopicImage own : image.topics().values()) {
            TopicImage topic = image.brokerConfigs().withSharedDefaults(own);
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage partition = topic.replicas().get(i);
                int needed = topic.minInsyncReplicas(
                        partition.replicas().size() - partition.adding().size());
                if (partition.leader() != PartitionImage.NO_LEADER
                        && (partition.isr().size() < needed
                                || partition.isr().stream().anyMatch(id -> cannotCopy(id, partition.leader())))) {
                    blocked.add(new TopicPartition(topic.name(), i));
                }
            }
        }
        return blocked;
    }

    private boolean cannotCopy(int follower, int leader) {
        return follower != leader
                && (reports.containsKey(follower) ? cannotReach(follower, leader) : isSilent(follower));
    }

    private boolean isSilent(int id) {
        return reports.keySet().stream().anyMatch(other -> cannotReach(other, id));
    }

    private boolean cannotReach(int from, int to) {
        return reports.containsKey(from)
                && reports.get(from).unreachable.stream().anyMatch(link -> link.brokerId == to);
    }

    /** The nodes that this one cannot reach, or that cannot reach it. */
    List<Integer> separatedFrom(int id) {
        return image.brokers().keySet().stream()
                .filter(other -> cannotReach(id, other) || cannotReach(other, id))
                .sorted()
                .toList();
    }

    /** Whether a partition has no leader or cannot commit, and this broker has a replica that is not in sync. */
    boolean waitsFor(int id) {
        return image.partitions()
                .anyMatch(partition -> partition.leader() == PartitionImage.NO_LEADER
                        ? partition.replicas().contains(id)
                        : isLeftBehind(partition, id));
    }

    /** The leaders that cannot commit since their followers, such as this broker, have left the ISR. */
    Set<Integer> leadersWaitingFor(int id) {
        return image.partitions()
                .filter(partition -> isLeftBehind(partition, id))
                .map(PartitionImage::leader)
                .collect(Collectors.toSet());
    }

    /** A partition has eligible leaders only while its ISR is too small. */
    private static boolean isLeftBehind(PartitionImage partition, int id) {
        return !partition.elr().isEmpty()
                && partition.replicas().contains(id)
                && !partition.isr().contains(id);
    }

    /** The other brokers that could take over a partition for which this one is in sync. */
    Set<Integer> successorsOf(int id) {
        return image.partitions()
                .filter(partition -> partition.isr().contains(id))
                .flatMap(partition -> Stream.concat(partition.isr().stream(), partition.elr().stream()))
                .filter(other -> other != id && image.isActive(other))
                .collect(Collectors.toSet());
    }

    /**
     * Whether so many voters are known to have no controller that the others cannot have one either, as during an election.
     *
     * @param known empty on a node that is no voter. Then all nodes count that could be one
     */
    boolean isWithoutController(Set<Integer> known) {
        Collection<Integer> voters =
                known.isEmpty() ? image.brokerIds(node -> node.role().mayVote()) : known;
        return 2 * voters.stream().filter(this::mayHaveController).count() <= voters.size();
    }

    /** False only for a node that is known to have no controller either. */
    boolean mayHaveController(int id) {
        return !reports.containsKey(id) || reports.get(id).controller != LinkReports.NO_CONTROLLER;
    }
}
