package io.minikafka.cli.doctor;

import io.minikafka.admin.TopicDescription;
import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.cluster.ClusterView;
import io.minikafka.cli.cluster.Racks;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks for what keeps a cluster from surviving the loss of a broker. Finds nothing where there is no cluster. */
final class ClusterChecks {
    private static final String CHECK = "cluster";
    private static final int FEWEST_BROKERS = 3; // of which one may fail

    private final Session session;

    ClusterChecks(Session session) {
        this.session = session;
    }

    List<Finding> findings(Collection<TopicDescription> topics) {
        return ClusterView.find(session).map(cluster -> of(cluster, topics)).orElse(List.of());
    }

    static List<Finding> of(DescribeCluster.Result cluster, Collection<TopicDescription> topics) {
        List<Finding> findings = new ArrayList<>();
        if (cluster.controller == DescribeCluster.Result.NO_CONTROLLER) {
            findings.add(Finding.fail(
                    CHECK,
                    "there is no controller, so topics and leaders cannot change",
                    "start brokers until more than half of the voters run: " + cluster.voters));
        }
        String dead = cluster.brokers.stream()
                .filter(broker -> !broker.isRunning())
                .map(broker -> broker.id + " (" + broker.host + ":" + broker.port + ")")
                .collect(Collectors.joining(", "));
        if (!dead.isEmpty()) {
            findings.add(Finding.fail(
                    CHECK,
                    "not reachable: broker " + dead,
                    "start it again; if it is lost for good: mini-kafka cluster remove ID"));
        }
        if (cluster.missingVoters > 0) {
            findings.add(Finding.warn(
                    CHECK,
                    "only " + cluster.voters + " elect the controller so far, and "
                            + Amount.count(cluster.missingVoters, "more broker")
                            + " will; until then, the cluster may have to wait for a broker that fails",
                    "wait some seconds if the cluster is new; else look at the log of the controller, broker "
                            + cluster.controller));
        }
        if (cluster.brokers.size() < FEWEST_BROKERS) {
            findings.add(Finding.warn(
                    CHECK,
                    Amount.count(cluster.brokers.size(), "broker")
                            + ": if the wrong one fails, nobody can elect new leaders",
                    "add brokers until there are three: docs/cluster.md"));
        }
        findings.addAll(racks(cluster, topics));
        String behind = names(
                topics,
                partition -> partition.isr().size() < partition.replicas().size());
        if (!behind.isEmpty()) {
            findings.add(Finding.warn(
                    CHECK,
                    "replicas are behind: " + behind,
                    "wait if a broker has just started; else look at the log of the brokers that topics describe"
                            + " does not list as in sync"));
        }
        return findings.isEmpty()
                ? List.of(Finding.ok(CHECK, cluster.brokers.size() + " brokers, all partitions are in sync"))
                : findings;
    }

    private static List<Finding> racks(DescribeCluster.Result cluster, Collection<TopicDescription> topics) {
        Racks racks = Racks.of(cluster);
        List<Integer> staying = cluster.brokers.stream()
                .filter(broker -> !broker.leaving && broker.role.hasPartitions())
                .map(broker -> broker.id)
                .toList();
        String crowded = names(topics, partition -> !racks.areSpread(partition.replicas(), staying));
        return crowded.isEmpty()
                ? List.of()
                : List.of(Finding.warn(
                        CHECK,
                        "more replicas in one rack than necessary: " + crowded,
                        "the loss of that rack may stop their writes; mini-kafka cluster balance spreads them"));
    }

    private static String names(Collection<TopicDescription> topics, Predicate<TopicPartitionInfo> concerned) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(concerned)
                        .map(partition -> topic.name() + "-" + partition.partition()))
                .collect(Collectors.joining(", "));
    }
}
