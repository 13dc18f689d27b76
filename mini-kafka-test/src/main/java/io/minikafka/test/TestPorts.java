package io.minikafka.test;

import io.minikafka.broker.Broker;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.network.ListenException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Replaces the port 0 in a broker's settings. The ports are below those that systems give to outgoing connections: one of those
 * could take a port while its broker restarts.
 */
final class TestPorts {
    private static final int MAX_ATTEMPTS = 10;
    private static final Pattern ANY_PORT = Pattern.compile("(?<=^|:)0(?=\\s*(,|$))");

    interface Start {
        void with(Map<String, String> settings) throws IOException;
    }

    private TestPorts() {}

    /** Tries other ports while the start cannot bind them. Returns the settings with which it has succeeded. */
    static Map<String, String> start(Map<String, String> wanted, Start start) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Map<String, String> settings = new HashMap<>(wanted);
            PrimitiveIterator.OfInt ports =
                    ThreadLocalRandom.current().ints(20_000, 30_000).distinct().iterator();
            settings.computeIfPresent(
                    wanted.getOrDefault("listeners", "").isBlank() ? "port" : "listeners",
                    (name, value) -> ANY_PORT.matcher(value).replaceAll(zero -> Integer.toString(ports.nextInt())));
            try {
                start.with(settings);
                return settings;
            } catch (IOException e) { // another process has the port
                if (settings.equals(wanted) && e instanceof ListenException) {
                    throw new IOException(
                            e.getMessage()
                                    + "; use port 0, or stop the broker that has the port: Spring does that with @DirtiesContext",
                            e);
                } else if (attempt == MAX_ATTEMPTS || settings.equals(wanted)) {
                    throw e;
                }
            }
        }
    }

    /** Where the clients in this process reach a broker: at its first listener. */
    static String addressOf(Broker broker, BrokerConfig config) {
        String host = config.listeners().first().host();
        String reached =
                AdvertisedAddress.isWildcard(host) ? "127.0.0.1" : host.contains(":") ? "[" + host + "]" : host;
        return reached + ":" + broker.address().getPort();
    }
}
