package io.minikafka.broker.security;

import io.minikafka.common.config.Secret;
import io.minikafka.common.sasl.ScramMechanism;
import java.util.List;
import java.util.Map;

/**
 * How the clients of one listener log in.
 *
 * @param mechanisms those that the operator has enabled; none for all that are safe on the connection
 * @param plainUsers the passwords of further users, who can log in with PLAIN at this listener only
 * @param scramUsers the keys of those among them who can log in with SCRAM, too
 */
public record SaslConfig(
        List<String> mechanisms,
        Map<String, Secret> plainUsers,
        Map<String, Map<ScramMechanism, ScramCredential>> scramUsers) {
    public static final String PLAIN = "PLAIN";
    public static final String OAUTHBEARER = "OAUTHBEARER";

    public static final SaslConfig DEFAULT = new SaslConfig(List.of(), Map.of(), Map.of());
}
