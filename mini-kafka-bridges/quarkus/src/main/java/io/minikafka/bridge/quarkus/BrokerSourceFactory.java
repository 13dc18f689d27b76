package io.minikafka.bridge.quarkus;

import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Adds a broker to a configuration that names none, with the port and the topics of the Dev Service. Quarkus finds it as a service. */
public final class BrokerSourceFactory implements ConfigSourceFactory {
    private static final String DEV_SERVICE = "quarkus.kafka.devservices.";
    private static final String TOPIC = DEV_SERVICE + "topic-partitions.";

    @Override
    public Iterable<ConfigSource> getConfigSources(ConfigSourceContext context) {
        if (valueOf(BrokerSource.SERVERS, context).isPresent()
                || valueOf(DEV_SERVICE + "enabled", context)
                        .filter("false"::equalsIgnoreCase)
                        .isPresent()) {
            return List.of();
        }
        if (Runtime.version().feature() < 25) {
            System.err.println("mini-kafka-test-quarkus: tests with a broker need Java 25 or newer; this is Java "
                    + Runtime.version());
            return List.of();
        }
        Map<String, Integer> topics = new HashMap<>();
        context.iterateNames().forEachRemaining(name -> {
            if (name.startsWith(TOPIC)) {
                valueOf(name, context)
                        .ifPresent(count ->
                                topics.put(name.substring(TOPIC.length()).replace("\"", ""), number(name, count)));
            }
        });
        return List.of(new BrokerSource(valueOf(DEV_SERVICE + "port", context).orElse("0"), topics));
    }

    private static Optional<String> valueOf(String name, ConfigSourceContext context) {
        return Optional.ofNullable(context.getValue(name))
                .map(ConfigValue::getValue)
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    private static int number(String name, String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is \"" + value + "\"; allowed: a number of partitions", e);
        }
    }
}
