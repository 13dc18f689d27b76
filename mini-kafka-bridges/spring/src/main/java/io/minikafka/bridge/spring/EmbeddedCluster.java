package io.minikafka.bridge.spring;

import io.minikafka.test.MiniKafkaCluster;
import java.util.LinkedHashMap;
import java.util.Map;

/** The running brokers, with the methods that tests call on Kafka's test cluster. Threads: any. */
public final class EmbeddedCluster {
    private final MiniKafkaCluster cluster;

    EmbeddedCluster(MiniKafkaCluster cluster) {
        this.cluster = cluster;
    }

    /** The brokers by their ids. */
    public Map<Integer, EmbeddedServer> brokers() {
        Map<Integer, EmbeddedServer> servers = new LinkedHashMap<>();
        cluster.brokerIds().forEach(id -> servers.put(id, new EmbeddedServer(cluster, id)));
        return servers;
    }

    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    /** Returns at once, because {@link EmbeddedServer#startup} has waited. */
    public void waitForReadyBrokers() {}

    /** Stops all brokers and deletes their files. */
    public void close() {
        cluster.close();
    }
}
