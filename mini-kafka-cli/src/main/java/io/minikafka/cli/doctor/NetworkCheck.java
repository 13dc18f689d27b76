package io.minikafka.cli.doctor;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.cli.cluster.ClusterView;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.Failures;
import io.minikafka.common.InternalTopics;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.BrokenLink;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.DescribeLinks;
import io.minikafka.common.api.LinkReport;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which running broker cannot reach which, and which partitions cannot commit. If a link is broken, it asks each broker directly,
 * because one that is cut off from all others can tell nobody else.
 */
final class NetworkCheck {
    private static final String CHECK = "network";
    private static final String REMEDY =
            "check the firewall, the routes and the MTU between these brokers; none of them needs a restart";
    private static final long WAIT_MS = 2_000;
    private static final int FRESH_MS = 1_000;
    private static final int NAMED_PARTITIONS = 20;

    /** For a broker that is in no cluster. */
    static final NetworkCheck NONE = new NetworkCheck(-1, List.of(), List.of());

    private final int asked;
    private final Map<Integer, DescribeCluster.Broker> nodes = new TreeMap<>();
    private final Map<Integer, LinkReport> reports = new TreeMap<>();
    private final Set<Integer> answered = new HashSet<>();
    private final List<TopicPartition> blocked;

    NetworkCheck(int asked, List<DescribeCluster.Broker> nodes, List<DescribeLinks.Result> answers) {
        this.asked = asked;
        nodes.forEach(node -> this.nodes.put(node.id, node));
        answers.stream()
                .flatMap(answer -> answer.reports.stream())
                .filter(report -> this.nodes.containsKey(report.brokerId))
                .forEach(report ->
                        reports.merge(report.brokerId, report, (one, other) -> one.ageMs <= other.ageMs ? one : other));
        answers.forEach(answer -> answered.add(answer.reports.get(0).brokerId));
        blocked = answers.stream()
                .max(Comparator.comparingLong(answer -> answer.version))
                .map(answer -> answer.blocked)
                .orElse(List.of());
    }

    static NetworkCheck of(Session session, CommonOptions common) {
        return Failures.unless(ErrorCode.UNSUPPORTED_VERSION, () -> ofCluster(session, common))
                .orElse(NONE);
    }

    private static NetworkCheck ofCluster(Session session, CommonOptions common) {
        DescribeLinks.Result first = session.call(new DescribeLinks.Request());
        List<DescribeCluster.Broker> nodes = session.call(new DescribeCluster.Request()).brokers;
        List<DescribeLinks.Result> answers = new ArrayList<>(List.of(first));
        if (first.reports.stream().anyMatch(report -> !report.unreachable.isEmpty() || !hasController(report))) {
            // The first round finds out who answers. After its wait, all have noticed a node that has just ended.
            List<Integer> answering = askAll(nodes, common).stream()
                    .map(answer -> answer.reports.get(0).brokerId)
                    .toList();
            answers.set(0, session.call(new DescribeLinks.Request()));
            answers.addAll(askAll(
                    nodes.stream().filter(node -> answering.contains(node.id)).toList(), common));
        }
        return new NetworkCheck(first.reports.get(0).brokerId, nodes, answers);
    }

    /** Leaves out the nodes that do not answer. */
    private static List<DescribeLinks.Result> askAll(List<DescribeCluster.Broker> nodes, CommonOptions common) {
        List<MiniKafkaAdmin> admins = nodes.stream()
                .map(node ->
                        new MiniKafkaAdmin(common.at(ClusterView.address(node)).adminSettings()))
                .toList();
        try {
            List<CompletableFuture<Optional<DescribeLinks.Result>>> answers = admins.stream()
                    .map(admin -> Session.askDirectly(admin, new DescribeLinks.Request())
                            .thenApply(Optional::of)
                            .exceptionallyCompose(
                                    failure -> new CompletableFuture<>()) // the wait lets its last report age
                            .completeOnTimeout(Optional.empty(), WAIT_MS, TimeUnit.MILLISECONDS))
                    .toList();
            return answers.stream().flatMap(answer -> answer.join().stream()).toList();
        } finally {
            admins.forEach(admin -> admin.close(Duration.ZERO));
        }
    }

