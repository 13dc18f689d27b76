package io.minikafka.broker.feature;

import io.minikafka.broker.cluster.forward.Forwarder;
import io.minikafka.broker.group.GroupKind;
import io.minikafka.broker.http.HttpApi;
import io.minikafka.broker.http.Route;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.rpc.JsonRpc;
import java.util.List;
import java.util.Optional;

/**
 * An optional part of the broker. The core calls each method when it builds the component that the method extends, so a feature loads
 * its classes no earlier than they are needed.
 *
 * <p>Threads: the thread that starts the broker, unless a method says otherwise.
 */
public interface Feature {

    /** Called once, before clients are admitted. It only registers handlers and listeners, which build the feature on first use. */
    default void start(FeatureContext broker) {}

    /** Registers the feature's Kafka APIs. Called on an event loop, at the first Kafka connection. */
    default void addKafkaApis(KafkaHandlers kafka) {}

    /** Tells which broker serves the feature's methods. Called only in a cluster, and before {@link #start}. */
    default void addRouting(Forwarder forwarder) {}

    /** The rows that the feature adds to the HTTP routing table. Called on an event loop, at the first HTTP connection. */
    default List<Route> httpRoutes(JsonRpc rpc) {
        return List.of();
    }

    /** The feature's REST API. Called on an event loop for an HTTP connection, which may come before {@link #start}. */
    default Optional<HttpApi> httpApi() {
        return Optional.empty();
    }

    /** The type of group that the feature adds to the coordinator. Called before {@link #start}. */
    default Optional<GroupKind<?>> groupKind() {
        return Optional.empty();
    }
}
