package io.minikafka.broker.feature;

/**
 * An optional part of the broker. The core calls each method when it builds the component that the method extends, so a feature loads
 * its classes no earlier than they are needed.
 *
 * <p>Threads: the thread that starts the broker, unless a method says otherwise.
 */
public interface Feature {

    /** Called once, before clients are admitted. It only registers handlers and listeners, which build the feature on first use. */
    default void start(FeatureContext broker) {}
}
