package io.minikafka.broker.security;

import io.minikafka.common.config.Secret;
import java.util.List;
import java.util.Map;

/**
 * How the clients of one listener log in.
 *
 * @param mechanisms those that the operator has enabled; none for all that are safe on the connection
 * @param plainUsers the passwords of further users, who can log in with PLAIN at this listener only
 */
public record SaslConfig(List<String> mechanisms, Map<String, Secret> plainUsers) {
    public static final String PLAIN = "PLAIN";
    public static final String OAUTHBEARER = "OAUTHBEARER";

    public static final SaslConfig DEFAULT = new SaslConfig(List.of(), Map.of());
}