    /** Whether the node has answered, still reports, or is reached by one that has answered. An older report may be from before its end. */
    private boolean runs(int id) {
        return reports.containsKey(id)
                && (answered.contains(id)
                        || reports.get(id).steppedAside
                        || reports.get(id).ageMs < FRESH_MS
                        || answered.stream()
                                .map(reports::get)
                                .anyMatch(report -> report != null
                                        && report.unreachable.stream().noneMatch(link -> link.brokerId == id)));
    }

    /** Whether the node has answered this command. Without a sign of trouble, only one is asked. */
    boolean hasAnswered(int id) {
        return answered.contains(id);
    }

    /** Whether the node runs, and a broken link explains why it may be out of the cluster. */
    boolean isSeparated(int id) {
        return runs(id)
                && (reports.get(id).steppedAside
                        || reports.keySet().stream()
                                .anyMatch(other ->
                                        brokenFrom(other).anyMatch(link -> other == id || link.brokerId == id)));
    }

    /** Whether there is a controller that a broken link hides from the broker that was asked. */
    boolean hasHiddenController() {
        return isSeparated(asked)
                && reports.values().stream().anyMatch(report -> runs(report.brokerId) && hasController(report));
    }

    private static boolean hasController(LinkReport report) {
        return report.controller != DescribeCluster.Result.NO_CONTROLLER;
    }

    /** Present if the broker that was asked is cut off, so that its other answers would mislead. */
    Optional<Finding> outdatedSource() {
        if (!isSeparated(asked) || (hasController(reports.get(asked)) && !reports.get(asked).steppedAside)) {
            return Optional.empty();
        }
        return reports.values().stream()
                .filter(report -> hasController(report)
                        && !report.steppedAside
                        && nodes.get(report.brokerId).role.hasPartitions())
                .findFirst()
                .map(report -> Finding.warn(
                        CHECK,
                        "the other checks are left out, because broker " + asked + " is out of the cluster",
                        "ask another broker: mini-kafka doctor -b " + ClusterView.address(nodes.get(report.brokerId))));
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (LinkReport report : reports.values()) {
            brokenFrom(report.brokerId)
                    .forEach(link -> findings.add(Finding.fail(
                            CHECK,
                            "broker " + report.brokerId + " cannot reach broker " + link.brokerId
                                    + ", although both run" + (link.problem.isEmpty() ? "" : ": " + link.problem),
                            REMEDY)));
        }
        reports.values().stream()
                .filter(report -> report.steppedAside && runs(report.brokerId))
                .forEach(report -> findings.add(Finding.warn(
                        CHECK,
                        "broker " + report.brokerId + " has stepped aside, so that the others can go on",
                        "it returns by itself when its links have worked for a while")));
        if (!blocked.isEmpty()) {
            findings.add(
                    Finding.fail(
                            "writes",
                            "partitions that cannot commit, so that writes with acks=all fail: " + blockedNames(),
                            "bring back the brokers or the links that their replicas need; mini-kafka topics describe shows the replicas"));
        }
        return findings;
    }

    /** A node that is down or held up has findings of its own. */
    private Stream<BrokenLink> brokenFrom(int id) {
        return reports.get(id).unreachable.stream()
                .filter(link ->
                        runs(id) && runs(link.brokerId) && !reports.get(link.brokerId).busy && !reports.get(id).busy);
    }

    private String blockedNames() {
        int more = blocked.size() - NAMED_PARTITIONS;
        return blocked.stream()
                        .sorted(Comparator.comparing(id -> InternalTopics.NAMES.contains(id.topic())))
                        .limit(NAMED_PARTITIONS)
                        .map(TopicPartition::toString)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? ", and " + more + " more" : "");
    }
}
