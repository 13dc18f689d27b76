package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.api.QuorumState;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Which metadata the brokers have applied. The answer to a change waits for it, so that the change can be used at every broker.
 *
 * <p>Threads: {@code thread} owns everything, and runs the methods.
 */
final class AppliedVersions {
    /** A slow broker does not hold up answers for longer. */
    private static final long LIMIT_MS = 1_000;

    private record Waiting(long version, CompletableFuture<Void> applied) {}

    private final Supplier<MetadataImage> image;
    private final EventExecutor thread;
    private final Map<Integer, QuorumState.Replica> positions = new HashMap<>();
    private final List<Waiting> waiting = new ArrayList<>();

    AppliedVersions(Supplier<MetadataImage> image, EventExecutor thread) {
        this.image = image;
        this.thread = thread;
    }

    /** What the broker has told with its last heartbeat. */
    QuorumState.Replica position(int broker) {
        return positions.getOrDefault(
                broker, new QuorumState.Replica(broker, QuorumState.UNKNOWN, QuorumState.UNKNOWN, QuorumState.UNKNOWN));
    }

    /** @param nowMs since 1970 */
    void told(int broker, long version, long nowMs) {
        long caughtUpMs = version >= image.get().version() ? nowMs : position(broker).lastCaughtUpMs;
        positions.put(broker, new QuorumState.Replica(broker, version + 1, nowMs, caughtUpMs));
        List<Waiting> over =
                waiting.stream().filter(one -> isEverywhere(one.version)).toList();
        waiting.removeAll(over);
        over.forEach(one -> one.applied.complete(null));
    }

    /** Completes when all active brokers have applied this version, and after a second at the latest. */
    CompletableFuture<Void> everywhere(long version) {
        CompletableFuture<Void> applied = new CompletableFuture<>();
        if (isEverywhere(version)) {
            applied.complete(null);
        } else {
            waiting.add(new Waiting(version, applied));
            thread.schedule(() -> applied.complete(null), LIMIT_MS, TimeUnit.MILLISECONDS);
            applied.thenRun(() -> waiting.removeIf(one -> one.applied == applied));
        }
        return applied;
    }

    private boolean isEverywhere(long version) {
        return image.get().brokers().values().stream()
                .filter(broker -> broker.state() == BrokerImage.State.ACTIVE)
                .allMatch(broker -> position(broker.id()).logEndOffset > version);
    }
}
