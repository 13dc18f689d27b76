package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.ControllerLoop.Decided;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Registers each start of a broker once. An attempt that the network has delayed can arrive after a later one has succeeded. If it got a
 * new epoch, the running broker would have to stop.
 *
 * <p>Threads: any. The monitor guards the map.
 */
final class RegisteredStarts {
    private record Start(String id, CompletableFuture<Decided> answer) {}

    private final Map<Integer, Start> byBroker = new HashMap<>();

    /** @param startId empty if the request has none; then each attempt is a new start */
    synchronized CompletableFuture<Decided> once(
            int broker, String startId, Supplier<CompletableFuture<Decided>> register) {
        byBroker.values().removeIf(start -> start.answer().isCompletedExceptionally());
        Start last = byBroker.get(broker);
        if (last == null || startId.isEmpty() || !last.id().equals(startId)) {
            last = new Start(startId, register.get());
            byBroker.put(broker, last);
        }
        return last.answer();
    }
}
