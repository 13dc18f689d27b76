package io.minikafka.broker.config;

import io.minikafka.broker.security.JaasFile;
import io.minikafka.broker.security.JaasLine;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.broker.security.SaslConfig;
import io.minikafka.broker.security.ScramCredential;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.sasl.ScramMechanism;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the users that one listener with SASL has besides those of the broker: in its settings, and in the JAAS file. Also finds how
 * long logins are valid there.
 */
final class ListenerLogins {
    static final String PLAIN_JAAS = "plain.sasl.jaas.config";

    /** Begins the name of a setting whose rest is the name of a user, and whose value is the password. */
    static final String USER = "user.";

    private static final String MAX_REAUTH_MS = ListenerKeys.MAX_REAUTH_MS.name();
    private static final List<String> SCRAM_JAAS =
            List.of("scram-sha-256.sasl.jaas.config", "scram-sha-512.sasl.jaas.config");

    private ListenerLogins() {}

    /** Whether this class reads a setting of a listener, given without its prefix. */
    static boolean reads(String name) {
        return name.equals(PLAIN_JAAS)
                || SCRAM_JAAS.contains(name)
                || (name.startsWith(USER) && !name.equals(USER))
                || name.equals(MAX_REAUTH_MS)
                || ListenerKeys.ALL_MECHANISMS.stream()
                        .map(ListenerLogins::maxReauthOf)
                        .anyMatch(name::equals);
    }

    /**
     * As in Kafka, the JAAS line of a listener replaces the JAAS file.
     *
     * @param own the settings of the listener, without their prefix
     * @param maxReauthMs the broker's, which applies unless the listener has its own
     */
    static SaslConfig of(
            String listener,
            List<String> mechanisms,
            Map<String, String> own,
            SecurityConfig security,
            long maxReauthMs,
            Optional<JwtConfig> provider) {
        SCRAM_JAAS.stream().filter(own::containsKey).forEach(name -> JaasLine.requireScram(name, own.get(name)));
        Map<String, Secret> plainUsers = new HashMap<>();
        String file = System.getProperty(JaasFile.PROPERTY);
        if (own.containsKey(PLAIN_JAAS)) {
            plainUsers.putAll(JaasLine.plainUsers(PLAIN_JAAS, own.get(PLAIN_JAAS)));
        } else if (file != null) {
            plainUsers.putAll(JaasFile.plainUsers(file, listener));
            requireNoMorePermissions("the JAAS file " + file, plainUsers.keySet(), security);
        }
        Map<String, Map<ScramMechanism, ScramCredential>> scramUsers = new HashMap<>();
        own.forEach((name, password) -> {
            if (name.startsWith(USER)) {
                if (password.isBlank()) {
                    throw new ConfigException(name + " is empty; allowed: a password");
                }
                String user = name.substring(USER.length());
                requireNoMorePermissions(name, Set.of(user), security);
                plainUsers.putIfAbsent(user, new Secret(password));
                scramUsers.put(user, ScramCredential.ofPassword(password, new SecureRandom()));
            }
        });
        return new SaslConfig(
                listener,
                mechanisms,
                Map.copyOf(plainUsers),
                Map.copyOf(scramUsers),
                maxReauthMs(own, maxReauthMs),
                provider,
                Optional.empty());
    }

    /** The setting for a mechanism overrides that of the listener. */
    private static Map<String, Long> maxReauthMs(Map<String, String> own, long ofBroker) {
        long ofListener = maxReauthMs(own.get(MAX_REAUTH_MS), ofBroker);
        Map<String, Long> limits = new HashMap<>();
        for (String mechanism : ListenerKeys.ALL_MECHANISMS) {
            limits.put(mechanism, Math.max(0, maxReauthMs(own.get(maxReauthOf(mechanism)), ofListener)));
        }
        return Map.copyOf(limits);
    }

    /** @param text null if the setting is not given */
    private static long maxReauthMs(String text, long otherwise) {
        return text == null
                ? otherwise
                : Settings.parse(List.of(ListenerKeys.MAX_REAUTH_MS), Map.of(MAX_REAUTH_MS, text))
                        .get(ListenerKeys.MAX_REAUTH_MS);
    }

    private static String maxReauthOf(String mechanism) {
        return mechanism.toLowerCase(Locale.ROOT) + "." + MAX_REAUTH_MS;
    }

    /** In Kafka, admin is a name like any other. Here it is that of the first user, who may do everything. */
    private static void requireNoMorePermissions(String source, Set<String> users, SecurityConfig security) {
        if (users.contains("admin")
                && security.hasAcls()
                && !security.superUsers().contains("User:admin")) {
            throw new ConfigException(
                    source + " gives a password to admin, who may do everything whatever the ACLs say;"
                            + " allowed: another name, or User:admin in super.users");
        }
    }
}
