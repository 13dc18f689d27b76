package io.minikafka.bridge.quarkus;

import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Has the broker's address, also for the process of a {@code @QuarkusIntegrationTest}. The broker starts when that is first read. */
record BrokerSource(String port, Map<String, Integer> topics) implements ConfigSource {
    static final String SERVERS = "kafka.bootstrap.servers";

    private static final Set<String> NAMES = Set.of(SERVERS, "quarkus.test.env.KAFKA_BOOTSTRAP_SERVERS");

    /** Below all files, variables and test resources. */
    private static final int ORDINAL = 1;

    @Override
    public String getValue(String name) {
        return NAMES.contains(name) ? SharedBroker.ofProcess().apply(port, topics) : null;
    }

    @Override
    public Set<String> getPropertyNames() {
        return NAMES;
    }

    @Override
    public String getName() {
        return "Mini Kafka";
    }

    @Override
    public int getOrdinal() {
        return ORDINAL;
    }
}
