package io.minikafka.broker.cluster;

import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Comparator;
import java.util.List;

/**
 * Decides whether a broker that belongs to no cluster founds one, joins one or waits. All brokers of the list in
 * {@code cluster.brokers} reach the same decision from the same answers. Pure.
 */
final class ClusterBootstrap {
    enum Kind {
        FOUND,
        JOIN,
        WAIT,
        /** Wait for another broker, which founds the cluster. */
        FOLLOW
    }

    /**
     * @param clusterId of the cluster to join; empty otherwise
     * @param reason why the broker waits; empty otherwise
     */
    record Step(Kind kind, String clusterId, String reason) {}

    private ClusterBootstrap() {}

    /**
     * @param survey the answers of all addresses in the list, of which one may be the broker's own
     * @throws BrokerException if the answers conflict, so that an administrator has to act
     */
    static Step next(DescribeCluster.Self self, Survey survey) {
        List<DescribeCluster.Result> answered = List.copyOf(survey.answers().values());
        answered.forEach(other -> requireSameName(self, other.self));
        answered.forEach(other -> requireSameTag(self, other.self));
        answered.forEach(other -> requireOtherId(self, other.self));
        List<String> clusters = answered.stream()
                .map(other -> other.clusterId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (clusters.size() > 1) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "the brokers of the list belong to several clusters: " + clusters);
        }
        if (clusters.size() == 1) {
            requireNoTopics(self, clusters.get(0));
            return new Step(Kind.JOIN, clusters.get(0), "");
        }
        return !survey.failures().isEmpty()
                ? new Step(Kind.WAIT, "", survey.missing(List.of()))
                : founded(self, answered.stream().map(other -> other.self).toList());
    }

    private static Step founded(DescribeCluster.Self self, List<DescribeCluster.Self> all) {
        List<DescribeCluster.Self> withTopics =
                all.stream().filter(broker -> broker.hasTopics).toList();
        if (withTopics.size() > 1) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "brokers " + ids(withTopics) + " have topics from the time when they were single brokers; only one"
                            + " broker can bring its topics into a new cluster, so start the others with new data folders");
        }
        DescribeCluster.Self founder = all.stream()
                .min(Comparator.comparing((DescribeCluster.Self broker) -> !broker.hasTopics)
                        .thenComparingInt(broker -> broker.id))
                .orElseThrow();
        return founder.folderId.equals(self.folderId)
                ? new Step(Kind.FOUND, "", "")
                : new Step(Kind.FOLLOW, "", "broker " + founder.id + " founds the cluster");
    }

    private static List<Integer> ids(List<DescribeCluster.Self> brokers) {
        return brokers.stream().map(broker -> broker.id).sorted().toList();
    }

    private static void requireSameName(DescribeCluster.Self self, DescribeCluster.Self other) {
        if (!self.clusterName.equals(other.clusterName)) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "broker " + other.id + " belongs to the cluster \"" + other.clusterName + "\", not \""
                            + self.clusterName + "\" (cluster.brokers)");
        }
    }

    /** Unlike the name, a tag may be missing: a cluster may be older than its tag. */
    private static void requireSameTag(DescribeCluster.Self self, DescribeCluster.Self other) {
        if (!self.clusterTag.isEmpty() && !other.clusterTag.isEmpty() && !self.clusterTag.equals(other.clusterTag)) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_CLUSTER_ID,
                    "broker " + other.id + " has the cluster.tag (CLUSTER_ID) \"" + other.clusterTag
                            + "\", and this one has \"" + self.clusterTag
                            + "\"; allowed: the same for all brokers of a cluster");
        }
    }

    private static void requireOtherId(DescribeCluster.Self self, DescribeCluster.Self other) {
        if (self.id == other.id && !self.folderId.equals(other.folderId)) {
            throw new BrokerException(
                    ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "another broker of the list has the id " + self.id + ", too (broker.id)");
        }
    }

    private static void requireNoTopics(DescribeCluster.Self self, String clusterId) {
        if (self.hasTopics) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "broker " + self.id + " has topics from the time when it was a single broker, and cluster "
                            + clusterId
                            + " exists already; start it with a new data folder, and copy its topics if they are needed");
        }
    }
}
