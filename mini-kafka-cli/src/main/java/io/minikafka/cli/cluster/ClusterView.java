package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.Reach;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.Failures;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The brokers of a cluster and the partitions on them, as one of its brokers knows them. */
public record ClusterView(DescribeCluster.Result cluster, List<Replicated> partitions) {
    /** A partition and its replicas. */
    record Replicated(TopicPartition id, Metadata.Partition state) {
        boolean hasLeader() {
            return state.leader >= 0;
        }

        boolean isBehind() {
            return state.isr.size() < state.replicas.size();
        }

        boolean isMoving() {
            return !state.special.adding.isEmpty() || !state.special.removing.isEmpty();
        }

        /** The replicas that it has when its move has ended. */
        List<Integer> target() {
            return state.replicas.stream()
                    .filter(replica -> !state.special.removing.contains(replica))
                    .toList();
        }

        /** Such as {@code orders-1 (2 of 3 in sync)}. */
        String shown() {
            return id + " (" + state.isr.size() + " of " + state.replicas.size() + " in sync)";
        }
    }

    /** The cluster to which the broker belongs; empty if it belongs to none. */
    public static Optional<DescribeCluster.Result> find(Session session) {
        DescribeCluster.Request request = new DescribeCluster.Request();
        return Failures.unless(ErrorCode.UNSUPPORTED_VERSION, () -> {
            DescribeCluster.Result told = session.call(request);
            boolean knowsVoters = !told.voters.isEmpty() || told.controller == DescribeCluster.Result.NO_CONTROLLER;
            return knowsVoters ? told : session.callBroker(told.controller, request);
        });
    }

    /** As {@link #find}, for commands that need a cluster. */
    static DescribeCluster.Result require(Session session) {
        return find(session)
                .orElseThrow(() -> CliException.failed(
                        "this broker does not belong to a cluster",
                        "docs/operate/cluster.md says how to make one of it"));
    }

    /** @throws CliException if the broker does not belong to a cluster */
    static ClusterView of(Session session) {
        DescribeCluster.Result cluster = require(session);
        List<Replicated> partitions = new ArrayList<>();
        for (Metadata.Topic topic : session.call(new Metadata.Request(Optional.empty(), false)).topics) {
            topic.partitions.forEach(partition ->
                    partitions.add(new Replicated(new TopicPartition(topic.name, partition.partition), partition)));
        }
        return new ClusterView(cluster, partitions);
    }

    /** @throws CliException if the cluster has no broker with this id */
    static DescribeCluster.Broker requireBroker(DescribeCluster.Result cluster, int id) {
        return cluster.brokers.stream()
                .filter(broker -> broker.id == id)
                .findFirst()
                .orElseThrow(() -> CliException.notFound(
                        "the cluster has no broker " + id, "mini-kafka cluster describe shows its brokers"));
    }

    /** Whether the broker is neither fenced nor unreachable. */
    public static boolean isRunning(DescribeCluster.Broker broker) {
        return !broker.state.equals("fenced") && !broker.state.equals(DescribeCluster.Broker.UNREACHABLE);
    }

    /** The broker with this id; empty if the cluster has none. */
    Optional<DescribeCluster.Broker> broker(int id) {
        return cluster.brokers.stream().filter(broker -> broker.id == id).findFirst();
    }

    /** Of the other brokers that run, for {@code --bootstrap-server}. */
    String addressesWithout(int broker) {
        return cluster.brokers.stream()
                .filter(other -> other.id != broker && isRunning(other))
                .map(ClusterView::address)
                .collect(Collectors.joining(","));
    }

    /** As {@code --bootstrap-server} takes it. */
    public static String address(DescribeCluster.Broker broker) {
        return Reach.hostAndPort(broker.host, broker.port);
    }

    long leaders(int broker) {
        return partitions.stream()
                .filter(partition -> partition.state().leader == broker)
                .count();
    }

    long replicas(int broker) {
        return partitions.stream()
                .filter(partition -> partition.state().replicas.contains(broker))
                .count();
    }

    long outOfSync(int broker) {
        return partitions.stream()
                .filter(partition -> partition.state().replicas.contains(broker)
                        && !partition.state().isr.contains(broker))
                .count();
    }

    /** The partitions that nobody else has, or has completely. */
    List<Replicated> onlyOn(int broker) {
        return partitions.stream()
                .filter(partition -> partition.state().replicas.contains(broker)
                        && partition.state().isr.stream().noneMatch(member -> member != broker))
                .toList();
    }
}
