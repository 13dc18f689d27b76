package io.minikafka.broker.config;

import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.broker.tls.TlsConfig;

/**
 * One port of the broker, which serves all protocols.
 *
 * @param name empty for the listener of {@code host} and {@code port}
 * @param host where it listens, without brackets
 * @param port 0 takes a free one
 */
public record ListenerConfig(
        String name,
        String host,
        int port,
        AdvertisedAddress advertised,
        SecurityProtocol protocol,
        TlsConfig tls,
        SaslConfig sasl) {
    public boolean isNamed() {
        return !name.isEmpty();
    }
}
