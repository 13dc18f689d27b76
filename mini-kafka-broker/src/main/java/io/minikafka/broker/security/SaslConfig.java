package io.minikafka.broker.security;

import io.minikafka.common.config.Secret;
import io.minikafka.common.sasl.ScramMechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the clients of one listener log in.
 *
 * @param listener its name
 * @param mechanisms those that the operator has enabled; none for all that are safe on the connection
 * @param plainUsers the passwords of further users, who can log in with PLAIN and over HTTP, at this listener only
 * @param scramUsers the keys of those among them who can log in with SCRAM, too
 * @param maxReauthMs for each mechanism, how long a login is valid in Kafka's protocol; 0 or no entry for no limit
 * @param provider whose JSON web tokens are logins here; empty also if the mechanisms leave out OAUTHBEARER
 * @param signOn at which users of the console can sign in, whatever the mechanisms are
 */
public record SaslConfig(
        String listener,
        List<String> mechanisms,
        Map<String, Secret> plainUsers,
        Map<String, Map<ScramMechanism, ScramCredential>> scramUsers,
        Map<String, Long> maxReauthMs,
        Optional<JwtConfig> provider,
        Optional<OidcConfig> signOn) {
    public static final String PLAIN = "PLAIN";
    public static final String OAUTHBEARER = "OAUTHBEARER";

    /** Why a listener refuses a password, an API token or the console. */
    public static final String ONLY_JWTS =
            "this listener accepts only JSON web tokens, because its sasl.enabled.mechanisms"
                    + " names only OAUTHBEARER; send one with the header Authorization: Bearer";

    public static final SaslConfig DEFAULT =
            new SaslConfig("", List.of(), Map.of(), Map.of(), Map.of(), Optional.empty(), Optional.empty());

    public SaslConfig withSignOn(OidcConfig config) {
        return new SaslConfig(listener, mechanisms, plainUsers, scramUsers, maxReauthMs, provider, Optional.of(config));
    }

    /** Whether a browser can get a session here. */
    public boolean hasLoginPage() {
        return takesPasswords() || signOn.isPresent();
    }

    /** Whether passwords are logins here in any protocol, and with them the API tokens and cookies that stand in for one. */
    public boolean takesPasswords() {
        return mechanisms.isEmpty() || !mechanisms.stream().allMatch(OAUTHBEARER::equals);
    }

    /** The password of a user of this listener. Empty also if none of the enabled mechanisms lets that user log in. */
    Optional<Secret> passwordOf(String user) {
        boolean hasMechanism = mechanisms.isEmpty()
                || mechanisms.contains(PLAIN)
                || scramUsers.getOrDefault(user, Map.of()).keySet().stream()
                        .anyMatch(scram -> mechanisms.contains(scram.wireName));
        return hasMechanism ? Optional.ofNullable(plainUsers.get(user)) : Optional.empty();
    }

    /** The names of the users of this listener who can log in. */
    public List<String> userNames() {
        return plainUsers.keySet().stream()
                .filter(user -> passwordOf(user).isPresent())
                .toList();
    }

    /** Whether the operator has accepted that clients send passwords without TLS, by enabling PLAIN by name. */
    public boolean allowsReadablePasswords() {
        return mechanisms.contains(PLAIN);
    }
}
