package io.minikafka.bridge.quarkus;

import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Has one property, the broker's address. The broker starts when that is first read. */
record BrokerSource(String port, Map<String, Integer> topics) implements ConfigSource {
    static final String SERVERS = "kafka.bootstrap.servers";

    /** Below all files, variables and test resources. */
    private static final int ORDINAL = 1;

    @Override
    public String getValue(String name) {
        return name.equals(SERVERS) ? SharedBroker.ofProcess().apply(port, topics) : null;
    }

    @Override
    public Set<String> getPropertyNames() {
        return Set.of(SERVERS);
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
