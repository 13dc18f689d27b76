package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.common.formats.SiblingJar;

/**
 * Finds the metadata log. It is in a jar of its own beside the broker's, because its 8,000 classes would slow down the start
 * of brokers that need none of them.
 */
public final class QuorumJar {
    private QuorumJar() {}

    /** Looks on the class path first, where a program has it that contains a broker. */
    public static QuorumLog.Opener opener() {
        return SiblingJar.services(QuorumLog.Opener.class, "mini-kafka-quorum.jar", "a broker of a cluster")
                .get(0);
    }
}
