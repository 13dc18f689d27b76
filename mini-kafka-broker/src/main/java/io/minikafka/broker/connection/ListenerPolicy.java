package io.minikafka.broker.connection;

import io.minikafka.broker.security.LoginPolicy;

/**
 * What depends on the listener at which a client has connected.
 *
 * @param name by which the brokers of a cluster match their listeners; empty for the only one of a broker that does not name it
 * @param advertised the address that its clients get for this broker
 * @param isForControllers whether it is in {@code controller.listener.names}
 * @param scope for peers that have not proved who they are
 */
public record ListenerPolicy(
        String name, AdvertisedAddress advertised, LoginPolicy logins, boolean isForControllers, ListenerScope scope) {}
