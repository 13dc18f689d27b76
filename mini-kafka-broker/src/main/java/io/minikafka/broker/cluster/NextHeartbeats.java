package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataImage;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Waits until each broker has sent another heartbeat or is fenced. A broker that has just failed is still active in the metadata,
 * and a decision that cannot be undone must not count on it.
 *
 * <p>Threads: {@code thread} owns everything, and runs the methods.
 */
final class NextHeartbeats {
    /** Longer than the default session, and shorter than a forwarded request may take. */
    private static final long LIMIT_MS = 5_000;

    private record Wait(Set<Integer> heard, CompletableFuture<Void> end) {}

    private final Supplier<MetadataImage> image;
    private final EventExecutor thread;
    private final List<Wait> waits = new ArrayList<>();

    NextHeartbeats(Supplier<MetadataImage> image, EventExecutor thread) {
        this.image = image;
        this.thread = thread;
    }

    /** Completes after five seconds at the latest. */
    CompletableFuture<Void> await() {
        Wait wait = new Wait(new HashSet<>(), new CompletableFuture<>());
        waits.add(wait);
        thread.schedule(() -> end(wait), LIMIT_MS, TimeUnit.MILLISECONDS);
        return wait.end();
    }

    void heard(int id) {
        for (Wait wait : List.copyOf(waits)) {
            wait.heard().add(id);
            List<Integer> active = image.get().brokerIds(broker -> broker.state() == BrokerImage.State.ACTIVE);
            if (wait.heard().containsAll(active)) {
                end(wait);
            }
        }
    }

    private void end(Wait wait) {
        waits.remove(wait);
        wait.end().complete(null);
    }
}
