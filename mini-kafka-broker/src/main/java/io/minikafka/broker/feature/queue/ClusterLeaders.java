package io.minikafka.broker.feature.queue;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.QueueState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends {@code reserveWorker} to all other brokers that may lead partitions. Threads: any. */
record ClusterLeaders(int brokerId, MetadataStore metadata, Peers peers) implements OtherLeaders {
    /** A renewal has to succeed or fail well within the lease. */
    private static final Duration TIMEOUT = Duration.ofMillis(LEASE_MS / 3);

    @Override
    public boolean canReserve() {
        return !others().isEmpty();
    }

    @Override
    public CompletableFuture<Boolean> reserve(String group, String member) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (BrokerImage other : others()) {
            all = all.thenCombine(ask(other, group, member, false), Boolean::logicalAnd);
        }
        return all;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // if it fails, the lease ends by itself
    public void release(String group, String member) {
        others().forEach(other -> ask(other, group, member, true));
    }

    private CompletableFuture<Boolean> ask(BrokerImage other, String group, String member, boolean releases) {
        QueueState.Request request = new QueueState.Request(ApiMethod.RESERVE_WORKER, new QueueState.Fields(out -> {
            out.writeStringField("groupId", group);
            out.writeStringField("memberId", member);
            out.writeNumberField("brokerId", brokerId);
            out.writeBooleanField("release", releases);
        }));
        return peers.ask(other.id(), request, TIMEOUT).thenApply(result -> result.json.bool("free", false));
    }

    /** Returns the brokers to ask. Fenced brokers are left out, because they deliver no records. */
    private List<BrokerImage> others() {
        return metadata.image().brokers().values().stream()
                .filter(broker -> broker.id() != brokerId
                        && broker.role().hasPartitions()
                        && broker.state() != BrokerImage.State.FENCED)
                .toList();
    }
}
