package io.minikafka.common.tls;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import javax.net.ssl.SSLSocketFactory;

/** How a broker or a client connects to an identity provider with TLS. Immutable. Not for applications. */
public final class ProviderTls {
    private final Map<String, String> settings;

    /** @param settings the {@code ssl.} settings of a client; none for Java's defaults */
    public ProviderTls(Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
    }

    /** Whether the option of a login module with this name is one of the settings. */
    public static boolean reads(String option) {
        return option.startsWith("ssl.")
                && ClientTls.KEYS.stream().map(Key::name).anyMatch(option::equals);
    }

    /** Reads the files each time, so that they can be renewed. The provider's host name is always verified, as in Kafka. */
    public Optional<SSLSocketFactory> sockets(URI url) throws IOException, GeneralSecurityException {
        if (settings.isEmpty() || !url.getScheme().equalsIgnoreCase("https")) {
            return Optional.empty();
        }
        Map<String, String> all = new HashMap<>(settings);
        all.put(ClientTls.SECURITY_PROTOCOL.name(), "SSL");
        Settings parsed = Settings.parse(ClientTls.KEYS, all);
        return ClientTls.javaContext(parsed).map(context -> new RestrictedSockets(context, parsed));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ProviderTls && settings.equals(((ProviderTls) other).settings);
    }

    @Override
    public int hashCode() {
        return settings.hashCode();
    }

    @Override
    public String toString() { // without the passwords
        return new TreeSet<>(settings.keySet()).toString();
    }
}
