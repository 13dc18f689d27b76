package io.minikafka.broker.config;

import static io.minikafka.broker.config.BrokerConfig.ADVERTISED_HOST;
import static io.minikafka.broker.config.BrokerConfig.ADVERTISED_PORT;
import static io.minikafka.broker.config.BrokerConfig.HOST;
import static io.minikafka.broker.config.BrokerConfig.PORT;
import static io.minikafka.broker.config.ListenerKeys.ADVERTISED;
import static io.minikafka.broker.config.ListenerKeys.INTER_BROKER_NAME;
import static io.minikafka.broker.config.ListenerKeys.INTER_BROKER_PROTOCOL;
import static io.minikafka.broker.config.ListenerKeys.LISTENERS;
import static io.minikafka.broker.config.ListenerKeys.PROTOCOL_MAP;

import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.common.api.Endpoint;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which listeners there are, where they listen and what they advertise: from Kafka's settings, our own, or both. */
final class ListenerAddresses {
    private static final String CONTROLLER_NAMES = "controller.listener.names";

    private final Settings s;
    private final Map<String, String> given;
    private final Predicate<String> isFlag;
    private final Consumer<String> warnings;
    private final Set<String> controllers;
    private final String host;

    /**
     * A listener before its TLS and its logins are known.
     *
     * @param protocol empty for the listener without a name
     */
    record Place(Endpoint bound, AdvertisedAddress advertised, Optional<SecurityProtocol> protocol) {}

