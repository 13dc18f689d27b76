package io.minikafka.broker;

import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.broker.controller.ElectionConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The settings of a broker in a cluster. */
final class ClusterKeys {
    private static final int MOST_FETCHERS = 100;

    static final Key<String> BROKERS = new Key<>(
            "cluster.brokers",
            "",
            new Parser<>("HOST:PORT,… or HOST:PORT,…/NAME, or nothing", text -> {
                addresses(text);
                return text;
            }),
            "Brokers of the cluster to which this one belongs, as --cluster: the same list for each. A name after a slash"
                    + " keeps brokers of different clusters apart. None means a single broker");
    static final Key<String> TAG = new Key<>(
            "cluster.tag",
            "",
            Parser.text(),
            "In a cluster: a new broker refuses to join brokers that have another tag. The variable CLUSTER_ID of Kafka's images"
                    + " sets it. It is not the id that clients get");
    static final Key<Integer> SESSION_TIMEOUT_MS = new Key<>(
            "broker.session.timeout.ms",
            "3000",
            Parser.int32(100, Integer.MAX_VALUE),
            "In a cluster: how long the others wait for a broker that does not answer, in ms. They notice at once if its"
                    + " process has ended. It is also the shortest session timeout of a group member, if it is above group.min.session.timeout.ms");
    static final Key<Integer> REPLICATION_FACTOR = new Key<>(
            "default.replication.factor",
            "-1",
            Parser.int32Or(-1, 1, Short.MAX_VALUE),
            "In a cluster: replicas of new topics that do not set their number; -1 for as many as there are brokers, 3 at"
                    + " most, also when brokers join later");
    static final Key<Long> LAG_MAX_MS = new Key<>(
            "replica.lag.time.max.ms",
            "5000",
            Parser.int64(10, Long.MAX_VALUE),
            "In a cluster: a replica that has not caught up for so long leaves the in-sync replicas, in ms");

    static final Key<Integer> FETCHERS = new Key<>(
            "num.replica.fetchers",
            "1",
            Parser.int32(1, Integer.MAX_VALUE),
            "In a cluster: how many threads copy records from other brokers; at most " + MOST_FETCHERS + " start");
    static final Key<Long> MOVE_BYTES = new Key<>(
            "replica.move.bytes.per.second",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "In a cluster: most bytes that this broker copies in a second for partitions that move to it. More than is"
                    + " written to them, or they never arrive");

    static final Key<Boolean> REBALANCE = new Key<>(
            "auto.leader.rebalance.enable",
            "true",
            Parser.bool(),
            "In a cluster: whether the first replica of a partition leads again once it has been in sync for 10 s. The"
                    + " controller's value counts");
    static final Key<Boolean> CONTROLLED_SHUTDOWN = new Key<>(
            "controlled.shutdown.enable",
            "true",
            Parser.bool(),
            "In a cluster: whether this broker hands its partitions over before it stops. With false, the controller elects"
                    + " new leaders after it has stopped");
    static final Key<String> RACK = new Key<>(
            "broker.rack",
            "",
            Parser.text(),
            "In a cluster: where this broker is, such as a data centre. Consumers with the same client.rack read from it");
    static final List<Key<?>> KEYS = List.of(
            BROKERS,
            TAG,
            QuorumKeys.VOTERS,
            QuorumKeys.BOOTSTRAP,
            QuorumKeys.LISTENER_NAMES,
            QuorumKeys.ROLES,
            QuorumKeys.JOINABLE,
            SESSION_TIMEOUT_MS,
            REPLICATION_FACTOR,
            LAG_MAX_MS,
            FETCHERS,
            MOVE_BYTES,
            REBALANCE,
            CONTROLLED_SHUTDOWN,
            RACK);

    private ClusterKeys() {}

