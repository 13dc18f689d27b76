package io.minikafka.broker.config;

import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.api.NodeRole;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.config.Settings;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The settings of a broker in a cluster. */
public final class ClusterKeys {
    private static final int MOST_FETCHERS = 100;

    static final Key<String> BROKERS = new Key<>(
            "cluster.brokers",
            "",
            new Parser<>("HOST:PORT,… or HOST:PORT,…/NAME, or empty", text -> {
                addresses(text);
                return text;
            }),
            "Addresses of the cluster's brokers (same as --cluster), optionally followed by a slash and a name that"
                    + " prevents joining the wrong cluster. Give every broker the same list, or leave it unset for a single"
                    + " broker");
    static final Key<String> TAG = new Key<>(
            "cluster.tag",
            "",
            Parser.text(),
            "Label that prevents a new broker from joining a cluster with a different label. The CLUSTER_ID variable"
                    + " of Kafka's images sets it, but it is not the cluster id that clients see");
    static final Key<Integer> SESSION_TIMEOUT_MS = new Key<>(
            "broker.session.timeout.ms",
            "3000",
            Parser.int32(100, Integer.MAX_VALUE),
            "Time after which a cluster treats an unresponsive broker as failed, in ms; a process that exits is"
                    + " detected immediately. If it exceeds group.min.session.timeout.ms, it is also the minimum session timeout"
                    + " of group members");
    public static final Key<Integer> REPLICATION_FACTOR = new Key<>(
            "default.replication.factor",
            "-1",
            Parser.int32Or(-1, 1, Short.MAX_VALUE),
            "Default replication factor for new topics in a cluster. With -1, a topic has one replica per broker, up"
                    + " to 3, and gains replicas as brokers join");
    static final Key<Long> LAG_MAX_MS = new Key<>(
            "replica.lag.time.max.ms",
            "5000",
            Parser.int64(10, Long.MAX_VALUE),
            "Time after which a follower that has not caught up with its leader is removed from the in-sync replicas, in ms");

    static final Key<Integer> FETCHERS = new Key<>(
            "num.replica.fetchers",
            "1",
            Parser.int32(1, Integer.MAX_VALUE),
            "Number of threads that replicate records from other brokers, capped at " + MOST_FETCHERS);
    static final Key<Long> MOVE_BYTES = new Key<>(
            "replica.move.bytes.per.second",
            "9223372036854775807",
            Parser.int64(1, Long.MAX_VALUE),
            "Maximum rate at which this broker copies partitions that are being moved to it, in bytes per second. It"
                    + " must exceed the write rate of those partitions, or the move never finishes");

    static final Key<Boolean> REBALANCE = new Key<>(
            "auto.leader.rebalance.enable",
            "true",
            Parser.bool(),
            "Whether leadership returns to the preferred (first) replica of a partition once that replica has been in"
                    + " sync for 10 s. Only the value on the controller applies");
    static final Key<Boolean> CONTROLLED_SHUTDOWN = new Key<>(
            "controlled.shutdown.enable",
            "true",
            Parser.bool(),
            "Whether this broker transfers leadership of its partitions before it stops. With false, the controller"
                    + " elects new leaders after the broker has stopped");
    static final Key<String> RACK = new Key<>(
            "broker.rack",
            "",
            Parser.text(),
            "Location of this broker, such as a rack or data centre. Consumers with a matching client.rack read from its replicas");
    private static final Key<String> REMOVAL_FILE = new Key<>(
            "cluster.removal.file",
            "",
            Parser.text(),
            "File that the broker creates when it is removed from its cluster. It does not start while the file exists, so an"
                    + " automatic restart does not make it join again");
    static final List<Key<?>> KEYS = List.of(
            BROKERS,
            TAG,
            QuorumKeys.VOTERS,
            QuorumKeys.BOOTSTRAP,
            QuorumKeys.LISTENER_NAMES,
            QuorumKeys.ROLES,
            QuorumKeys.JOINABLE,
            QuorumKeys.FIXED_VOTERS,
            REMOVAL_FILE,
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
                s.get(CONTROLLED_SHUTDOWN),
                s.get(REMOVAL_FILE).isEmpty() ? Optional.empty() : Optional.of(Path.of(s.get(REMOVAL_FILE)))));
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
        return SettingText.elements(list).stream().map(ClusterKeys::address).toList();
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
