package io.minikafka.broker;

import java.nio.file.Path;
import java.util.Map;

/**
 * Lets a program that was written for an earlier release start a broker with {@code Broker.start(BrokerConfig.of(settings))}.
 *
 * @deprecated The settings are now in {@link io.minikafka.broker.config.BrokerConfig}, which is internal. To embed a broker, use the test kit.
 */
@Deprecated
public final class BrokerConfig {

    final io.minikafka.broker.config.BrokerConfig parsed;

    private BrokerConfig(Map<String, String> properties) {
        parsed = io.minikafka.broker.config.BrokerConfig.of(properties);
    }

    public static BrokerConfig of(Map<String, String> properties) {
        return new BrokerConfig(properties);
    }

    public int brokerId() {
        return parsed.brokerId();
    }

    public Path dataDir() {
        return parsed.dataDir();
    }
}
