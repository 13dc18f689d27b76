package io.minikafka.broker.config;

import io.minikafka.common.api.NodeRole;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.function.IntPredicate;

/** Kafka's settings that form a cluster. They take the place of {@code cluster.brokers}. */
final class QuorumKeys {
    private static final String BROKER = "broker";
    private static final String CONTROLLER = "controller";

    static final Key<List<String>> ROLES = new Key<>(
            "process.roles",
            "",
            Parser.anyNumberOf(Parser.oneOf(BROKER, CONTROLLER)),
            "Roles of this node, by default both: a broker stores partitions, and a controller may vote in the"
                    + " metadata quorum. Controller-only nodes are not advertised to clients");
    static final Key<List<Voter>> VOTERS = new Key<>(
            "controller.quorum.voters",
            "",
            Parser.anyNumberOf(new Parser<>("ID@HOST:PORT", Voter::parse)),
            "The controllers of the cluster, in place of cluster.brokers. If this broker is the only one, it runs as a single"
                    + " broker: see cluster.joinable");
    static final Key<List<InetSocketAddress>> BOOTSTRAP = new Key<>(
            "controller.quorum.bootstrap.servers",
            "",
            Parser.anyNumberOf(new Parser<>("HOST:PORT", ClusterKeys::address)),
            "Same as controller.quorum.voters, but without ids. If both are set, controller.quorum.voters takes precedence");
    static final Key<List<String>> LISTENER_NAMES = new Key<>(
            "controller.listener.names",
            "",
            Parser.anyNumberOf(Parser.word()),
            "Listeners on which other nodes discover this controller. They are not advertised to clients");
    static final Key<Boolean> JOINABLE = new Key<>(
            "cluster.joinable",
            "false",
            Parser.bool(),
            "Whether a broker that lists only itself as a controller starts a cluster that other brokers can join."
                    + " This is implied if default.replication.factor is above 1, or if the data directory already belongs to a"
                    + " cluster");
    static final Key<Boolean> FIXED_VOTERS = new Key<>(
            "cluster.fixed.voters",
            "false",
            Parser.bool(),
            "Whether a node that controller.quorum.voters does not list has only the role broker, so that it never"
                    + " votes. All nodes can then share their settings, without process.roles");

    record Voter(int id, InetSocketAddress address) {
        static Voter parse(String text) {
            int at = text.indexOf('@');
            if (at < 0) {
                throw new IllegalArgumentException(text);
            }
            return new Voter(
                    Integer.parseUnsignedInt(text.substring(0, at)), ClusterKeys.address(text.substring(at + 1)));
        }
    }

    private QuorumKeys() {}

    static NodeRole role(Settings s) {
        List<String> roles = s.get(ROLES);
        if (roles.isEmpty() && s.get(FIXED_VOTERS)) {
            int nodeId = s.get(BrokerConfig.BROKER_ID);
            return s.get(VOTERS).stream().anyMatch(voter -> voter.id() == nodeId) ? NodeRole.COMBINED : NodeRole.BROKER;
        }
        if (roles.contains(BROKER) == roles.contains(CONTROLLER)) {
            return NodeRole.COMBINED;
        }
        return roles.contains(BROKER) ? NodeRole.BROKER : NodeRole.CONTROLLER;
    }

    /**
     * Where the controllers are; empty if neither setting says it.
     *
     * @throws ConfigException if the voters contradict the role of this node
     */
    static List<InetSocketAddress> controllers(Settings s, int nodeId) {
        List<Voter> voters = s.get(VOTERS);
        if (voters.isEmpty()) {
            if (s.get(FIXED_VOTERS)) {
                throw new ConfigException(FIXED_VOTERS.name() + " is true; allowed only with " + VOTERS.name());
            }
            return s.get(BOOTSTRAP);
        }
        List<Integer> ids = voters.stream().map(Voter::id).toList();
        if (ids.stream().distinct().count() < ids.size()) {
            throw new ConfigException(VOTERS.name() + " has the ids " + ids + "; allowed: each id once");
        }
        if (!s.get(ROLES).isEmpty() && ids.contains(nodeId) != role(s).mayVote()) {
            throw new ConfigException(
                    ROLES.name() + " is " + String.join(",", s.get(ROLES)) + ", and node " + nodeId + " is "
                            + (ids.contains(nodeId) ? "" : "not ") + "among the ids " + ids + " of " + VOTERS.name()
                            + "; allowed: the role controller for these ids, and for no other");
        }
        return voters.stream().map(Voter::address).toList();
    }

    /**
     * Whether this node is a broker, and the only controller. In doubt it is not: in a cluster it finds out who is at the address.
     *
     * @param isOwnPort whether this node listens at a port
     */
    static boolean isOnlyVoter(Settings s, int nodeId, IntPredicate isOwnPort) {
        List<InetSocketAddress> controllers = controllers(s, nodeId);
        if (role(s) != NodeRole.COMBINED || controllers.size() != 1) {
            return false;
        }
        return s.get(VOTERS).isEmpty()
                ? isOwnPort.test(controllers.get(0).getPort())
                        && isThisMachine(controllers.get(0).getHostString())
                : s.get(VOTERS).get(0).id() == nodeId;
    }

    private static boolean isThisMachine(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }
}
