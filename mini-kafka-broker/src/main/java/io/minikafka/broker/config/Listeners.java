package io.minikafka.broker.config;

import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.common.api.NodeRole;
import io.netty.util.NetUtil;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The listeners of a broker, as its settings decide them. Immutable.
 *
 * @param all those for clients, then those of {@code controller.listener.names}
 * @param amongBrokers the inter-broker listener, then those of {@code controller.listener.names}
 * @param forControllers those of {@code controller.listener.names}
 * @param aliases further names of the broker
 * @param isDefaultHost whether no setting says where the broker listens
 * @param prefersClusterList whether the advertised address is for clients only: brokers use that of {@code cluster.brokers}
 * @param security has logins if any listener has them
 * @param warnings for the log
 */
public record Listeners(
        List<ListenerConfig> all,
        List<ListenerConfig> amongBrokers,
        List<ListenerConfig> forControllers,
        List<String> aliases,
        boolean isDefaultHost,
        boolean prefersClusterList,
        SecurityConfig security,
        List<String> warnings) {

    /** The one that the broker names when it is ready. */
    public ListenerConfig first() {
        return all.get(0);
    }

    ListenerConfig interBroker() {
        return amongBrokers.get(0);
    }

    /** What a listener serves without a login. A broker that has only controller listeners serves its clients there. */
    public ListenerScope scope(ListenerConfig listener, NodeRole role) {
        boolean hasNoOther = forControllers.size() == all.size();
        if (!forControllers.contains(listener)
                || listener.protocol().hasLogins()
                || (hasNoOther && role.hasPartitions())) {
            return ListenerScope.ALL;
        }
        return listener.equals(interBroker()) ? ListenerScope.NODES : ListenerScope.CONTROLLER;
    }

    /** For what all listeners share, such as the cluster's key. Its mode is {@code AUTO} if any listener's is. */
    public TlsConfig tls() {
        return all.stream()
                .map(ListenerConfig::tls)
                .min(Comparator.comparing((TlsConfig tls) -> tls.mode() != TlsConfig.Mode.AUTO)
                        .thenComparing(tls -> tls.mode() == TlsConfig.Mode.OFF))
                .orElseThrow();
    }

    /** False if the brokers of a cluster may do everything at their listeners without proving who they are. */
    boolean needsClusterKey() {
        return security.hasAcls()
                || amongBrokers.stream().anyMatch(listener -> listener.protocol() != SecurityProtocol.PLAINTEXT);
    }

    /** The names and addresses at which the broker listens, those that clients get, and the aliases. */
    public Set<String> hosts() {
        Set<String> hosts = new TreeSet<>(aliases);
        for (ListenerConfig listener : all) {
            hosts.add(listener.host());
            hosts.add(listener.advertised().host());
        }
        hosts.removeIf(AdvertisedAddress::isWildcard);
        return hosts;
    }

    /** The same as the header {@code Host} has them. */
    List<String> httpHosts() {
        return hosts().stream()
                .map(host -> NetUtil.isValidIpV6Address(host) ? "[" + host + "]" : host)
                .toList();
    }
}
