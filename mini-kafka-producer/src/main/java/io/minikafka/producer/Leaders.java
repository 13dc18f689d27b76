package io.minikafka.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.error.BrokerException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * Finds the broker that leads a partition, and keeps one {@link BrokerConnection} for each broker.
 *
 * <p>Threads: the event loop.
 */
final class Leaders {
    private final ClusterClient cluster;
    private final TopicMetadata metadata;
    private final IntFunction<BrokerConnection> newConnection;
    private final Map<Integer, BrokerConnection> connections = new HashMap<>();

    /** {@code newConnection} takes the id of a broker. */
    Leaders(ClusterClient cluster, TopicMetadata metadata, IntFunction<BrokerConnection> newConnection) {
        this.cluster = cluster;
        this.metadata = metadata;
        this.newConnection = newConnection;
    }

    /** The leader's connection. Empty if no leader is known. */
    Optional<BrokerConnection> connectionFor(TopicPartition partition) {
        OptionalInt leader = cluster.cluster().leader(partition);
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(connections.computeIfAbsent(leader.getAsInt(), newConnection::apply));
    }

    Collection<BrokerConnection> connections() {
        return connections.values();
    }

    /** See {@link ClusterClient#newerBy}. */
    OptionalInt newerBy(TopicPartition partition, BrokerException failure) {
        return cluster.newerBy(partition, failure);
    }

    /** The leader did not serve a batch. Returns true if the new leader is known, or else asks for metadata. */
    boolean learnLeader(TopicPartition partition, BrokerException failure) {
        boolean known = cluster.learnLeader(partition, failure);
        if (!known) {
            requestUpdate(partition);
        }
        return known;
    }

    /** Asks for the topic's metadata, because the leader is unknown or not reached. */
    void requestUpdate(TopicPartition partition) {
        metadata.requestUpdate(partition.topic());
    }

    /** Why the leader is not known or not reached; empty without a recent error. */
    Optional<BrokerException> lastError(TopicPartition partition) {
        OptionalInt leader = cluster.cluster().leader(partition);
        BrokerConnection connection = leader.isPresent() ? connections.get(leader.getAsInt()) : null;
        return Optional.ofNullable(connection)
                .flatMap(BrokerConnection::lastError)
                .or(metadata::lastError);
    }

    /** The id of the topic that has the name now; empty if the broker does not tell it. */
    Optional<String> topicId(TopicPartition partition) {
        return cluster.cluster()
                .topic(partition.topic())
                .map(Cluster.Topic::topicId)
                .filter(id -> !id.isEmpty());
    }
}
