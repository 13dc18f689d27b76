package io.minikafka.broker.cluster;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why a broker that starts has not joined its cluster yet. Each new reason is logged.
 *
 * <p>Threads: the one that starts the broker sets it, and any may read it.
 */
final class WaitReason {
    private static final Logger LOG = LoggerFactory.getLogger(WaitReason.class);

    private volatile String reason = "it asks the other brokers";

    void set(String next) {
        if (!next.equals(reason)) {
            reason = next;
            LOG.info("Waiting for the cluster: {}", next);
        }
    }

    String get() {
        return reason;
    }
}
