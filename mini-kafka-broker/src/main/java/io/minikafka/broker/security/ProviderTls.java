package io.minikafka.broker.security;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.common.tls.RestrictedSockets;
import java.io.IOException;
import java.net.URLConnection;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import javax.net.ssl.HttpsURLConnection;

/**
 * How the broker connects to an identity provider with TLS.
 *
 * @param settings the {@code ssl.} settings of a client; none for Java's defaults
 */
public record ProviderTls(Map<String, String> settings) {
    /** Whether the option of a login module with this name is one of the settings. */
    public static boolean reads(String option) {
        return option.startsWith("ssl.")
                && ClientTls.KEYS.stream().map(Key::name).anyMatch(option::equals);
    }

    /** Reads the files each time, so that they can be renewed. The provider's host name is always verified, as in Kafka. */
    void secure(URLConnection connection) throws IOException, GeneralSecurityException {
        if (connection instanceof HttpsURLConnection https && !settings.isEmpty()) {
            Map<String, String> all = new HashMap<>(settings);
            all.put(ClientTls.SECURITY_PROTOCOL.name(), "SSL");
            Settings parsed = Settings.parse(ClientTls.KEYS, all);
            https.setSSLSocketFactory(
                    new RestrictedSockets(ClientTls.javaContext(parsed).orElseThrow(), parsed));
        }
    }

    @Override
    public String toString() { // without the passwords
        return new TreeSet<>(settings.keySet()).toString();
    }
}
