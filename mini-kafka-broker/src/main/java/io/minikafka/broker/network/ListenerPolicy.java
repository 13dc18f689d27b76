package io.minikafka.broker.network;

import io.minikafka.broker.security.LoginPolicy;

/**
 * What depends on the listener at which a client has connected.
 *
 * @param name by which the brokers of a cluster match their listeners; empty for the only one of a broker that does not name it
 * @param advertised the address that its clients get for this broker
 */
public record ListenerPolicy(String name, AdvertisedAddress advertised, LoginPolicy logins) {}
