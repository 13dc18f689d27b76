package io.minikafka.common.client;

import io.minikafka.common.api.Metadata;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The broker that has last told the client who leads or coordinates. If it is cut off from the cluster, it still answers, but with stale
 * metadata. So others are asked first once its information has not helped. On the event loop.
 */
final class Informant {
    /** Within this time a healthy broker learns of a new topic or leader, too. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<InetSocketAddress> doubt;
    private InetSocketAddress address; // null before the first answer
    private boolean lacksLeader; // whether all its answers since a time have lacked one
    private long sinceNanos;

    Informant(Consumer<InetSocketAddress> doubt) {
        this.doubt = doubt;
    }

    void answered(InetSocketAddress broker) {
        lacksLeader &= broker.equals(address);
        address = broker;
    }

    /** Its answer. The same gap may well be in that of every broker, and then they take turns. */
    void told(Metadata.Result result) {
        boolean lacks = result.topics.stream().anyMatch(Informant::lacksLeader);
        if (lacks && !lacksLeader) {
            sinceNanos = System.nanoTime();
        } else if (lacks && System.nanoTime() - sinceNanos > PATIENCE_NANOS) {
            doubt();
        }
        lacksLeader = lacks || (lacksLeader && result.topics.isEmpty());
    }

    private static boolean lacksLeader(Metadata.Topic topic) {
        return topic.error.isPresent()
                || topic.leaders
                        .map(all -> all.ids.stream().anyMatch(id -> id < 0))
                        .orElse(false)
                || topic.partitions.stream().anyMatch(partition -> partition.leader < 0);
    }

    /** A broker that it has named does not serve the client. */
    void doubt() {
        if (address != null) {
            doubt.accept(address);
        }
    }
}
