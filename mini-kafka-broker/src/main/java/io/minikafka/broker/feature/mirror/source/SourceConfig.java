package io.minikafka.broker.feature.mirror.source;

import io.minikafka.broker.stats.TopicTraffic;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.Credentials;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ClientTls;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a source is, and how to log in there. Immutable; shows no secret. */
public final class SourceConfig {
    /** The allowed settings. None names a file or a class, because their values come from a client. */
    private static final List<Key<?>> KEYS = Stream.of(
                    List.<Key<?>>of(
                            ClientConfig.BOOTSTRAP_SERVERS,
                            ClientConfig.CLIENT_ID,
                            ClientConfig.REQUEST_TIMEOUT_MS,
                            ClientConfig.CONNECTION_SETUP_TIMEOUT_MS),
                    ClientTls.INLINE_KEYS,
                    Credentials.INLINE_KEYS)
            .flatMap(List::stream)
            .toList();

    final List<InetSocketAddress> servers;
    final String clientId;
    final int requestTimeoutMs;
    final Duration setupTimeout;
    final Optional<ClientTls> tls;
    final Optional<Credentials> credentials;

    private SourceConfig(Settings settings) {
        String id = settings.get(ClientConfig.CLIENT_ID);
        this.servers = settings.get(ClientConfig.BOOTSTRAP_SERVERS);
        this.clientId = id.isEmpty() ? TopicTraffic.MIRROR_CLIENT_ID : id;
        this.requestTimeoutMs = settings.get(ClientConfig.REQUEST_TIMEOUT_MS);
        this.setupTimeout = Duration.ofMillis(settings.get(ClientConfig.CONNECTION_SETUP_TIMEOUT_MS));
        this.tls = ClientTls.ofInline(settings);
        this.credentials = Credentials.ofInline(settings);
    }

    /**
     * Reads settings with the names of Kafka's clients. It opens no file, and skips the settings for the schema registry.
     *
     * @throws ConfigException with a line for each wrong or unknown setting
     */
    public static SourceConfig of(String bootstrapServers, Map<String, String> settings) {
        Map<String, String> own = new HashMap<>(settings);
        own.keySet().removeIf(name -> name.startsWith("schema.registry.") || name.startsWith("basic.auth."));
        if (own.put(ClientConfig.BOOTSTRAP_SERVERS.name(), bootstrapServers) != null) {
            throw new ConfigException("bootstrap.servers is among the source's settings; give it as the source alone");
        }
        Map<String, String> unknown = Settings.unknown(KEYS, own);
        if (!unknown.isEmpty()) {
            throw new ConfigException("a mirror's source has no setting " + String.join(", ", unknown.keySet())
                    + "; allowed, with keys and certificates as PEM text: "
                    + String.join(", ", KEYS.stream().skip(1).map(Key::name).toList()));
        }
        return new SourceConfig(Settings.parse(KEYS, own));
    }
}
