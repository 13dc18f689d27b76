package io.minikafka.broker.start;

import io.minikafka.broker.cluster.ClusterMode;
import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.health.Watchdog;
import io.minikafka.broker.http.Readiness;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.storage.DiskWatch;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The broker is ready if the groups are loaded, every partition accepts appends, no read or write hangs, the {@link Watchdog} has found no problem,
 * and, in a cluster, the controller counts on this broker. Until the logs are recovered, the {@link StartGate} responds.
 *
 * @param cluster null for a single broker
 */
public record BrokerReadiness(
        GroupCoordinator groups,
        TopicRegistry topics,
        Watchdog watchdog,
        DiskWatch disk,
        ClusterMode cluster,
        int brokerId,
        Supplier<MetadataImage> metadata)
        implements Readiness {
    private static final int NAMED = 10;

    @Override
    public List<String> problems() {
        return withLocalProblems(cluster == null ? List.of() : cluster.problems());
    }

    @Override
    public List<String> problemsIgnoringController() {
        return withLocalProblems(cluster == null ? List.of() : cluster.stateProblems());
    }

    private List<String> withLocalProblems(List<String> ofCluster) {
        List<String> problems = new ArrayList<>();
        if (disk.mayBlockLoops()) { // a hanging fsync alone stops no request
            disk.hang().ifPresent(hang -> problems.add("the disk hangs, see the broker's log"));
        }
        problems.addAll(watchdog.problems());
        problems.addAll(ofCluster);
        if (!groups.isReady()) {
            problems.add("the groups are not loaded");
        }
        outOfService(topics).ifPresent(problems::add);
        problem(topics, partition -> partition.isRefusingAppends() && !waitsForWorkers(partition), "refusing appends")
                .ifPresent(problems::add);
        return problems;
    }

    /** Workers free the disk by finishing records, so a load balancer must go on sending them here. */
    private boolean waitsForWorkers(Partition partition) {
        return partition.isKeepingHeadroom()
                && metadata.get().topics().values().stream()
                        .anyMatch(topic -> !topic.configs()
                                .getOrDefault(TopicImage.CONSUMED_BY, "")
                                .isBlank());
    }

    @Override
    public List<String> syncProblems() {
        List<String> behind = behind(metadata.get(), brokerId);
        return behind.isEmpty() ? List.of() : List.of("replicas that are not in sync yet: " + named(behind));
    }

    @Override
    public List<String> stopProblems(boolean ignoreUnavoidable) {
        if (cluster != null) {
            return cluster.stopProblems(ignoreUnavoidable);
        }
        return ignoreUnavoidable ? List.of() : List.of("unavoidable: no other broker would serve the clients");
    }

    /**
     * The partitions that wait for this broker to catch up. One without a leader does not count: it may wait for a broker that
     * only starts after this one. Nor does one that moves here, which may take hours and still has its old replicas; but the
     * internal topics of a new cluster get their copies by such moves.
     */
    static List<String> behind(MetadataImage image, int brokerId) {
        List<String> names = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            for (int i = 0; i < topic.replicas().size(); i++) {
                PartitionImage partition = topic.replicas().get(i);
                if (partition.replicas().contains(brokerId)
                        && !partition.isr().contains(brokerId)
                        && partition.leader() != PartitionImage.NO_LEADER
                        && (topic.isInternal() || !partition.isMovingTo(brokerId))) {
                    names.add(topic.name() + "-" + i);
                }
            }
        }
        Collections.sort(names);
        return names;
    }

    /** The partitions that the broker neither reads nor writes, in words. */
    public static Optional<String> outOfService(TopicRegistry topics) {
        return problem(topics, Partition::isOutOfService, "out of service");
    }

    private static Optional<String> problem(TopicRegistry topics, Predicate<Partition> concerned, String what) {
        List<String> names = topics.partitions().stream()
                .filter(concerned)
                .map(partition -> partition.id().toString())
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("partitions " + what + ", see the broker's log: " + named(names));
    }

    private static String named(List<String> names) {
        int more = names.size() - NAMED;
        return String.join(", ", names.subList(0, Math.min(NAMED, names.size())))
                + (more > 0 ? ", " + more + " more" : "");
    }
}
