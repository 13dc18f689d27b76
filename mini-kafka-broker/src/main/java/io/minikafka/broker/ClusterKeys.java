package io.minikafka.broker;

import io.minikafka.broker.cluster.ClusterConfig;
import io.minikafka.broker.controller.ElectionConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings of a broker in a cluster. */
final class ClusterKeys {
    static final Key<String> BROKERS = new Key<>(
            "cluster.brokers",
            "",
            new Parser<>("HOST:PORT,… or HOST:PORT,…/NAME, or nothing", text -> {
                addresses(text);
                return text;
            }),
            "Brokers of the cluster to which this one belongs, as --cluster: the same list for each. A name after a slash"
                    + " keeps brokers of different clusters apart. None means a single broker");
    static final Key<Integer> SESSION_TIMEOUT_MS = new Key<>(
            "broker.session.timeout.ms",
            "3000",
            Parser.int32(100, 600_000),
            "In a cluster: how long the others wait for a broker that does not answer, in ms. They notice at once if its"
                    + " process has ended. It is also the shortest session timeout of a group member, if it is above group.min.session.timeout.ms");
    static final Key<Integer> REPLICATION_FACTOR = new Key<>(
            "default.replication.factor",
            "-1",
            Parser.int32Or(-1, 1, Short.MAX_VALUE),
            "In a cluster: replicas of new topics that do not set their number; -1 for as many as there are brokers, 3 at"
                    + " most, also when brokers join later");
    static final Key<Integer> LAG_MAX_MS = new Key<>(
            "replica.lag.time.max.ms",
            "5000",
            Parser.int32(10, Integer.MAX_VALUE),
            "In a cluster: a replica that has not caught up for so long leaves the in-sync replicas, in ms");

    static final Key<Integer> FETCHERS = new Key<>(
            "num.replica.fetchers",
            "1",
            Parser.int32(1, 100),
            "In a cluster: how many threads copy records from other brokers");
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
    static final Key<String> RACK = new Key<>(
            "broker.rack",
            "",
            Parser.text(),
            "In a cluster: where this broker is, such as a data centre. Consumers with the same client.rack read from it");
    static final List<Key<?>> KEYS =
            List.of(BROKERS, SESSION_TIMEOUT_MS, REPLICATION_FACTOR, LAG_MAX_MS, FETCHERS, MOVE_BYTES, REBALANCE, RACK);

    private ClusterKeys() {}

    /**
     * Empty for a single broker.
     *
     * @param topicDefaults the defaults of topic configs
     */
    static Optional<ClusterConfig> of(Settings s, Map<String, String> topicDefaults) {
        String brokers = s.get(BROKERS);
        return brokers.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClusterConfig(
                        name(brokers),
                        s.get(RACK),
                        addresses(brokers),
                        Duration.ofMillis(s.get(SESSION_TIMEOUT_MS)),
                        s.get(REPLICATION_FACTOR),
                        Duration.ofMillis(s.get(LAG_MAX_MS)),
                        s.get(FETCHERS),
                        s.get(MOVE_BYTES),
                        new ElectionConfig(
                                Boolean.parseBoolean(topicDefaults.get("unclean.leader.election.enable")),
                                s.get(REBALANCE))));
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

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException(text);
        }
        return InetSocketAddress.createUnresolved(
                text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }
}
