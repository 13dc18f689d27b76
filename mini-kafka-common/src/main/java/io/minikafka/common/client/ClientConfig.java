package io.minikafka.common.client;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import io.minikafka.common.metrics.MetricsConfig;
import io.minikafka.common.tls.ClientTls;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings that all clients share. Immutable. */
public final class ClientConfig {
    /** Longer times count as these 100 years, which still fit into a long as nanoseconds. */
    private static final long MAX_MS = Duration.ofDays(36_500).toMillis();

    public static final Key<List<InetSocketAddress>> BOOTSTRAP_SERVERS = new Key<>(
            "bootstrap.servers",
            null,
            Parser.listOf(new Parser<>("host:port", ClientConfig::hostAndPort)),
            "Brokers to use for the initial connection, from which the client discovers the rest of the cluster");
    public static final Key<String> CLIENT_ID = new Key<>(
            "client.id",
            "",
            Parser.text(),
            "Name that identifies this client to the broker. For a consumer in a group, the default is consumer-GROUP");
    public static final Key<Integer> REQUEST_TIMEOUT_MS = new Key<>(
            "request.timeout.ms",
            "30000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum time to wait for a response, in ms. It begins again while bytes keep moving. When it expires, the client closes the connection and retries the request");
    public static final Key<Long> RETRY_BACKOFF_MS = new Key<>(
            "retry.backoff.ms",
            "100",
            Parser.int64(0, Long.MAX_VALUE),
            "Delay between retries, in ms. The first retry happens after 20 ms, and the delay doubles with each retry"
                    + " from the twelfth on");
    public static final Key<Long> RETRY_BACKOFF_MAX_MS = new Key<>(
            "retry.backoff.max.ms", "1000", Parser.int64(0, Long.MAX_VALUE), "Longest wait between two retries, in ms");
    public static final Key<Long> METADATA_MAX_AGE_MS = new Key<>(
            "metadata.max.age.ms",
            "300000",
            Parser.int64(0, Long.MAX_VALUE),
            "Age at which metadata is refreshed, in ms, to find new partitions; 0 means retry.backoff.ms");
    public static final Key<String> METADATA_RECOVERY_STRATEGY = new Key<>(
            "metadata.recovery.strategy",
            "rebootstrap",
            Parser.text(),
            "With none, a client that can reach no known broker does not return to bootstrap.servers; with any other value it does");
    public static final Key<Integer> CONNECTION_SETUP_TIMEOUT_MS = new Key<>(
            "socket.connection.setup.timeout.ms",
            "10000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Maximum time to wait for a connection to be established, in ms");
    public static final Key<Integer> RECEIVE_MAX_BYTES = new Key<>(
            "receive.max.bytes",
            "1073741824",
            Parser.int32(1 << 20, Integer.MAX_VALUE),
            "Maximum size of a frame that the client receives or sends, in bytes");

    /** In the order in which {@code docs/reference/settings.md} shows them. */
    public static final List<Key<?>> KEYS = Settings.keysOf(
            List.of(
                    BOOTSTRAP_SERVERS,
                    CLIENT_ID,
                    REQUEST_TIMEOUT_MS,
                    RETRY_BACKOFF_MS,
                    RETRY_BACKOFF_MAX_MS,
                    METADATA_MAX_AGE_MS,
                    METADATA_RECOVERY_STRATEGY,
                    CONNECTION_SETUP_TIMEOUT_MS,
                    RECEIVE_MAX_BYTES),
            MetricsConfig.KEYS,
            ClientTls.KEYS,
            Credentials.KEYS);

    public final List<InetSocketAddress> bootstrapServers;
    public final String clientId;
    public final Duration requestTimeout;
    public final long retryBackoffMs;
    public final long retryBackoffMaxMs;
    public final long metadataMaxAgeMs;
    public final Duration connectionSetupTimeout;
    public final int receiveMaxBytes;
    public final MetricsConfig metrics;
    public final Optional<ClientTls> tls;
    final Optional<Credentials> credentials;
    final boolean rebootstraps;

    private ClientConfig(Settings settings) {
        this.bootstrapServers = settings.get(BOOTSTRAP_SERVERS);
        this.clientId = settings.get(CLIENT_ID);
        this.requestTimeout = Duration.ofMillis(settings.get(REQUEST_TIMEOUT_MS));
        this.retryBackoffMs = Math.min(MAX_MS, settings.get(RETRY_BACKOFF_MS));
        this.retryBackoffMaxMs = Math.max(retryBackoffMs, Math.min(MAX_MS, settings.get(RETRY_BACKOFF_MAX_MS)));
        long maxAgeMs = Math.min(MAX_MS, settings.get(METADATA_MAX_AGE_MS));
        this.metadataMaxAgeMs = maxAgeMs == 0 ? Math.max(1, retryBackoffMs) : maxAgeMs;
        this.rebootstraps = !settings.get(METADATA_RECOVERY_STRATEGY).equalsIgnoreCase("none");
        this.connectionSetupTimeout = Duration.ofMillis(settings.get(CONNECTION_SETUP_TIMEOUT_MS));
        this.receiveMaxBytes = settings.get(RECEIVE_MAX_BYTES);
        this.metrics = new MetricsConfig(settings);
        this.tls = ClientTls.of(settings);
        this.credentials = Credentials.of(settings);
    }

    /** {@code settings} must have been parsed with {@link #KEYS}, among others. */
    public static ClientConfig of(Settings settings) {
        return new ClientConfig(settings);
    }

    /** Removes a prefix such as {@code PLAINTEXT://} from an address. As in Kafka, it does not choose the protocol. */
    public static String withoutListener(String address) {
        return address.replaceFirst("^[\\w.%-]+://", "");
    }

    /** Does not resolve the name: each connection does so, and finds a broker that has moved. */
    private static InetSocketAddress hostAndPort(String given) {
        String text = withoutListener(given);
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException(text);
        }
        String host = text.substring(0, colon);
        int port = Integer.parseInt(text.substring(colon + 1));
        if (port < 1) {
            throw new IllegalArgumentException(text);
        }
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return InetSocketAddress.createUnresolved(bracketed ? host.substring(1, host.length() - 1) : host, port);
    }
}