    /**
     * Empty for a single broker.
     *
     * @param topicDefaults the defaults of topic configs
     * @param isOwnPort whether this broker listens at a port
     */
    static Optional<ClusterConfig> of(
            Settings s, Map<String, String> topicDefaults, Path dataDir, IntPredicate isOwnPort) {
        int id = s.get(BrokerConfig.BROKER_ID);
        String brokers = s.get(BROKERS);
        List<InetSocketAddress> controllers = QuorumKeys.controllers(s, id);
        if (!brokers.isEmpty() && !controllers.isEmpty()) {
            throw new ConfigException(BROKERS.name() + " (--cluster) is set, and so is "
                    + (s.get(QuorumKeys.VOTERS).isEmpty() ? QuorumKeys.BOOTSTRAP : QuorumKeys.VOTERS).name()
                    + "; allowed: one list of the cluster");
        }
        if (brokers.isEmpty() && controllers.isEmpty()) {
            requireBothRoles(s);
            return Optional.empty();
        }
        if (!isJoinable(s, dataDir) && QuorumKeys.isOnlyVoter(s, id, isOwnPort)) {
            return Optional.empty();
        }
        return Optional.of(new ClusterConfig(
                name(brokers),
                s.get(TAG),
                s.get(RACK),
                QuorumKeys.role(s),
                brokers.isEmpty() ? controllers : addresses(brokers),
                Duration.ofMillis(s.get(SESSION_TIMEOUT_MS)),
                s.get(BrokerConfig.NUM_PARTITIONS),
                s.get(REPLICATION_FACTOR),
                Duration.ofMillis(Math.min(s.get(LAG_MAX_MS), Integer.MAX_VALUE)),
                Math.min(s.get(FETCHERS), MOST_FETCHERS),
                s.get(MOVE_BYTES),
                new ElectionConfig(
                        Boolean.parseBoolean(topicDefaults.get("unclean.leader.election.enable")), s.get(REBALANCE)),
                s.get(CONTROLLED_SHUTDOWN)));
    }

    private static void requireBothRoles(Settings s) {
        if (QuorumKeys.role(s) != NodeRole.COMBINED) {
            throw new ConfigException(
                    QuorumKeys.ROLES.name() + " is " + s.get(QuorumKeys.ROLES).get(0) + "; allowed without "
                            + QuorumKeys.VOTERS.name() + " or " + QuorumKeys.BOOTSTRAP.name() + ": broker,controller");
        }
    }

    /** The only voter of a cluster always has the metadata log. */
    private static boolean isJoinable(Settings s, Path dataDir) {
        return s.get(QuorumKeys.JOINABLE) || s.get(REPLICATION_FACTOR) > 1 || Files.exists(dataDir.resolve("quorum"));
    }

    /** Where clients are checked, the brokers of a cluster have to know each other. */
    static void requireKey(TlsConfig tls, SecurityConfig security) {
        boolean needsTls = tls.mode() != TlsConfig.Mode.OFF && tls.isRequired();
        if (tls.clusterKey().isEmpty() && (needsTls || security.hasLogins() || security.hasAcls())) {
            throw new ConfigException("""
                    in a cluster with TLS or logins, the brokers need a key by which they know each other:
                      mini-kafka broker new-cluster-key cluster.p12        makes one, once
                      --set cluster.keystore.location=cluster.p12          names it, for each broker; copy the file to all""");
        }
        if (security.hasAcls() && !security.hasLogins()) {
            throw new ConfigException(
                    "authorization=acl; allowed with it in a cluster: authentication=required, because brokers ask each other"
                            + " for their users");
        }
    }

    private static String name(String brokers) {
        return brokers.indexOf('/') < 0 ? "" : brokers.substring(brokers.indexOf('/') + 1);
    }

    private static List<InetSocketAddress> addresses(String brokers) {
        String list = brokers.indexOf('/') < 0 ? brokers : brokers.substring(0, brokers.indexOf('/'));
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (String address : list.split(",", -1)) {
            if (!address.isBlank()) {
                addresses.add(address(address.strip()));
            }
        }
        return List.copyOf(addresses);
    }

    static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException(text);
        }
        String host = text.substring(0, colon);
        return InetSocketAddress.createUnresolved(
                host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host,
                Integer.parseInt(text.substring(colon + 1)));
    }
}
