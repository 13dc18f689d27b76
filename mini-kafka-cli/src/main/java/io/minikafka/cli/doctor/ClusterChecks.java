package io.minikafka.cli.doctor;

import io.minikafka.admin.TopicDescription;
import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.cluster.ClusterView;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.DescribeDisks;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.api.Racks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks for what keeps a cluster from surviving the loss of a broker. Finds nothing where there is no cluster. */
record ClusterChecks(Session session) {
    private static final String CHECK = "cluster";
    private static final int FEWEST_VOTERS = 3; // of which one may fail

    List<Finding> findings(Collection<TopicDescription> topics, NetworkCheck network) {
        return ClusterView.find(session)
                .map(cluster -> of(cluster, topics, HangingDiskCheck.hangs(session), network))
                .orElse(List.of());
    }

    static List<Finding> of(
            DescribeCluster.Result cluster,
            Collection<TopicDescription> topics,
            List<DescribeDisks.Hang> hangs,
            NetworkCheck network) {
        List<Finding> findings = new ArrayList<>();
        List<Integer> mayVote = ids(cluster, NodeRole::mayVote);
        int brokers = ids(cluster, NodeRole::hasPartitions).size();
        boolean hasRoles = !ids(cluster, role -> role != NodeRole.COMBINED).isEmpty();
        String voter = hasRoles ? "controller" : "broker";
        if (cluster.controller == DescribeCluster.Result.NO_CONTROLLER && !network.hasHiddenController()) {
            List<Integer> running =
                    cluster.voters.stream().filter(network::hasAnswered).toList();
            findings.add(Finding.fail(
                    CHECK,
                    "there is no controller, so topics and leaders cannot change",
                    2 * running.size() > cluster.voters.size()
                            ? "the voters " + running
                                    + " run and are enough to elect one; if they do not, check the network between them"
                            : "start " + voter + "s until more than half of the voters run: "
                                    + (cluster.voters.isEmpty() ? "they are among " + mayVote : cluster.voters)));
        }
        findings.addAll(absent(cluster, hangs, network));
        if (cluster.missingVoters > 0) {
            findings.add(Finding.warn(
                    CHECK,
                    "only " + cluster.voters + " elect the controller so far, and "
                            + Amount.count(cluster.missingVoters, "more " + voter)
                            + " will; until then, the cluster may have to wait for a broker that fails",
                    "wait some seconds if the cluster is new; else look at the log of the controller, broker "
                            + cluster.controller));
        }
        if (mayVote.size() < FEWEST_VOTERS) {
            findings.add(Finding.warn(
                    CHECK,
                    Amount.count(mayVote.size(), voter) + ": if the wrong one fails, nobody can elect new leaders",
                    "add " + voter + "s until there are three: docs/operate/cluster.md"));
        }
        if (hasRoles && brokers == 1) {
            findings.add(Finding.warn(
                    CHECK, "1 broker: if it fails, no partition has a leader", "add brokers: docs/operate/cluster.md"));
        }
        findings.addAll(racks(cluster, topics));
        String behind = names(
                topics,
                partition -> partition.isr().size() < partition.replicas().size());
        if (!behind.isEmpty()) {
            findings.add(Finding.warn(
                    CHECK,
                    "replicas are behind: " + behind,
                    cluster.brokers.stream().anyMatch(node -> network.isSeparated(node.id))
                            ? "repair the network; they then catch up"
                            : "wait if a broker has just started; else look at the log of the brokers that topics describe"
                                    + " does not list as in sync"));
        }
        String nodes =
                Amount.count(brokers, "broker") + (hasRoles ? " and " + Amount.count(mayVote.size(), voter) : "");
        return findings.isEmpty() ? List.of(Finding.ok(CHECK, nodes + ", all partitions are in sync")) : findings;
    }

    /** The cluster treats a node whose disk hangs like one that is down, but a restart would not help it. */
    private static List<Finding> absent(
            DescribeCluster.Result cluster, List<DescribeDisks.Hang> hangs, NetworkCheck network) {
        List<Finding> findings = new ArrayList<>();
        List<String> dead = new ArrayList<>();
        cluster.brokers.stream()
                .filter(node -> !ClusterView.isRunning(node) && !network.isSeparated(node.id))
                .forEach(node -> {
                    String name = (node.role.hasPartitions() ? "broker " : "controller ") + node.id + " (" + node.host
                            + ":" + node.port + ")";
                    hangs.stream()
                            .filter(hang -> hang.brokerId == node.id)
                            .findAny()
                            .map(hang -> name + " is running, but "
                                    + (hang.steppedAside ? "has stepped aside" : "is out of the cluster")
                                    + " because its disk hangs: " + hang.problem)
                            .ifPresentOrElse(
                                    found -> findings.add(Finding.fail(CHECK, found, HangingDiskCheck.REMEDY)),
                                    () -> dead.add(name));
                });
        if (!dead.isEmpty()) {
            findings.add(
                    Finding.fail(
                            CHECK,
                            "not reachable: " + String.join(", ", dead),
                            "if its process is paused or overloaded, let it continue; if it has ended, start it again; if it is lost for good: mini-kafka cluster remove ID"));
        }
        return findings;
    }

    private static List<Integer> ids(DescribeCluster.Result cluster, Predicate<NodeRole> role) {
        return cluster.brokers.stream()
                .filter(node -> role.test(node.role))
                .map(node -> node.id)
                .toList();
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

    static String names(Collection<TopicDescription> topics, Predicate<TopicPartitionInfo> concerned) {
        return topics.stream()
                .sorted(Comparator.comparing(TopicDescription::isInternal))
                .flatMap(topic -> topic.partitions().stream()
                        .filter(concerned)
                        .map(partition -> topic.name() + "-" + partition.partition()))
                .collect(Collectors.joining(", "));
    }
}
