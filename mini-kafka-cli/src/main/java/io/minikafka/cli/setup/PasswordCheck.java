package io.minikafka.cli.setup;

import io.minikafka.admin.Admin;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.cli.failure.Failures;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.client.Credentials;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.References;
import io.minikafka.common.config.Secret;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.tls.ClientTls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Compares a password with the stored one by logging in, because the broker gives out no hashes. */
final class PasswordCheck {
    private static final String JAAS = "sasl.jaas.config";
    private static final String PLAIN = "PLAIN";

    private final Map<String, String> ownSettings;

    /** @param ownSettings those of the command's admin client */
    PasswordCheck(Map<String, String> ownSettings) {
        this.ownSettings = ownSettings;
    }

    boolean isOwnUser(String name) {
        Map<String, String> login = new HashMap<>(ownSettings);
        login.keySet().retainAll(Set.of("user", JAAS));
        References.resolve(login);
        login.put("security.protocol", "PLAINTEXT"); // so that no user is required
        boolean usesPassword = !"OAUTHBEARER".equalsIgnoreCase(ownSettings.get("sasl.mechanism"));
        List<Key<?>> keys = Settings.keysOf(Credentials.PASSWORD_KEYS, List.of(ClientTls.SECURITY_PROTOCOL));
        return usesPassword
                && Credentials.ofPassword(Settings.parse(keys, login))
                        .filter(own -> own.user.equals(name))
                        .isPresent();
    }

    /** False also if no login can tell. PLAIN sends the password, so it is used only if this command's own login does. */
    boolean matches(DescribeUsers.User user, Secret password) {
        List<String> mechanisms = new ArrayList<>();
        user.credentials.forEach(credential -> mechanisms.add(credential.mechanism));
        if (PLAIN.equalsIgnoreCase(ownSettings.get("sasl.mechanism"))) {
            mechanisms.add(PLAIN);
        }
        for (String mechanism : mechanisms) {
            try (Admin client = new MiniKafkaAdmin(settings(user.name, password, mechanism))) {
                client.rpc("apiVersions", "{}").join();
                return true;
            } catch (CompletionException e) {
                ErrorCode code = BrokerException.of(e).code();
                if (code == ErrorCode.SASL_AUTHENTICATION_FAILED) {
                    return false;
                }
                if (code != ErrorCode.UNSUPPORTED_SASL_MECHANISM && code != ErrorCode.ILLEGAL_SASL_STATE) {
                    throw Failures.of(e);
                }
            }
        }
        return false;
    }

    private Map<String, String> settings(String user, Secret password, String mechanism) {
        Map<String, String> settings = new HashMap<>(ownSettings);
        settings.keySet().removeIf(name -> name.startsWith("sasl.") || name.equals("user") || name.equals("password"));
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                JAAS,
                "ScramLoginModule required username=" + quoted(user) + " password=" + quoted(password.value()) + ";");
        return settings;
    }

    /** In this form, the client neither trims the text nor takes a part of it as a reference. */
    private static String quoted(String text) {
        return '"' + text.replaceAll("[\"\\\\{]", "\\\\$0") + '"';
    }
}
