package io.minikafka.broker.cluster.controller;

import io.minikafka.common.api.NodeRole;
import java.util.List;

/** Makes the requests with which brokers register in tests. */
final class TestRegistrations {
    private TestRegistrations() {}

    /** The broker has one address for brokers and clients. */
    static ControllerRequest.RegisterBroker of(
            int id, String folderId, String host, int port, String rack, int format, boolean tailLost) {
        return new ControllerRequest.RegisterBroker(
                id, folderId, host, port, rack, format, tailLost, List.of(), NodeRole.COMBINED, 0);
    }
}
