package io.minikafka.broker.feature.queue;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.QueueState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends {@code reserveWorker} to the other brokers of a cluster, at which a member of a share group may hold records too. Threads: any.
 *
 * @param peers empty on a single broker
 */
record OtherLeaders(int brokerId, MetadataStore metadata, Optional<Peers> peers) {
    /** How long a broker keeps a reservation that is not renewed. */
    static final int LEASE_MS = 5_000;

    /** A renewal has to succeed or fail well within the lease. */
    private static final Duration TIMEOUT = Duration.ofMillis(LEASE_MS / 3);

    /** False if there are no other brokers. */
    boolean canReserve() {
        return !others().isEmpty();
    }

    /**
     * Asks all other brokers to give a member no records for {@link #LEASE_MS}. Completes with true if all agree and the member
     * holds no records at any of them.
     */
    CompletableFuture<Boolean> reserve(String group, String member) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (BrokerImage other : others()) {
            all = all.thenCombine(ask(other, group, member, false), Boolean::logicalAnd);
        }
        return all;
    }

    /** Ends the member's reservation at the other brokers before its lease expires. */
    @SuppressWarnings("FutureReturnValueIgnored") // if it fails, the lease ends by itself
    void release(String group, String member) {
        others().forEach(other -> ask(other, group, member, true));
    }

    private CompletableFuture<Boolean> ask(BrokerImage other, String group, String member, boolean releases) {
        QueueState.Request request = new QueueState.Request(ApiMethod.RESERVE_WORKER, new QueueState.Fields(out -> {
            out.writeStringField("groupId", group);
            out.writeStringField("memberId", member);
            out.writeNumberField("brokerId", brokerId);
            out.writeBooleanField("release", releases);
        }));
        return peers.orElseThrow()
                .ask(other.id(), request, TIMEOUT)
                .thenApply(result -> result.json.bool("free", false));
    }

    /** Returns the brokers to ask. Fenced brokers are left out, because they deliver no records. */
    private List<BrokerImage> others() {
        if (peers.isEmpty()) {
            return List.of();
        }
        return metadata.image().brokers().values().stream()
                .filter(broker -> broker.id() != brokerId
                        && broker.role().hasPartitions()
                        && broker.state() != BrokerImage.State.FENCED)
                .toList();
    }
}
