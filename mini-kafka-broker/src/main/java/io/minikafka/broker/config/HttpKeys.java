package io.minikafka.broker.config;

import io.minikafka.broker.http.HttpConfig;
import io.minikafka.broker.security.SecurityConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.config.Settings;
import java.time.Duration;
import java.util.List;

/** The settings of HTTP. */
final class HttpKeys {
    private static final Key<Integer> HTTP_HEADER_BYTES = new Key<>(
            "http.max.header.bytes",
            "16384",
            Parser.int32(256, 1 << 20),
            "Maximum size of the headers of an HTTP request, and of its request line, in bytes");
    private static final Key<Integer> HTTP_BODY_BYTES = new Key<>(
            "http.max.body.bytes", "4194304", Parser.int32(1024, 1 << 30), "Largest body of an HTTP request, in bytes");
    private static final Key<Long> HTTP_REQUEST_TIMEOUT_MS = new Key<>(
            "http.request.timeout.ms",
            "30000",
            Parser.int64(10, Integer.MAX_VALUE),
            "Maximum time that a client may take to send an HTTP request, and that a stream with an end waits for a transaction, in ms");
    private static final Key<Integer> HTTP_MAX_STREAMS = new Key<>(
            "http.max.streams",
            "32",
            Parser.int32(0, 100_000),
            "Maximum number of concurrent HTTP record streams. Each stream may hold one batch in memory");
    private static final Key<Long> HTTP_HEARTBEAT_MS = new Key<>(
            "http.stream.heartbeat.ms",
            "15000",
            Parser.int64(10, Integer.MAX_VALUE),
            "How often an idle HTTP record stream sends a keep-alive comment, in ms");
    private static final Key<String> HTTP_ALLOWED_HOSTS = new Key<>(
            "http.allowed.hosts",
            "",
            Parser.text(),
            "Comma-separated host names that HTTP clients may use in addition to localhost, host, advertised.host and"
                    + " the address that they connected to. The value * allows any name and disables DNS rebinding protection; it"
                    + " is rejected if authentication is on");

    static final List<Key<?>> KEYS = List.of(
            HTTP_HEADER_BYTES,
            HTTP_BODY_BYTES,
            HTTP_REQUEST_TIMEOUT_MS,
            HTTP_MAX_STREAMS,
            HTTP_HEARTBEAT_MS,
            HTTP_ALLOWED_HOSTS);

    private HttpKeys() {}

    /** @param ownNames the hosts at which the broker listens, and those that it advertises */
    static HttpConfig of(Settings s, List<String> ownNames, SecurityConfig security) {
        String all = String.join(",", String.join(",", ownNames), s.get(HTTP_ALLOWED_HOSTS));
        List<String> hosts = SettingText.elements(all).stream()
                .filter(host -> !host.equals("0.0.0.0")) // that is not a name of this broker
                .toList();
        if (security.hasLogins() && hosts.contains("*")) {
            throw new ConfigException(HTTP_ALLOWED_HOSTS.name()
                    + " is *; allowed with authentication=required: the names of this broker, because browsers send the"
                    + " logins of their users to every page that could pass for it");
        }
        return new HttpConfig(
                s.get(HTTP_HEADER_BYTES),
                s.get(HTTP_BODY_BYTES),
                Duration.ofMillis(s.get(HTTP_REQUEST_TIMEOUT_MS)),
                s.get(HTTP_MAX_STREAMS),
                Duration.ofMillis(s.get(HTTP_HEARTBEAT_MS)),
                hosts);
    }
}
