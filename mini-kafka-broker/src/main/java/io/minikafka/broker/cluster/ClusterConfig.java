package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.common.api.NodeRole;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a broker in a cluster.
 *
 * @param name of the cluster; empty without one
 * @param tag keeps a new broker from joining brokers that have another one; empty without one
 * @param rack where this broker is; empty if it does not say
 * @param role what this node does
 * @param brokers where to look for the cluster; not resolved
 * @param sessionTimeout after which a silent broker is fenced
 * @param partitions of topics that do not set their number
 * @param replicationFactor of topics that do not set it; -1 follows the number of brokers
 * @param replicaLagMax after which a replica that is behind leaves the ISR
 * @param replicaFetchers how many threads copy from other brokers
 * @param moveBytesPerSecond limits copying for partitions that move to this broker
 * @param controlledShutdown whether this broker hands its partitions over before it stops
 * @param removalFile see {@link RemovalFile}
 */
public record ClusterConfig(
        String name,
        String tag,
        String rack,
        NodeRole role,
        List<InetSocketAddress> brokers,
        Duration sessionTimeout,
        int partitions,
        int replicationFactor,
        Duration replicaLagMax,
        int replicaFetchers,
        long moveBytesPerSecond,
        ElectionConfig elections,
        boolean controlledShutdown,
        Optional<Path> removalFile) {
    public ClusterConfig {
        brokers = List.copyOf(brokers);
    }
}
