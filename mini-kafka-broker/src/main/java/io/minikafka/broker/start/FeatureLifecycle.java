package io.minikafka.broker.start;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.feature.FeatureContext;
import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;

/**
 * Adds what features need to the start and the stop of the broker. Threads: see {@link FeatureContext.Lifecycle}.
 *
 * @param cluster null for a single broker
 */
record FeatureLifecycle(StartContext context, ClusterStart cluster) implements FeatureContext.Lifecycle {
    @Override
    public EventExecutor thread(String name) {
        return context.threads.start(name);
    }

    @Override
    public EventExecutor watch(String description, EventExecutor thread) {
        return context.threads.watch(description, thread);
    }

    @Override
    public Optional<Peers> newPeers() {
        return cluster == null ? Optional.empty() : Optional.of(cluster.mode().newPeers());
    }

    @Override
    public Optional<Peers> newBulkPeers() {
        return cluster == null ? Optional.empty() : Optional.of(cluster.newBulkPeers());
    }

    @Override
    public void beforeServing(Runnable step) {
        context.beforeServing.add(step);
    }

    @Override
    public void beforeHandOver(String name, AutoCloseable step) {
        context.beforeHandOver.onClose(name, step);
    }

    @Override
    public void beforeDrain(String name, AutoCloseable step) {
        context.beforeDrain.onClose(name, step);
    }

    @Override
    public void onStop(String name, AutoCloseable step) {
        context.teardown.onClose(name, step);
    }
}
