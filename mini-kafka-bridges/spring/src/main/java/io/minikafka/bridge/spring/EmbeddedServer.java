package io.minikafka.bridge.spring;

import io.minikafka.test.MiniKafkaCluster;

/** One broker, with the methods by which tests stop and start a server of Kafka. Threads: any. */
public final class EmbeddedServer {
    private final MiniKafkaCluster cluster;
    private final int id;

    EmbeddedServer(MiniKafkaCluster cluster, int id) {
        this.cluster = cluster;
        this.id = id;
    }

    /** Returns when the broker has stopped. */
    public void shutdown() {
        cluster.stopBroker(id);
    }

    /** Returns at once, because {@link #shutdown} has waited. */
    public void awaitShutdown() {}

    /** Starts the broker again, at the same address and with its records. */
    public void startup() {
        cluster.startBroker(id);
    }
}
