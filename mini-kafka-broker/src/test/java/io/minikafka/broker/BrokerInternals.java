package io.minikafka.broker;

import io.minikafka.broker.metadata.MetadataStore;

/** Gives tests in other packages the parts of a running broker that clients cannot reach. */
public final class BrokerInternals {
    private BrokerInternals() {}

    public static MetadataStore metadata(Broker broker) {
        return broker.metadata();
    }
}
