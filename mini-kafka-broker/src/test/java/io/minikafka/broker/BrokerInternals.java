package io.minikafka.broker;

import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.security.LoginPolicy;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.util.Optional;

/** Gives tests in other packages the parts of a running broker that clients cannot reach. */
public final class BrokerInternals {
    private BrokerInternals() {}

    /** Starts a broker with a metadata log for tests. */
    public static Broker start(BrokerConfig config, FileSystem files, BrokerClock clock, QuorumLog.Opener quorum)
            throws IOException {
        return Broker.start(config, files, clock, Optional.empty(), LoginPolicy.OPEN, () -> quorum);
    }

    public static MetadataStore metadata(Broker broker) {
        return broker.metadata();
    }
}
