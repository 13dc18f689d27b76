package io.minikafka.broker.config;

import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.common.api.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The listeners with the ports that they have got.
 *
 * @param addresses of their sockets, by the name of the listener
 */
public record BoundListeners(Listeners listeners, Map<String, InetSocketAddress> addresses) {
    public InetSocketAddress first() {
        return bound(listeners.first());
    }

    /** Where the other brokers reach this one; empty if it listens at all addresses and advertises no host. */
    public Optional<InetSocketAddress> interBroker() {
        ListenerConfig listener = listeners.interBroker();
        return hasHost(listener) ? Optional.of(advertised(listener)) : Optional.empty();
    }

    public int interBrokerPort() {
        return advertised(listeners.interBroker()).getPort();
    }

    /** See {@link Listeners#prefersClusterList}. */
    public boolean prefersClusterList() {
        return listeners.prefersClusterList();
    }

    /**
     * What the other brokers tell their clients about this one; nothing if that is {@code amongBrokers}.
     *
     * @param amongBrokers where they reach it themselves. A listener without a host gets this host
     */
    public List<Endpoint> endpoints(InetSocketAddress amongBrokers) {
        String host = amongBrokers.getHostString();
        List<Endpoint> endpoints = listeners.all().stream()
                .map(listener -> new Endpoint(
                        listener.name(),
                        hasHost(listener) ? advertised(listener).getHostString() : host,
                        advertised(listener).getPort()))
                .toList();
        boolean isSame = !listeners.first().isNamed()
                && (!prefersClusterList() || endpoints.get(0).equals(new Endpoint("", host, amongBrokers.getPort())));
        return isSame ? List.of() : endpoints;
    }

    /** For the log. */
    public String describe() {
        return listeners.all().stream()
                .map(listener -> new Endpoint(
                                listener.name(),
                                listener.host(),
                                bound(listener).getPort())
                        .toString())
                .collect(Collectors.joining(", "));
    }

    private static boolean hasHost(ListenerConfig listener) {
        return !listener.advertised().host().isEmpty() || !AdvertisedAddress.isWildcard(listener.host());
    }

    private InetSocketAddress advertised(ListenerConfig listener) {
        return listener.advertised().reachedAt(bound(listener));
    }

    private InetSocketAddress bound(ListenerConfig listener) {
        return addresses.get(listener.name());
    }
}