    ListenerAddresses(Settings s, Map<String, String> given, Predicate<String> isFlag, Consumer<String> warnings) {
        this.s = s;
        this.given = given;
        this.isFlag = isFlag;
        this.warnings = warnings;
        this.host = AdvertisedAddress.withoutBrackets(s.get(HOST));
        this.controllers = Arrays.stream(
                        given.getOrDefault(CONTROLLER_NAMES, "").split(",", -1))
                .map(ListenerKeys::normal)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Those for clients come first. */
    List<Place> all() {
        List<Endpoint> bound = s.get(LISTENERS).isEmpty() ? List.of(only()) : listed();
        checkAdvertised(bound);
        List<Place> places = new ArrayList<>();
        for (Endpoint listener : bound) {
            places.add(new Place(
                    listener,
                    advertised(listener, places.isEmpty()),
                    listener.listener.isEmpty() ? Optional.empty() : Optional.of(protocol(listener.listener, bound))));
        }
        if (isAdvertised(bound.get(0).listener)) {
            overruled(ADVERTISED_PORT, ADVERTISED);
        }
        if (bound.stream().allMatch(listener -> isAdvertised(listener.listener))) {
            overruled(ADVERTISED_HOST, ADVERTISED);
        }
        return places;
    }

    /** Without {@code listeners}. It has a name if {@code advertised.listeners} gives it one. */
    private Endpoint only() {
        List<Endpoint> advertised = s.get(ADVERTISED);
        if (advertised.size() > 1) {
            throw wrong(ADVERTISED, "one address, unless listeners says where each listens");
        }
        return new Endpoint(advertised.isEmpty() ? "" : advertised.get(0).listener, host, s.get(PORT));
    }

    private List<Endpoint> listed() {
        List<Endpoint> listed = new ArrayList<>(s.get(LISTENERS));
        requireDistinctNames(LISTENERS);
        listed.sort(Comparator.comparing(listener -> controllers.contains(listener.listener)));
        if (listed.stream().noneMatch(listener -> AdvertisedAddress.isWildcard(listener.host))
                && listed.stream().anyMatch(listener -> !listener.host.equals(host))) {
            overruled(HOST, LISTENERS);
        }
        Endpoint first = listed.get(0);
        if (isMoved()) {
            listed.set(0, new Endpoint(first.listener, first.host, s.get(PORT)));
        } else if (first.port != s.get(PORT)) {
            overruled(PORT, LISTENERS);
        }
        listed.replaceAll(listener -> new Endpoint(listener.listener, narrowed(listener.host), listener.port));
        requireDistinctPorts(listed);
        return listed;
    }

    /** Whether {@code --port} moves the first listener of a file or a variable. */
    private boolean isMoved() {
        return !s.get(LISTENERS).isEmpty() && isFlag.test(PORT.name()) && !isFlag.test(LISTENERS.name());
    }

    /** Whoever says {@code --host 127.0.0.1} does not want a listener at all addresses. */
    private String narrowed(String listed) {
        if (AdvertisedAddress.isWildcard(listed)
                && given.containsKey(HOST.name())
                && !AdvertisedAddress.isWildcard(host)) {
            return host;
        }
        return listed.isEmpty() ? "0.0.0.0" : listed;
    }

    private void overruled(Key<?> key, Key<?> by) {
        if (given.containsKey(key.name())) {
            warnings.accept(
                    key.name() + "=" + given.get(key.name()) + " has no effect, because " + by.name() + " is set");
        }
    }

    private void requireDistinctNames(Key<List<Endpoint>> key) {
        if (s.get(key).stream().map(endpoint -> endpoint.listener).distinct().count()
                < s.get(key).size()) {
            throw wrong(key, "each name once");
        }
    }

    private static void requireDistinctPorts(List<Endpoint> listeners) {
        for (int i = 0; i < listeners.size(); i++) {
            Endpoint one = listeners.get(i);
            for (Endpoint other : listeners.subList(i + 1, listeners.size())) {
                if (one.port != 0 && one.port == other.port && !isV4AndV6(one, other) && !isV4AndV6(other, one)) {
                    throw new ConfigException(
                            "the listeners " + one + " and " + other + " have the same port; allowed: a"
                                    + " port for each, unless one has an IPv4 address and the other an IPv6 address");
                }
            }
        }
    }

    private static boolean isV4AndV6(Endpoint one, Endpoint other) {
        return NetUtil.isValidIpV4Address(one.host) && NetUtil.isValidIpV6Address(other.host);
    }

    private void checkAdvertised(List<Endpoint> bound) {
        requireDistinctNames(ADVERTISED);
        List<String> names = bound.stream().map(listener -> listener.listener).toList();
        for (Endpoint advertised : s.get(ADVERTISED)) {
            if (!names.contains(advertised.listener)) {
                throw wrong(ADVERTISED, "the names in listeners, which are " + String.join(", ", names));
            }
            if (!advertised.host.isEmpty() && AdvertisedAddress.isWildcard(advertised.host)) {
                throw wrong(ADVERTISED, "hosts that clients can connect to, which " + advertised.host + " is not");
            }
        }
    }

    private boolean isAdvertised(String name) {
        return named(ADVERTISED, name).isPresent();
    }

    private Optional<Endpoint> named(Key<List<Endpoint>> key, String name) {
        return s.get(key).stream()
                .filter(endpoint -> endpoint.listener.equals(name))
                .findFirst();
    }

    private AdvertisedAddress advertised(Endpoint listener, boolean isFirst) {
        Optional<Endpoint> listed = named(ADVERTISED, listener.listener);
        if (listed.isPresent()) {
            boolean movesAlong =
                    isFirst && isMoved() && named(LISTENERS, listener.listener).orElseThrow().port == listed.get().port;
            return new AdvertisedAddress(listed.get().host, movesAlong ? 0 : listed.get().port);
        }
        boolean isName = NetUtil.createByteArrayFromIpAddressString(listener.host) == null;
        return new AdvertisedAddress(
                s.get(ADVERTISED_HOST).isEmpty() && isName ? listener.host : s.get(ADVERTISED_HOST),
                isFirst ? s.get(ADVERTISED_PORT) : 0);
    }

    /** As in Kafka, a controller listener is PLAINTEXT by default only if there is no map and no listener is secure. */
    private SecurityProtocol protocol(String name, List<Endpoint> all) {
        Map<String, SecurityProtocol> map = s.get(PROTOCOL_MAP);
        if (map.containsKey(name)) {
            return map.get(name);
        }
        if (controllers.contains(name)
                && !given.containsKey(PROTOCOL_MAP.name())
                && all.stream()
                        .allMatch(other -> map.getOrDefault(other.listener, SecurityProtocol.PLAINTEXT)
                                == SecurityProtocol.PLAINTEXT)) {
            return SecurityProtocol.PLAINTEXT;
        }
        throw new ConfigException("the listener " + name + " has no security protocol; add it to " + PROTOCOL_MAP.name()
                + ", such as " + name + ":PLAINTEXT");
    }

    List<ListenerConfig> forControllers(List<ListenerConfig> all) {
        return all.stream()
                .filter(listener -> controllers.contains(listener.name()))
                .toList();
    }

    /** The inter-broker listener, then the controller listeners. */
    List<ListenerConfig> amongBrokers(List<ListenerConfig> all) {
        if (given.containsKey(INTER_BROKER_PROTOCOL.name())
                && !s.get(INTER_BROKER_NAME).isEmpty()) {
            throw new ConfigException(INTER_BROKER_NAME.name() + " and " + INTER_BROKER_PROTOCOL.name()
                    + " are set; allowed: one of them");
        }
        List<ListenerConfig> forClients = all.stream()
                .filter(listener -> !controllers.contains(listener.name()))
                .toList();
        return forClients.isEmpty()
                ? all
                : Stream.concat(Stream.of(interBroker(forClients)), all.stream().skip(forClients.size()))
                        .toList();
    }

    private ListenerConfig interBroker(List<ListenerConfig> listeners) {
        boolean isByName = !s.get(INTER_BROKER_NAME).isEmpty();
        if (listeners.size() == 1 && !isByName && !given.containsKey(INTER_BROKER_PROTOCOL.name())) {
            return listeners.get(0);
        }
        String wanted = isByName
                ? ListenerKeys.normal(s.get(INTER_BROKER_NAME))
                : s.get(INTER_BROKER_PROTOCOL).name();
        List<ListenerConfig> advertised = listeners.stream()
                .filter(listener -> s.get(ADVERTISED).isEmpty() || isAdvertised(listener.name()))
                .toList();
        return advertised.stream()
                .filter(listener -> nameOf(listener).equals(wanted))
                .findFirst()
                .orElseThrow(() -> new ConfigException("brokers would reach each other at the listener " + wanted
                        + "; allowed in " + INTER_BROKER_NAME.name() + ": an advertised listener that is not in "
                        + CONTROLLER_NAMES + ", here "
                        + advertised.stream().map(ListenerAddresses::nameOf).toList()));
    }

    private static String nameOf(ListenerConfig listener) {
        return listener.isNamed() ? listener.name() : listener.protocol().name();
    }

    private ConfigException wrong(Key<?> key, String allowed) {
        return new ConfigException(key.name() + " is \"" + given.get(key.name()) + "\"; allowed: " + allowed);
    }
}
